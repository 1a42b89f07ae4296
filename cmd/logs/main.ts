import { Limits, printable } from "../../internal/base/mod.ts";
import { liveSource } from "../../internal/command-support/check/mod.ts";
import { now } from "../../internal/command-support/cluster/mod.ts";
import {
  asksForHelp,
  errOut,
  out,
  parseWords,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import {
  askOutput,
  isAdministrator,
  lineText,
} from "../../internal/command-support/service-output/mod.ts";
import { primitivesNamed } from "../../internal/forecast/mod.ts";
import { unpackStatus } from "../../internal/scheduler/mod.ts";
import type { ServiceOutput } from "../../internal/status/mod.ts";

const USAGE = `Usage: muster logs NAME [--follow] [--lines N] [--node NODE]

Shows what a resource, group or clone has printed on all nodes, in time order: the journal of a
unit, the output of a program under ocf:muster:process, and the errors of an agent. It needs root.

  -f, --follow     keeps showing new lines, until Ctrl-C
  -n, --lines N    how many of the last lines to show (50; at most ${Limits.outputLines})
  --node NODE      only those of this node

Exit code: 0, or 1 after an error or if a node's lines cannot be read.
`;

const OPTIONS = {
  follow: { type: "boolean", alias: "f" },
  lines: { type: "string", alias: "n" },
  node: { type: "string" },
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
    if (this.#seen.size > 0 && fresh.length === Limits.outputLines)
      errOut(`muster logs: some lines of ${node} were skipped, because they come too fast\n`);
    // An incomplete answer must not make old lines look new afterwards.
    const kept = problems.length > 0 ? [...this.#seen].slice(-2 * Limits.outputLines) : [];
    this.#seen = new Set([...kept, ...keys]);
    return fresh.map((line) => ({ ...line, node }));
  }
}

async function showNew(readers: NodeReader[], most: number): Promise<number> {
  const lines = (await Promise.all(readers.map((reader) => reader.next()))).flat();
  for (const { atMs, node, resource, text } of lines.sort((a, b) => a.atMs - b.atMs).slice(-most))
    out(`${lineText(atMs, `${node} ${resource}: ${text}`)}\n`);
  return lines.length;
}

/** The nodes to ask, and this node's name. */
async function nodesFor(
  resource: string,
  only: string | undefined,
): Promise<{ nodes: string[]; self: string }> {
  if (!isAdministrator())
    throw new UsageError("a service's output can hold secrets; run this as root");
  const source = await liveSource();
  if (!source.ok) throw new UsageError(source.error);
  const working = unpackStatus(source.value.cib, now());
  if (primitivesNamed(working, resource).length === 0)
    throw new UsageError(`there is no resource '${resource}'; 'muster status' lists them`);
  const nodes = working.nodes.filter(({ isBundle }) => !isBundle).map(({ name }) => name);
  if (only !== undefined && !nodes.includes(only))
    throw new UsageError(`there is no node '${only}'; choose one of ${nodes.join(", ")}`);
  return { nodes: only === undefined ? nodes : [only], self: source.value.self };
}

export async function main(argv: string[]): Promise<number> {
  if (asksForHelp(argv)) {
    out(USAGE);
    return 0;
  }
  const { follow, lines = "50", node: only, _: words } = parseWords(argv, OPTIONS);
  const [resource, most] = [words[0], Number(lines)];
  if (resource === undefined || words.length > 1)
    throw new UsageError("name one resource, group or clone; see --help");
  if (!Number.isInteger(most) || most < 1 || most > Limits.outputLines)
    throw new UsageError(`--lines needs a number from 1 to ${Limits.outputLines}, not '${lines}'`);
  const { nodes, self } = await nodesFor(resource, only);
  const count = follow ? Limits.outputLines : most;
  const readers = nodes.map(
    (node) => new NodeReader(node, () => askOutput({ resource, node, count, fromMs: 0 }, self)),
  );
  if ((await showNew(readers, most)) === 0)
    errOut(`muster logs: no lines of ${resource} were found\n`);
  if (!follow) return readers.some(({ problems }) => problems.length > 0) ? 1 : 0;
  for (;;) {
    await Bun.sleep(POLL_MS);
    await showNew(readers, Infinity);
  }
}
