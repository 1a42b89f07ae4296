/**
 * `bun test/reference.ts` writes the code's tables into the manual, wherever a page has
 * `<!-- generated: NAME -->` and `<!-- end -->`.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { nodeEndpoints } from "../internal/engine/node/mod.ts";
import { Limits } from "../internal/foundations/base/mod.ts";
import {
  CLUSTER_OPTIONS,
  findClusterOption,
  type KnownOption,
  OWN_META,
} from "../internal/foundations/cib/mod.ts";
import {
  commandRights,
  pcsdRoutes,
  runPcsCommands,
  siteRoutes,
} from "../internal/frontends/api/mod.ts";
import { RING_REQUESTS } from "../internal/host/ring-daemon/requests.ts";
import { findingLists } from "./checks.ts";
import { COMMAND_PARTS } from "./command-reference.ts";
import { programTable } from "./lab/programs.ts";

const root = join(import.meta.dir, "..");
export const MANUAL = join(root, "packaging/docs");

const code = (text: string): string => `\`${text}\``;

function table(head: string[], rows: string[][]): string {
  const line = (cells: string[]): string => `| ${cells.join(" | ")} |\n`;
  return `${line(head)}${"|---".repeat(head.length)}|\n${rows.map(line).join("")}`;
}

/** One row for each right, from the weakest to the strongest, with all that needs it. */
function byRight(what: string, all: Iterable<readonly [name: string, right: string]>): string {
  const order = `anybody member key engine read acl write grant full manage driver tool source
    privileged superuser nobody`.split(/\s+/);
  const rows = [...Map.groupBy(all, ([, right]) => right)]
    .sort(([a], [b]) => order.indexOf(a) - order.indexOf(b))
    .map(([right, names]) => [right, names.map(([name]) => code(name)).join(", ")]);
  return table(["right", what], rows);
}

function rightsOf(all: Iterable<readonly [string, { right: string }]>): [string, string][] {
  return [...all].map(([name, { right }]) => [name, right]);
}

/** The keys and comments of an object in a source file, by topic. A line comment begins a topic. */
export function byTopic(source: string): [topic: string, entries: [string, string][]][] {
  const [object = ""] = readFileSync(join(root, source), "utf8").split(/^\} as const/m);
  return object
    .split(/^ {2}\/\/ /m)
    .slice(1)
    .map((topic) => [
      topic.split("\n")[0]!,
      [...topic.matchAll(/^(?: {2}\/\*\*(.*?)\*\/\n)? {2}(\w+):/gms)].map(
        ([, comment = "", key]) => [key!, comment.replace(/\n +\*? ?/g, " ").trim()],
      ),
    ]);
}

/** Limits of buffers, queues and pacing, which the manual leaves out. A new limit is listed unless it is named here. */
export const INNER_LIMITS: ReadonlySet<string> = new Set(
  `configFileMessages xpathOperators xpathStepsPerElement newKeyMs pcsdArrivals pcsdSlowestBytesPerSecond
  pcsdLoginBytes pcsdAnswerBytes pcsdNameBytes pcsdLoginsOfAddress pcsdEventCharacters pcsdTaskCharacters
  localStructureBytes localRequestMs localBufferedBytes localTurnMs pacedBacklog loneBacklog backlog
  idleWaiters waitingSearches warmQueries warmQueryBytes searchRestMs accountKeptMs remoteStrangers
  remoteGreetingMs remotePeers remoteBystanderMs remoteSmallCharacters remoteWindowCharacters
  remoteBufferedCharacters remoteUnreadBytes ringRequestBytes ringRequestsAtOnce ringReaderMs
  ringUnreadBytes ringReloads libraryHandles qdeviceMessageBytes qdeviceUnsentBytes qdevicePolls
  qdeviceToolConnections qnetdHandshakes qnetdHandshakeMs`.split(/\s+/),
);

function limitTables(): string {
  return byTopic("internal/foundations/base/limits.ts")
    .map(([topic, entries]) => {
      const rows = entries
        .filter(([key]) => !INNER_LIMITS.has(key))
        .map(([key, text]) => [code(key), amount(Limits[key as keyof typeof Limits]), text]);
      return `### ${topic}\n\n${table(["limit", "value", "meaning"], rows)}`;
    })
    .join("\n");
}

function amount(limit: number | object): string {
  if (typeof limit === "object")
    return Object.entries(limit)
      .map(([name, each]) => `${name} ${amount(each)}`)
      .join(", ");
  if (limit % 2 ** 30 === 0) return `${limit / 2 ** 30} Gi`;
  if (limit % 2 ** 20 === 0) return `${limit / 2 ** 20} Mi`;
  return limit % 1024 === 0 && limit >= 10_000 ? `${limit / 1024} Ki` : limit.toLocaleString("en");
}

/** The text of each generated part, by its name. */
export function generatedParts(): Record<string, string> {
  const options = CLUSTER_OPTIONS.map(({ name }) => findClusterOption(name)!);
  const endpoints = [...Map.groupBy(nodeEndpoints(), ({ endpoint }) => endpoint)];
  return {
    options: table(
      ["option", "values", "default", "meaning"],
      options
        .filter(({ noEffect }) => noEffect === undefined)
        .map((option) => [
          code(option.name),
          option.values?.join(", ") ?? option.type,
          option.generated ? "set by the cluster" : (option.default ?? "none"),
          option.short,
        ]),
    ),
    "options-without-effect": table(
      ["option", "why"],
      options.flatMap(({ name, noEffect }) => (noEffect ? [[code(name), noEffect]] : [])),
    ),
    meta: table(
      ["meta attribute", "default", "meaning"],
      OWN_META.map((meta: KnownOption) => [code(meta.name), meta.default ?? "none", meta.short]),
    ),
    ...COMMAND_PARTS,
    findings: findingLists(),
    lab: programTable(),
    limits: limitTables(),
    pcsd: byRight("routes", rightsOf(pcsdRoutes)),
    run_pcs: byRight("commands", Object.entries(runPcsCommands)),
    site: byRight("routes", rightsOf(siteRoutes)),
    "site-commands": byRight("commands", commandRights),
    ring: byRight("requests", rightsOf(Object.entries(RING_REQUESTS))),
    ...Object.fromEntries(
      endpoints.map(([endpoint, all]) => [
        endpoint,
        byRight("messages", rightsOf(all.map((each) => [each.name, each]))),
      ]),
    ),
  };
}

/** Each page that has generated parts, with those parts made anew. */
export function generatedPages(): [path: string, text: string][] {
  const parts = generatedParts();
  const marked = /(<!-- generated: (\S+) -->\n).*?(<!-- end -->)/gs;
  const renew = (_whole: string, begin: string, name: string, end: string): string => {
    if (parts[name] === undefined) throw new Error(`nothing generates '${name}'`);
    return `${begin}\n${parts[name]}\n${end}`;
  };
  return readdirSync(MANUAL)
    .filter((name) => name.endsWith(".md"))
    .map((name) => join(MANUAL, name))
    .concat(join(root, "test/lab/README.md"))
    .map((path) => [path, readFileSync(path, "utf8")] as const)
    .filter(([, text]) => text.includes("<!-- generated: "))
    .map(([path, text]): [string, string] => [path, text.replace(marked, renew)])
    .concat([withGalera("openstack.yaml")]);
}

/** An example whose database is that of galera.yaml. The packages ship each example as a complete file. */
function withGalera(name: string): [path: string, text: string] {
  const resource = /^ {2}galera-clone:\n.*?\n\n/ms;
  const [source, path] = ["galera.yaml", name].map((each) => join(MANUAL, "examples", each));
  const [part] = resource.exec(readFileSync(source!, "utf8"))!;
  return [path!, readFileSync(path!, "utf8").replace(resource, () => part)];
}

if (import.meta.main) for (const [path, text] of generatedPages()) writeFileSync(path, text);
