import { now } from "../../internal/command-support/cluster/mod.ts";
import {
  addToResult,
  errOut,
  form,
  type Given,
  JSON_OPTION,
  out,
  ownCommand,
  printJson,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { unpackStatus } from "../../internal/engine/scheduler/mod.ts";
import { Limits, printable } from "../../internal/foundations/base/mod.ts";
import { serviceNamed } from "../../internal/foundations/cib/mod.ts";
import { liveSource } from "../../internal/operations/check/mod.ts";
import {
  askOutput,
  isAdministrator,
  lineText,
} from "../../internal/operations/service-output/mod.ts";
import { primitivesNamed } from "../../internal/reports/forecast/mod.ts";
import type { ServiceOutput } from "../../internal/reports/status/mod.ts";

const OPTIONS = {
  follow: {
    type: "boolean",
    alias: "f",
    description: "keep showing new lines, until Ctrl-C; with --json, each is a line of JSON",
  },
  lines: {
    type: "string",
    alias: "n",
    valueHint: "N",
    default: "50",
    description: `how many of the last lines to show (50; at most ${Limits.outputLines})`,
  },
  node: { type: "string", valueHint: "NODE", description: "only those of this node" },
  ...JSON_OPTION,
} as const;
const POLL_MS = 2_000;

type Line = ServiceOutput["lines"][number] & { node: string };

/** Reads one node again and again, and gives each line and each problem once. */
class NodeReader {
  problems: string[] = [];
  readonly #node: string;
  readonly #ask: () => Promise<ServiceOutput>;
  #seen = new Set<string>();

  constructor(node: string, ask: () => Promise<ServiceOutput>) {
    this.#node = node;
    this.#ask = ask;
  }

  async next(): Promise<Line[]> {
    const node = this.#node;
    const { lines, problems } = await this.#ask();
    for (const problem of problems.filter((each) => !this.problems.includes(each)))
      errOut(`muster logs: lines of ${node} cannot be read: ${printable(problem)}\n`);
    this.problems = problems;
    const keys = lines.map(({ resource, id, text }) => `${resource} ${id} ${text}`);
    const fresh = lines.filter((_, at) => !this.#seen.has(keys[at]!));
    if (this.#seen.size > 0 && fresh.length >= Limits.outputLines)
      errOut(`muster logs: some lines of ${node} were skipped, because they come too fast\n`);
    // An incomplete answer must not make old lines look new afterwards.
    const kept = problems.length > 0 ? [...this.#seen].slice(-2 * Limits.outputLines) : [];
    this.#seen = new Set([...kept, ...keys]);
    return fresh.map((line) => ({ ...line, node }));
  }
}

async function showNew(
  readers: NodeReader[],
  most: number,
  { json, follow }: Given<typeof OPTIONS>,
): Promise<number> {
  const lines = (await Promise.all(readers.map((reader) => reader.next())))
    .flat()
    .sort((a, b) => a.atMs - b.atMs)
    .slice(-most)
    .map(({ atMs, node, resource, text }) => ({ atMs, node, resource, text }));
  if (json && follow) for (const line of lines) printJson(line);
  else if (json) addToResult({ lines });
  else
    for (const { atMs, node, resource, text } of lines)
      out(`${lineText(atMs, `${node} ${resource}: ${text}`)}\n`);
  return lines.length;
}

/** The nodes to ask, this node's name, and the top-level resources of the service. */
async function nodesFor(
  resource: string,
  only: string | undefined,
): Promise<{ nodes: string[]; self: string; parts: string[] }> {
  if (!isAdministrator())
    throw new UsageError("a service's output can hold secrets; run this as root");
  const source = await liveSource();
  if (!source.ok) throw new UsageError(source.error);
  const working = unpackStatus(source.value.cib, now());
  const service = serviceNamed(source.value.cib, resource);
  const parts = service ? [service.main, ...service.attached.map(({ id }) => id)] : [resource];
  if (primitivesNamed(working, parts[0]!).length === 0)
    throw new UsageError(`there is no resource '${resource}'; 'muster status' lists them`);
  const nodes = working.nodes.filter(({ isBundle }) => !isBundle).map(({ name }) => name);
  if (only !== undefined && !nodes.includes(only))
    throw new UsageError(`there is no node '${only}'; choose one of ${nodes.join(", ")}`);
  return { nodes: only === undefined ? nodes : [only], self: source.value.self, parts };
}

export const main = ownCommand({
  forms: {
    "": form({
      args: "SERVICE",
      about: `Shows what the parts of a service have printed on all nodes, in time order: the journal of a
unit, the output of a program under ocf:muster:process, and the errors of an agent. It needs root.`,
      options: OPTIONS,
      result: (z) => {
        const line = { atMs: z.number(), node: z.string(), resource: z.string(), text: z.string() };
        return z.object({ lines: z.array(z.object(line)) });
      },
      run: showLogs,
    }),
  },
  examples: { "muster logs web --follow": "watch a service, wherever it runs" },
  exitCodes: { 0: "shown", 1: "a node's lines cannot be read, an error, or a wrong command line" },
  usageCode: 1,
});

async function showLogs(given: Given<typeof OPTIONS>): Promise<number> {
  const { follow, lines, node: only } = given;
  const [resource, most] = [given._[0]!, Number(lines)];
  if (!Number.isInteger(most) || most < 1 || most > Limits.outputLines)
    throw new UsageError(`--lines needs a number from 1 to ${Limits.outputLines}, not '${lines}'`);
  const { nodes, self, parts } = await nodesFor(resource, only);
  const count = follow ? Limits.outputLines : most;
  const ask = async (node: string): Promise<ServiceOutput> => {
    const all = await Promise.all(
      parts.map((part) => askOutput({ resource: part, node, count, fromMs: 0 }, self)),
    );
    return {
      lines: all.flatMap(({ lines }) => lines),
      problems: [...new Set(all.flatMap(({ problems }) => problems))],
    };
  };
  const readers = nodes.map((node) => new NodeReader(node, () => ask(node)));
  if ((await showNew(readers, most, given)) === 0)
    errOut(`muster logs: no lines of ${resource} were found\n`);
  if (!follow) return readers.some(({ problems }) => problems.length > 0) ? 1 : 0;
  for (;;) {
    await Bun.sleep(POLL_MS);
    await showNew(readers, Infinity, given);
  }
}
