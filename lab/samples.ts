// Parses Prometheus' text format.

export type Labels = Readonly<Record<string, string>>;

interface Sample {
  readonly name: string;
  readonly labels: Labels;
  readonly value: number;
}

export interface Scrape {
  readonly text: string;
  readonly samples: readonly Sample[];
  /** Returns all samples with this name and at least these labels. */
  readonly all: (name: string, labels?: Labels) => readonly Sample[];
  /** Returns the value of the only sample, or undefined if there is none. */
  readonly value: (name: string, labels?: Labels) => number | undefined;
}

export function parseSamples(text: string): Scrape {
  const lines = text.matchAll(/^(\w+)(?:\{(.*)\})? (\S+)$/gm);
  const samples = [...lines].map(([, name = "", labels = "", value]): Sample => {
    const pairs = labels.matchAll(/(\w+)="([^"]*)"/g);
    return {
      name,
      labels: Object.fromEntries([...pairs].map(([, key = "", label = ""]) => [key, label])),
      value: Number(value),
    };
  });
  function all(name: string, labels: Labels = {}): readonly Sample[] {
    const wanted = Object.entries(labels);
    return samples.filter((sample) => {
      const hasLabels = wanted.every(([key, value]) => sample.labels[key] === value);
      return sample.name === name && hasLabels;
    });
  }
  return {
    text,
    samples,
    all,
    value(name: string, labels?: Labels): number | undefined {
      const found = all(name, labels);
      if (found.length < 2) return found[0]?.value;
      throw new Error(`There are ${found.length} samples of ${name}`);
    },
  };
}
