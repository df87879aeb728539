// The colours of the states tell what needs a person, also to a colour-blind reader.
import assert from "node:assert/strict";
import { test } from "node:test";
import { colours } from "../../dashboards/fields.ts";
import { cluster, statesOf } from "./shipped.ts";

type Vector = readonly number[];
type Matrix = readonly Vector[];

/** What is left of linear RGB without one kind of cone, from Machado, Oliveira and Fernandes (2009). */
const VISIONS: Readonly<Record<string, Matrix>> = {
  normal: [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protanopia: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopia: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopia: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
};

/** From linear RGB to CIE XYZ, divided by the white of sRGB. */
const TO_XYZ: Matrix = [
  [0.4339, 0.3762, 0.1899],
  [0.2126, 0.7152, 0.0722],
  [0.0177, 0.1095, 0.8728],
];

/** In CIELAB, where about 2 is the smallest difference that can be seen. */
const CLEAR_DIFFERENCE = 20;

test("any two states of a panel differ clearly in colour, with each kind of colour blindness", () => {
  const timelines = cluster.panels.filter(({ type }) => type === "state-timeline").map(({ title }) => title);
  for (const title of [...timelines, "Quorum"]) {
    const all = statesOf(title).map(({ color }) => color);
    // The headline has a text, and shows only one state at a time.
    const shown = title === "Quorum" ? [...new Set(all)] : all;
    const pairs = shown.flatMap((first, index) => shown.slice(index + 1).map((second) => [first, second] as const));
    for (const [name, vision] of Object.entries(VISIONS)) {
      for (const [first, second] of pairs) {
        const difference = distance(lab(first, vision), lab(second, vision));
        assert.ok(difference >= CLEAR_DIFFERENCE, `${title}, ${name}: ${first} and ${second} differ by ${difference}`);
      }
    }
  }
});

test("the headline is red for whatever pages, and green only for a healthy cluster", () => {
  const textsIn = (isWanted: (colour: string) => boolean) =>
    statesOf("Quorum")
      .filter(({ color }) => isWanted(color))
      .sort((a, b) => a.value - b.value)
      .map(({ text }) => text);
  assert.deepEqual(
    textsIn((colour) => colour !== colours.urgent),
    ["Yes", "Yes, with warnings", "Yes, voter missing", "Yes, misconfigured", "Forced quorum"],
  );
  assert.deepEqual(
    textsIn((colour) => colour === colours.good),
    ["Yes"],
  );
});

test("forced quorum has the same colour in the headline, the timeline and the table", () => {
  for (const title of ["Quorum", "Quorum on each node", "Nodes"]) {
    assert.equal(statesOf(title).find(({ text }) => text === "Forced quorum")?.color, colours.forced, title);
  }
});

test("a critical finding is red, and a warning is yellow", () => {
  const colourOf = (wanted: string) => statesOf("What each node warns of").find(({ text }) => text === wanted)?.color;
  assert.deepEqual(["critical", "warning"].map(colourOf), [colours.urgent, colours.warning]);
});

function lab(hex: string, vision: Matrix): Vector {
  const linear = [1, 3, 5]
    .map((start) => Number.parseInt(hex.slice(start, start + 2), 16) / 255)
    .map((share) => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4));
  const seen = multiply(vision, linear).map((share) => Math.min(1, Math.max(0, share)));
  const [x = NaN, y = NaN, z = NaN] = multiply(TO_XYZ, seen).map((share) =>
    share > 0.008856 ? Math.cbrt(share) : 7.787 * share + 16 / 116,
  );
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

function multiply(matrix: Matrix, vector: Vector): Vector {
  return matrix.map((row) => row.reduce((sum, factor, index) => sum + factor * (vector[index] ?? NaN), 0));
}

function distance(first: Vector, second: Vector): number {
  return Math.hypot(...first.map((value, index) => value - (second[index] ?? NaN)));
}
