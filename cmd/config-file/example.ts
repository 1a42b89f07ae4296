import {
  EXAMPLES,
  exampleFor,
  exampleIds,
  shortExample,
  siteOf,
  WORDS,
  wordsOf,
} from "../../internal/administration/config-file/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  addToResult,
  form,
  JSON_OPTION,
  out,
  ownCommand,
  runCommand,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import type { Result } from "../../internal/foundations/base/mod.ts";
import { complain, refuseRemoteCib } from "./arguments.ts";

const WITHOUT_CHECK =
  "Note: Without a health check, a service that hangs or answers with errors goes unnoticed. Add one with check=http://localhost/";
function usageOf(word: keyof typeof WORDS): string {
  return `${word}=${WORDS[word][0]}`;
}

const LIST = [...EXAMPLES].map(([name, { about, samples = {}, choices = [] }]) =>
  [
    `  ${name.padEnd(12)} ${about}`,
    ...Object.entries(samples).map(([key, sample]) => `${"".padEnd(17)}${key}=${sample}`),
    ...choices.map(
      (key) =>
        `${"".padEnd(17)}${key === "data" ? usageOf(key) : `[${usageOf(key)}]`}  ${WORDS[key][1]}`,
    ),
  ].join("\n"),
);

export const main = ownCommand({
  forms: {
    "": form({
      args: "[NAME] [KEY=VALUE...]",
      about: `Prints the long form of a service for 'muster apply'. Every example takes
address=ADDRESS[/LENGTH][@INTERFACE][,...], nodes=NODE,... and prefix=NAME, which is put before each id.
In a cloud, it also takes balancer-port=PORT[,...] and provider=PROGRAM; see 'muster help clouds'.

The examples, with their further keys and defaults:

${LIST.join("\n")}`,
      options: {
        short: {
          type: "boolean",
          description: "print the few lines of the short form, under 'services:'",
        },
        ...JSON_OPTION,
      },
      choices: { NAME: [...EXAMPLES.keys()] },
      result: (z) => z.object({ text: z.string().describe("The file, as YAML") }),
      run: ({ _: words, short }) =>
        words.length === 0
          ? runCommand("example", ["--help"])
          : printExample(words, short === true),
    }),
  },
  examples: {
    "muster example service unit=nginx data=none address=192.0.2.10 > web.yaml":
      "a systemd unit without data, behind an address",
    "muster example service unit=mariadb data=disk device=/dev/sdb directory=/var/lib/mysql address=192.0.2.11":
      "a database on a shared disk",
    "muster example service unit=postfix,dovecot data=drbd directory=/var/mail,/var/spool/postfix address=192.0.2.15":
      "two units with two folders; check=... takes a list in the order of the units",
  },
  exitCodes: { 0: "printed", 1: "a wrong command line" },
  usageCode: 1,
});

async function printExample([name = "", ...words]: string[], isShort: boolean): Promise<number> {
  refuseRemoteCib();
  const example = EXAMPLES.get(name);
  if (example === undefined)
    throw new UsageError(
      `there is no example '${name}'; choose one of ${[...EXAMPLES.keys()].join(", ")}`,
    );
  const { samples = {}, choices = [] } = example;
  const older = example.takesFailover && !isShort ? ["failover"] : [];
  const values = readValues(words, ["prefix", ...wordsOf(name), ...older]);
  const cib = await makeEnvironment().cib.read();
  const configuration = cib.ok ? cib.value.first("configuration") : null;
  const site = siteOf(cib.ok ? cib.value : null);
  const { text, warnings } = required(exampleFor(name, values, site));
  const file = isShort ? required(shortExample(name, values)) : text;
  const hasAddress = values.has("address") || values.has("balancer-port");
  const check = values.get("check") ?? example.check;
  addToResult({ text: file });
  out(file);
  // A service of the user's own may well have no address, and then no clients either.
  const isServer = hasAddress || !values.has("data");
  if (check === undefined && choices.includes("check") && isServer) complain(WITHOUT_CHECK);
  for (const warning of warnings) complain(`Warning: ${warning}`);
  const taken = (isShort ? [] : exampleIds(file)).filter((id) => configuration?.byId(id));
  if (taken.length > 0)
    complain(
      `Warning: The cluster already has ${taken.join(", ")}, and this file would change them. For a further service, add prefix=NAME`,
    );
  const missing = [
    ...(!hasAddress && isServer ? ["address"] : []),
    ...(site.nodes.length === 0 && !values.has("nodes") && !isShort && /\bnode1\b/.test(text)
      ? ["nodes"]
      : []),
    ...["unit", "clients"].filter((key) => key in samples && !values.has(key)),
  ];
  if (missing.length > 0)
    complain(
      `Warning: The file has sample values. Edit it, or give ${missing.map((key) => `${key}=...`).join(" ")}`,
    );
  return 0;
}

function readValues(words: string[], keys: string[]): Map<string, string> {
  const values = new Map<string, string>();
  for (const word of words) {
    const [, key = "", value = ""] = /^([\w-]+)=(.+)$/.exec(word) ?? [];
    if (!keys.includes(key))
      throw new UsageError(
        `cannot use '${word}'; this example takes ${keys.map((each) => `${each}=...`).join(" ")}`,
      );
    if (values.has(key))
      throw new UsageError(`'${key}' is given twice; separate several values with commas`);
    values.set(key, value);
  }
  return values;
}

function required<T>(result: Result<T>): T {
  if (result.ok) return result.value;
  throw new UsageError(result.error);
}
