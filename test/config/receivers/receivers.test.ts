// Receivers from flags and files. Nothing is sent.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readExporterConfig, loggableSettings } from "../../../src/config/config.ts";
import { notifyUrlFormat } from "../../../src/config/receivers/notify-config.ts";
import { folderOf } from "../../helpers/folder.ts";

const read = (...flags: readonly string[]) => readExporterConfig(flags, {});

test("the notification service is detected from the URL's host or prefix, and logged without secrets", async () => {
  const services = {
    "https://ntfy.sh/s3cret": "ntfy",
    "https://hooks.slack.com/services/T/B/s3cret": "slack",
    "https://discord.com/api/webhooks/1/s3cret": "discord",
    "https://discord.com/api/webhooks/1/s3cret/slack": "slack",
    "https://api.telegram.org/bot1:s3cret/sendMessage?chat_id=-1": "telegram",
    "ntfy+https://:s3cret@push.example/s3cret": "ntfy",
    "gotify+http://[::1]:8080?token=s3cret": "gotify",
    "smtps://me@example.org:s3cret@mail.example?to=s3cret": "mail",
  };
  const config = await read(...Object.keys(services).map((url) => `--notify.url=${url}`));
  assert.deepEqual(
    config.notifiers.map(({ service }) => service),
    Object.values(services),
  );
  assert.doesNotMatch(JSON.stringify(loggableSettings(config)), /s3cret/);
});

test("an invalid --notify.url is refused with its specific mistake, without quoting the URL", async () => {
  const mistakes = {
    "http://push.example:8080/s3cret": /as in ntfy\+http:\/\/HOST\/TOPIC: /,
    "https://ntfy.sh.example/s3cret": /name of the service before the URL/,
    "teams+https://push.example/s3cret": /ntfy\+, gotify\+, .* or telegram\+$/,
    "ntfy.sh/s3cret": /expected a URL that starts with https:/,
    "https://ntfy.sh": /expected a topic after the host/,
    "https://api.telegram.org/bot1:s3cret": /expected \?chat_id=ID/,
    "https://ntfy.sh/s3cret,ntfy+http://a/b": /expected one URL: give each/,
    "smtp://me:s3cret@mail.example": /expected \?to=ADDRESS after the host$/,
    "smtp://mail.example?to=a&form=s3cret": /other than to and from$/,
    "smtp://mail.example?to=a%0Ab": /expected plain addresses/,
  };
  for (const [url, message] of Object.entries(mistakes)) {
    const reading = read(`--notify.url=${url}`);
    await assert.rejects(reading, { message });
    await assert.rejects(reading, (error) => !String(error).includes("s3cret"));
  }
});

test("a mail recipient keeps a + in its address, and one without a domain gets @localhost", () => {
  const target = notifyUrlFormat.parse("smtp://localhost?to=root,ops+a@example.org");
  assert.ok(target?.service === "mail");
  assert.deepEqual(target.to, ["root@localhost", "ops+a@example.org"]);
});

test("receivers and labels of two files are merged, and basic_auth accepts an empty user name", async (t) => {
  const folder = folderOf(t, {
    a: "alertmanagers: [{ url: 'http://am' }]\nexternal_labels: { a: 1, b: 1 }",
    b: "notify: [{ url: 'ntfy+http://push/a', basic_auth: { username: '', password: tk } }]\nexternal_labels: { b: 2 }",
  });
  const config = await read(...["a", "b"].map((name) => `--alertmanager.config.file=${folder}/${name}`));
  assert.equal(config.alertmanagers[0]?.url, "http://am");
  assert.deepEqual(config.notifiers[0]?.client.headers, { Authorization: [`Basic ${btoa(":tk")}`] });
  assert.deepEqual(config.externalLabels, { a: "1", b: "2" });
  assert.deepEqual(config.warnings, []);
});

test("two entries with the same URL and different API keys are two receivers, and replace a flag with that URL", async (t) => {
  const entry = (key: string) =>
    `- { url: "gotify+http://push", http_headers: { X-Gotify-Key: { secrets: [${key}] } } }`;
  const folder = folderOf(t, { a: ["notify:", ...["ann", "bob", "ann"].map(entry)].join("\n") });
  const { notifiers } = await read("--notify.url=gotify+http://push", `--alertmanager.config.file=${folder}/a`);
  assert.deepEqual(
    notifiers.map(({ name, copy, client }) => [name, copy, Object.values(client.headers).join()]),
    [
      ["http://push", 1, "ann"],
      ["http://push (2)", 2, "bob"],
    ],
  );
});

test("a repeated flag and a Discord URL in --webhook.url each cause a warning", async () => {
  const { warnings } = await read(
    "--log.level=warn",
    "--log.level=info",
    "--webhook.url=https://discord.com/api/webhooks/1/a",
  );
  assert.match(warnings.join("\n"), /^--log.level .*\n.*discord.com: .*--notify.url$/);
});

test("--web.external-url gets a trailing slash, and is refused unless it is an HTTP URL without login, query or fragment", async () => {
  const { externalUrl } = await read("--web.external-url=https://proxy/node1");
  assert.equal(externalUrl, "https://proxy/node1/");
  for (const url of ["node1:10064", "/node1", "ftp://a", "http://me:s3cret@a", "http://a?b", "http://a#b"])
    await assert.rejects(read(`--web.external-url=${url}`), { message: /^--web.external-url=(?!.*s3cret)/ });
});
