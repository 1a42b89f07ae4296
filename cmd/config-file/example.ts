import {
  DATA_WORDS,
  exampleIds,
  fillExample,
  haproxyExample,
  listOf,
  NFS_SAMPLES,
  nfsExample,
  readWishes,
  routed,
  serviceExample,
  withStandIns,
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
import type { Element } from "../../internal/foundations/xml/mod.ts";
import galera from "../../packaging/docs/examples/galera.yaml" with { type: "text" };
import openstack from "../../packaging/docs/examples/openstack.yaml" with { type: "text" };
import postgresql from "../../packaging/docs/examples/postgresql.yaml" with { type: "text" };
import service from "../../packaging/docs/examples/web-service.yaml" with { type: "text" };
import { complain, refuseRemoteCib } from "./arguments.ts";

interface Example {
  /** A file of the manual that is filled in, or the function that builds the file. */
  source: string | typeof serviceExample;
  about: string;
  /** The texts in the file that a value replaces. */
  samples?: Record<string, string>;
  /** Further keys, which have no default. */
  choices?: (keyof typeof CHOICES)[];
  /** It still accepts the word `failover` of earlier releases, which the help no longer shows. */
  takesFailover?: true;
  /** The health check without `check=…`, where the example's guide sets the service up to pass it. */
  check?: string;
  /** For a call without any, if the file has further ones that are only wanted on request. */
  addresses?: { ip: string; cidr_netmask: number }[];
  /** Fits the filled file to the cluster. */
  adapt?: (text: string, nodes: string[], values: Map<string, string>) => string;
}

const CHOICES = {
  data: "data=none|nfs|disk|drbd  where its data live",
  directory: "[directory=/var/lib/shop[,...]]  the folders of the data",
  device: "[device=SERVER:/FOLDER or /dev/...]  what is mounted there",
  fstype: "[fstype=ext4]",
  drbd: "[drbd=r0]",
  check: "[check=http://localhost/]  a health check; see 'muster help health-checks'",
  "address-first": "[address-first=yes]  for a service that binds its floating address",
  version: "[version=17]  if several are installed",
};

const WITHOUT_CHECK =
  "Note: Without a health check, a service that hangs or answers with errors goes unnoticed. Add one with check=http://localhost/";
const WHERE_ARE_DATA = `Where do the data of this service live? With this file, what it stores on a node stays behind when it moves.
Add data=none, data=nfs, data=disk or data=drbd; see 'muster help own-application'.`;

const EXAMPLES = new Map<string, Example>([
  [
    "service",
    {
      source: serviceExample,
      about: "your own systemd units, container or timer; see 'muster help own-application'",
      samples: { unit: "nginx" },
      choices: ["data", "directory", "device", "fstype", "drbd", "check", "address-first"],
      takesFailover: true,
    },
  ],
  [
    "haproxy",
    {
      source: haproxyExample,
      about: "haproxy on all nodes, with addresses that spread over them",
      choices: ["check"],
      takesFailover: true,
    },
  ],
  [
    "nfs",
    {
      source: nfsExample,
      about: "a file server on DRBD",
      samples: NFS_SAMPLES,
    },
  ],
  [
    "postgresql",
    {
      source: postgresql,
      about: "a replicated database; a second address is for readers",
      choices: ["version"],
      addresses: [{ ip: "192.0.2.54", cidr_netmask: 24 }],
      adapt: adaptDatabase,
    },
  ],
  ["galera", { source: galera, about: "MariaDB with Galera", adapt: adaptGalera }],
  [
    "openstack",
    {
      source: openstack,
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
takes address=ADDRESS[/LENGTH][@INTERFACE][,...], nodes=NODE,... and prefix=NAME. A prefix is put before each id, so
that a further service does not replace an earlier one. For a cloud or a rented server, every example
also takes balancer-port=PORT[,...] and provider=PROGRAM; see 'muster help clouds'.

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

async function printExample([name = "", ...words]: string[]): Promise<number> {
  refuseRemoteCib();
  const example = EXAMPLES.get(name);
  if (example === undefined)
    throw new UsageError(
      `there is no example '${name}'; choose one of ${[...EXAMPLES.keys()].join(", ")}`,
    );
  const { samples = {}, choices = [] } = example;
  const values = readValues(words, [
    "address",
    "nodes",
    "prefix",
    "balancer-port",
    "provider",
    ...Object.keys(samples),
    ...choices,
    ...(example.takesFailover ? ["failover"] : []),
  ]);
  const asked = required(readWishes(values));
  const wishes = withStandIns(asked);
  const { addresses, check = example.check, failover } = wishes;
  const cib = await makeEnvironment().cib.read();
  const configuration = cib.ok ? cib.value.first("configuration") : null;
  const nodes = values.get("nodes")?.split(",") ?? clusterNodes(configuration);
  const primitives = configuration?.descendants("primitive");
  const agents = primitives?.map((each) => `${each.get("class")}:${each.get("type")}`) ?? null;
  const isUnanswered = name === "service" && !values.has("data");
  const needsAnswer =
    failover === "fast" ||
    addresses.length > 1 ||
    listOf(values.get("unit")).length > 1 ||
    [...DATA_WORDS, "address-first"].some((key) => values.has(key));
  if (isUnanswered && needsAnswer)
    throw new UsageError(
      "first say where the data live: data=none, data=nfs, data=disk or data=drbd",
    );
  const source: Example["source"] = isUnanswered ? service : example.source;
  const replacements = new Map(
    Object.entries(samples).map(([key, sample]) => [sample, values.get(key) ?? sample]),
  );
  const filling = { ...wishes, nodes, replacements, check };
  if (addresses.length === 0) filling.addresses = example.addresses ?? [];
  const { text, warnings } =
    typeof source === "string"
      ? {
          text: required(fillExample(source, filling)),
          warnings: isUnanswered ? [WHERE_ARE_DATA] : [],
        }
      : required(source(values, wishes, { nodes, agents }));
  const file = required(routed(example.adapt?.(text, nodes, values) ?? text, asked));
  addToResult({ text: file });
  out(file);
  // A service of the user's own may well have no address, and then no clients either.
  const isServer = addresses.length > 0 || !values.has("data");
  if (check === undefined && choices.includes("check") && isServer) complain(WITHOUT_CHECK);
  for (const warning of warnings) complain(`Warning: ${warning}`);
  const taken = exampleIds(file).filter((id) => configuration?.byId(id));
  if (taken.length > 0)
    complain(
      `Warning: The cluster already has ${taken.join(", ")}, and this file would change them. For a further service, add prefix=NAME`,
    );
  const missing = [
    ...(addresses.length === 0 && isServer ? ["address"] : []),
    ...(nodes.length === 0 && /\bnode1\b/.test(text) ? ["nodes"] : []),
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
    .replace(/postgres-reader/g, `${values.has("prefix") ? `${values.get("prefix")}-` : ""}$&`)
    .replace("version: 17", version === undefined ? "# $&" : `version: ${version}`)
    .replace("synchronous: true", nodes.length === 2 ? "synchronous: when-possible" : "$&");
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

function clusterNodes(configuration: Element | null): string[] {
  return (configuration?.first("nodes")?.elements("node") ?? [])
    .filter((node) => node.get("type") !== "remote")
    .sort((a, b) => Number(a.id) - Number(b.id))
    .flatMap((node) => node.get("uname") ?? []);
}
