/** The examples by name, and the one function that makes a file of an example's words. */

import galera from "../../../../packaging/docs/examples/galera.yaml" with { type: "text" };
import openstack from "../../../../packaging/docs/examples/openstack.yaml" with { type: "text" };
import postgresql from "../../../../packaging/docs/examples/postgresql.yaml" with { type: "text" };
import service from "../../../../packaging/docs/examples/web-service.yaml" with { type: "text" };
import { err, ok, type Result } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { fillExample } from "../example.ts";
import {
  type Example,
  type ExampleSite,
  haproxyExample,
  NFS_SAMPLES,
  nfsExample,
  serviceExample,
} from "./examples.ts";
import { redisExample } from "./redis.ts";
import { routed, withStandIns } from "./routed.ts";
import { DATA_WORDS } from "./storage.ts";
import { listOf, readWishes, type Words } from "./wishes.ts";
import { COMMON_WORDS, type Word } from "./words.ts";

interface Entry {
  /** A file of the manual that is filled in, or the function that builds the file. */
  source: string | typeof serviceExample;
  about: string;
  /** The texts in the file that a value replaces. */
  samples?: Record<string, string>;
  /** Further keys, which have no default. */
  choices?: Word[];
  /** It still accepts the word `failover` of earlier releases, which the help no longer shows. */
  takesFailover?: true;
  /** The health check without `check=…`, where the example's guide sets the service up to pass it. */
  check?: string;
  /** For a call without any, if the file has further ones that are only wanted on request. */
  addresses?: { ip: string; cidr_netmask: number }[];
  /** Fits the filled file to the cluster. */
  adapt?: (text: string, nodes: string[], values: Words) => Result<string>;
}

const WHERE_ARE_DATA = `Where do the data of this service live? With this file, what it stores on a node stays behind when it moves.
Add data=none, data=nfs, data=disk or data=drbd; see 'muster help own-application'.`;

export const EXAMPLES: ReadonlyMap<string, Entry> = new Map<string, Entry>([
  [
    "service",
    {
      source: serviceExample,
      about: "your own systemd units, container or timer; see 'muster help own-application'",
      samples: { unit: "nginx" },
      choices: [
        "data",
        "directory",
        "device",
        "fstype",
        "drbd",
        "check",
        "address-first",
        "settings-files",
      ],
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
  ["redis", { source: redisExample, about: "Redis or Valkey with replicas", choices: ["server"] }],
  [
    "openstack",
    {
      source: openstack,
      about: "a control plane, with a public, an internal and Redis's address",
      choices: ["check"],
      check: "http://127.0.0.1/",
      adapt: (text, nodes) => ok(promoteAll(text, nodes)),
    },
  ],
]);

/** Those that both the command and the file take for this example. */
export function wordsOf(name: string): string[] {
  const { samples = {}, choices = [] } = EXAMPLES.get(name)!;
  return [...Object.keys(samples), ...choices, ...COMMON_WORDS];
}

/** Null stands for a cluster that cannot be read. */
export function siteOf(cib: Element | null): ExampleSite {
  const configuration = cib?.first("configuration");
  const nodes = (configuration?.first("nodes")?.elements("node") ?? [])
    .filter((node) => node.get("type") !== "remote")
    .sort((a, b) => Number(a.id) - Number(b.id))
    .flatMap((node) => node.get("uname") ?? []);
  const primitives = configuration?.descendants("primitive");
  return {
    nodes,
    agents: primitives?.map((each) => `${each.get("class")}:${each.get("type")}`) ?? null,
  };
}

export function exampleFor(name: string, words: Words, site: ExampleSite): Result<Example> {
  const entry = EXAMPLES.get(name)!;
  const asked = readWishes(words);
  if (!asked.ok) return asked;
  const wishes = withStandIns(asked.value);
  const { addresses, check = entry.check, failover } = wishes;
  const nodes = words.get("nodes")?.split(",") ?? site.nodes;
  const isUnanswered = name === "service" && !words.has("data");
  const needsAnswer =
    failover === "fast" ||
    addresses.length > 1 ||
    listOf(words.get("unit")).length > 1 ||
    [...DATA_WORDS, "address-first", "settings-files"].some((key) => words.has(key));
  if (isUnanswered && needsAnswer)
    return err("first say where the data live: data=none, data=nfs, data=disk or data=drbd");
  const source = isUnanswered ? service : entry.source;
  const replacements = new Map(
    Object.entries(entry.samples ?? {}).map(([key, sample]) => [sample, words.get(key) ?? sample]),
  );
  const filling = { ...wishes, nodes, replacements, check };
  if (addresses.length === 0) filling.addresses = entry.addresses ?? [];
  const fill = (text: string): Result<Example> => {
    const filled = fillExample(text, filling);
    return filled.ok
      ? ok({ text: filled.value, warnings: isUnanswered ? [WHERE_ARE_DATA] : [] })
      : filled;
  };
  const made =
    typeof source === "string" ? fill(source) : source(words, wishes, { ...site, nodes });
  if (!made.ok) return made;
  const adapted = entry.adapt?.(made.value.text, nodes, words) ?? ok(made.value.text);
  const file = adapted.ok ? routed(adapted.value, asked.value) : adapted;
  return file.ok ? ok({ ...made.value, text: file.value }) : file;
}

function adaptDatabase(text: string, nodes: string[], words: Words): Result<string> {
  const version = words.get("version");
  if (version !== undefined && !/^\d+$/.test(version))
    return err(`the version is a major version such as 17, not '${version}'`);
  return ok(
    text
      .replace(/postgres-reader/g, `${words.has("prefix") ? `${words.get("prefix")}-` : ""}$&`)
      .replace("version: 17", version === undefined ? "# $&" : `version: ${version}`)
      .replace("synchronous: true", nodes.length === 2 ? "synchronous: when-possible" : "$&"),
  );
}

/** Galera serves clients only on the nodes where it is promoted. */
function promoteAll(text: string, nodes: string[]): string {
  return text.replace("promoted-max: 3", `promoted-max: ${nodes.length || 3}`);
}

function adaptGalera(text: string, nodes: string[]): Result<string> {
  return nodes.length === 1 || nodes.length === 2
    ? err(
        "Galera needs three nodes, because it stops when it loses half of them. For two nodes, see 'muster help database'",
      )
    : ok(promoteAll(text, nodes));
}
