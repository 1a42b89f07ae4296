import { isIP } from "node:net";
import { parseCheckTarget } from "../../internal/cib/mod.ts";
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
import { exampleIds, fillExample } from "../../internal/config-file/mod.ts";
import type { Element } from "../../internal/xml/mod.ts";
import galera from "../../packaging/docs/examples/galera.yaml" with { type: "text" };
import haproxy from "../../packaging/docs/examples/haproxy.yaml" with { type: "text" };
import nfs from "../../packaging/docs/examples/nfs.yaml" with { type: "text" };
import openstack from "../../packaging/docs/examples/openstack.yaml" with { type: "text" };
import postgresql from "../../packaging/docs/examples/postgresql.yaml" with { type: "text" };
import service from "../../packaging/docs/examples/web-service.yaml" with { type: "text" };
import { complain, refuseRemoteCib } from "./arguments.ts";

interface Example {
  text: string;
  about: string;
  /** The texts in the file that a value replaces. */
  samples?: Record<string, string>;
  /** Further keys, which have no default. */
  choices?: (keyof typeof CHOICES)[];
  /** The health check without `check=…`, where the example's guide sets the service up to pass it. */
  check?: string;
  /** Fits the filled file to the cluster. */
  adapt?: (text: string, nodes: string[], values: Map<string, string>) => string;
}

const CHOICES = {
  check: "[check=http://localhost/]  a health check; see 'muster help health-checks'",
  failover: "[failover=fast]  do not wait for fencing; see 'muster help haproxy'",
  version: "[version=17]  if several are installed",
};

const WITHOUT_CHECK =
  "Note: Without a health check, a service that hangs or answers with errors goes unnoticed. Add one with check=http://localhost/";
const FAST = `Note: With failover=fast, a node that is cut off or paused can hold an address for a while after another node has taken it.
To notice a lost node within about 2 s, also run this. A node that pauses for that long can then be fenced:
  pcs cluster config update totem token=1000 token_coefficient=0`;

const EXAMPLES = new Map<string, Example>([
  [
    "service",
    {
      text: service,
      about: "a systemd unit with an address",
      samples: { unit: "nginx" },
      choices: ["check"],
    },
  ],
  [
    "haproxy",
    {
      text: haproxy,
      about: "haproxy on all nodes, with up to three addresses",
      choices: ["check", "failover"],
    },
  ],
  [
    "nfs",
    {
      text: nfs,
      about: "a file server on DRBD",
      samples: {
        clients: "192.0.2.0/24",
        drbd: "r0",
        device: "/dev/drbd0",
        directory: "/srv/drbd",
      },
    },
  ],
  [
    "postgresql",
    {
      text: postgresql,
      about: "a replicated database",
      choices: ["version"],
      adapt: adaptDatabase,
    },
  ],
  ["galera", { text: galera, about: "MariaDB with Galera", adapt: adaptGalera }],
  [
    "openstack",
    {
      text: openstack,
      about: "a control plane, with a public, an internal and Redis's address",
      choices: ["check"],
      check: "http://127.0.0.1/",
      adapt: promoteAll,
    },
  ],
]);

const LIST = [...EXAMPLES].map(([name, { about, samples = {}, choices = [] }]) =>
  [
    `  ${name.padEnd(12)} ${about}`,
    ...Object.entries(samples).map(([key, sample]) => `${"".padEnd(17)}${key}=${sample}`),
    ...choices.map((key) => `${"".padEnd(17)}${CHOICES[key]}`),
  ].join("\n"),
);

export const main = ownCommand({
  forms: {
    "": form({
      args: "[NAME] [KEY=VALUE...]",
      about: `Prints a commented file for 'muster apply', with this cluster's nodes and your values. Every example
takes address=ADDRESS[/LENGTH][,...], nodes=NODE,... and prefix=NAME. A prefix is put before each id, so that a
further service does not replace an earlier one.

The examples, with their further keys and defaults:

${LIST.join("\n")}`,
      options: JSON_OPTION,
      choices: { NAME: [...EXAMPLES.keys()] },
      result: (z) => z.object({ text: z.string().describe("The file, as YAML") }),
      run: ({ _: words }) =>
        words.length === 0 ? runCommand("example", ["--help"]) : printExample(words),
    }),
  },
  examples: {
    "muster example service unit=nginx address=192.0.2.10 > web.yaml":
      "make the file for a systemd unit with an address",
  },
  exitCodes: { 0: "printed", 1: "a wrong command line" },
  usageCode: 1,
});

async function printExample([name = "", ...words]: string[]): Promise<number> {
  refuseRemoteCib();
  const example = EXAMPLES.get(name);
  if (example === undefined)
    throw new UsageError(
      `there is no example '${name}'; choose one of ${[...EXAMPLES.keys()].join(", ")}`,
    );
  const { text, samples = {}, choices = [] } = example;
  const values = readValues(words, [
    "address",
    "nodes",
    "prefix",
    ...Object.keys(samples),
    ...choices,
  ]);
  const addresses = values.get("address")?.split(",") ?? [];
  const wrong = addresses.find((each) => !isAddress(each));
  if (wrong !== undefined)
    throw new UsageError(`'${wrong}' is not an address such as 192.0.2.10 or 192.0.2.10/24`);
  const prefix = values.get("prefix");
  if (prefix !== undefined && !/^[a-z_][\w.-]*$/i.test(prefix))
    throw new UsageError(
      "a prefix begins with a letter, and has only letters, digits, '-', '_' and '.'",
    );
  const [check, failover = "safe"] = [values.get("check") ?? example.check, values.get("failover")];
  const target = check === undefined ? null : parseCheckTarget(check);
  if (target?.ok === false) throw new UsageError(`the check ${target.error}`);
  if (failover !== "safe" && failover !== "fast")
    throw new UsageError(`failover is 'safe' or 'fast', not '${failover}'`);
  const isFast = failover === "fast";
  const cib = await makeEnvironment().cib.read();
  const configuration = cib.ok ? cib.value.first("configuration") : null;
  const nodes = values.get("nodes")?.split(",") ?? clusterNodes(configuration);
  const replacements = new Map(
    Object.entries(samples).map(([key, sample]) => [sample, values.get(key) ?? sample]),
  );
  const filled = fillExample(text, { nodes, addresses, replacements, prefix, check, isFast });
  if (!filled.ok) throw new UsageError(filled.error);
  const file = example.adapt?.(filled.value, nodes, values) ?? filled.value;
  addToResult({ text: file });
  out(file);
  if (check === undefined && choices.includes("check")) complain(WITHOUT_CHECK);
  if (isFast) complain(FAST);
  const taken = exampleIds(filled.value).filter((id) => configuration?.byId(id));
  if (taken.length > 0)
    complain(
      `Warning: The cluster already has ${taken.join(", ")}, and this file would change them. For a further service, add prefix=NAME`,
    );
  const missing = [
    ...(addresses.length === 0 ? ["address"] : []),
    ...(nodes.length === 0 ? ["nodes"] : []),
    ...["unit", "clients"].filter((key) => key in samples && !values.has(key)),
  ];
  if (missing.length > 0)
    complain(
      `Warning: The file has sample values. Edit it, or give ${missing.map((key) => `${key}=...`).join(" ")}`,
    );
  return 0;
}

function adaptDatabase(text: string, nodes: string[], values: Map<string, string>): string {
  const version = values.get("version");
  if (version !== undefined && !/^\d+$/.test(version))
    throw new UsageError(`the version is a major version such as 17, not '${version}'`);
  return text
    .replace("version: 17", version === undefined ? "# $&" : `version: ${version}`)
    .replace("synchronous: true", `synchronous: ${nodes.length !== 2}`);
}

/** Galera serves clients only on the nodes where it is promoted. */
function promoteAll(text: string, nodes: string[]): string {
  return text.replace("promoted-max: 3", `promoted-max: ${nodes.length || 3}`);
}

function adaptGalera(text: string, nodes: string[]): string {
  if (nodes.length === 1 || nodes.length === 2)
    throw new UsageError(
      "Galera needs three nodes, because it stops when it loses half of them. For two nodes, see 'muster help database'",
    );
  return promoteAll(text, nodes);
}

function readValues(words: string[], keys: string[]): Map<string, string> {
  const values = new Map<string, string>();
  for (const word of words) {
    const [, key = "", value = ""] = /^(\w+)=(.+)$/.exec(word) ?? [];
    if (!keys.includes(key))
      throw new UsageError(
        `cannot use '${word}'; this example takes ${keys.map((each) => `${each}=...`).join(" ")}`,
      );
    if (values.has(key))
      throw new UsageError(
        `'${key}' is given twice; separate several addresses or nodes with commas`,
      );
    values.set(key, value);
  }
  return values;
}

function isAddress(text: string): boolean {
  const [, ip = "", length = 0] = /^([^/]+)(?:\/(\d+))?$/.exec(text) ?? [];
  return isIP(ip) > 0 && Number(length) <= (isIP(ip) === 4 ? 32 : 128);
}

function clusterNodes(configuration: Element | null): string[] {
  return (configuration?.first("nodes")?.elements("node") ?? [])
    .filter((node) => node.get("type") !== "remote")
    .sort((a, b) => Number(a.id) - Number(b.id))
    .flatMap((node) => node.get("uname") ?? []);
}
