/**
 * A ring of two stock nodes (1, 3) and two of ours (2, 4) under random joins, leaves, kills and cuts.
 * Clients of libcpg that go from one ring to the next together must have heard the same in between.
 *
 *   MUSTER_DEBIAN_ROOT=/a/root/with/corosync bun test/lab/ring/libraries/order.ts [FAULTS [SEED [stock]]]
 *
 * Two kinds of missing messages are excused, and counted. To show that Corosync by itself loses both,
 * `stock` runs it on all four nodes, with many more large messages.
 *
 * Corosync has rarer faults. A stock node can lose a series of another stock node's messages after a merge, or
 * a departing node's last message. After an interrupted synchronization, it can report processes that have ended.
 * So a difference between two stock clients is only counted. One between a stock client and ours fails the run,
 * although the stock client's record can be the wrong one.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Subprocess } from "bun";
import { Nodes, requireCorosync, type Stack, until } from "./nodes.ts";
import { commonStretches, comparePiece, type Recording } from "./records.ts";

const [faults = 200, seed = 1] = process.argv.slice(2).map(Number);
const MOST_VISITORS = 8;
const isAllStock = process.argv[4] === "stock";
const STOCK = isAllStock ? [1, 2, 3, 4] : [1, 3];
/** A message in parts goes with one in so many process faults. */
const LARGE_ONE_IN = isAllStock ? 1 : 10;

interface Client {
  node: number;
  log: string;
  process: Subprocess;
  /** For a visitor: the client that stays on its node for as long as the ring there lives. */
  resident: Client | null;
}

requireCorosync();
const nodes = new Nodes(4, "token: 1500\ntoken_coefficient: 0", "system {\nsched_rr: no\n}");
const clients: Client[] = [];
const residents = new Map<number, Client>();
const stackOf = (id: number): Stack => (STOCK.includes(id) ? "corosync" : "muster");

let draws = 0;
function below(limit: number): number {
  draws += 1;
  return createHash("sha256").update(`${seed} ${draws}`).digest().readUInt32LE() % limit;
}
const pick = <T>(items: readonly T[]): T => items[below(items.length)]!;

function linesOf({ log }: Client): string[] {
  try {
    return readFileSync(join(nodes.folder, log), "utf8").split("\n").slice(0, -1);
  } catch {
    return [];
  }
}

function startClient(node: number, resident: Client | null): Client {
  const log = `client${clients.length}-node${node}`;
  const child = nodes.spawn(node, `/mnt/cpg-record order ${resident === null ? 150 : 50}`, log);
  clients.push({ node, log, process: child, resident });
  return clients.at(-1)!;
}

async function boot(id: number): Promise<void> {
  nodes.start(id, stackOf(id));
  await until(`node${id} answers`, async () =>
    (await nodes.run(id, "corosync-cpgtool")).startsWith("Group"),
  );
  const resident = startClient(id, null);
  residents.set(id, resident);
  await until(`the client of node${id} has joined`, () =>
    linesOf(resident).some((line) => line[0] === "I"),
  );
}

/** Each resident's last ring is that of its side. */
async function settled(sides: number[][]): Promise<void> {
  const ringOf = (id: number): string | undefined =>
    linesOf(residents.get(id)!)
      .findLast((line) => /^[IR]/.test(line))
      ?.split(" ")
      .slice(2)
      .join();
  await until(`the rings are ${sides.join(" and ")}`, () =>
    sides.every((side) => side.every((id) => ringOf(id) === side.join())),
  );
}

const counts = new Map<string, number>();
const count = (what: string, by = 1): void => void counts.set(what, (counts.get(what) ?? 0) + by);
const done = (): number => [...counts.values()].reduce((sum, n) => sum + n, 0);

async function processFault(): Promise<void> {
  const visitors = clients.filter(
    ({ resident, process }) => resident !== null && process.exitCode === null && !process.killed,
  );
  if (below(LARGE_ONE_IN) === 0) pick([...residents.values()]).process.kill("SIGUSR1");
  if (visitors.length <= below(MOST_VISITORS)) {
    const node = pick([...residents.keys()]);
    startClient(node, residents.get(node)!);
    count("joins");
  } else {
    const leaves = below(2) === 0;
    pick(visitors).process.kill(leaves ? "SIGTERM" : "SIGKILL");
    count(leaves ? "leaves" : "killed clients");
  }
  await Bun.sleep(below(600));
}

/** Processes come and go while the ring has not noticed the fault, too. */
async function cut(): Promise<void> {
  const away = [...new Set([pick(nodes.ids), pick(nodes.ids)])].sort();
  for (const id of away) nodes.plug(id, 1);
  count("cuts");
  await processFault();
  if (below(4) > 0) await settled([away, nodes.ids.filter((id) => !away.includes(id))]);
  else await Bun.sleep(below(3000));
  for (const id of away) nodes.plug(id, 0);
  await processFault();
  await settled([nodes.ids]);
}

async function killNode(): Promise<void> {
  const id = pick(nodes.ids);
  residents.delete(id);
  await nodes.stop(id, "SIGKILL");
  count("killed rings");
  await processFault();
  if (below(2) === 0) await settled([[...residents.keys()].sort()]);
  await boot(id);
  await settled([nodes.ids]);
}

const recordingOf = (client: Client): Recording => ({
  name: client.log,
  node: client.node,
  lines: linesOf(client),
  ringLog: readFileSync(join(nodes.folder, `ring${client.node}.log`), "utf8"),
});

function compareResidents(a: Recording, b: Recording): string[] {
  const stretches = commonStretches(a, b, STOCK);
  const pair = [stackOf(a.node), stackOf(b.node)].sort().join(" and ");
  for (const { events, begunEarlier } of stretches) {
    count(`${pair}: stretches compared`);
    count(`${pair}: events in them`, events);
    count(`${pair}: messages begun before a merge, and heard on one side only`, begunEarlier);
  }
  const differences = stretches
    .filter(({ agree }) => !agree)
    .map(({ rings }) => `${a.name} and ${b.name} differ between the rings ${rings}`);
  if (pair.includes("muster")) return differences;
  count(`${pair}: stretches that differ`, differences.length);
  return [];
}

function compareVisitor(visitor: Client): string[] {
  const { agree, joinedBetweenParts } = comparePiece(
    recordingOf(visitor),
    recordingOf(visitor.resident!),
  );
  count(
    `${stackOf(visitor.node)}: messages in parts missed by a client that joined between them`,
    joinedBetweenParts,
  );
  return agree ? [] : [`${visitor.log} differs from ${visitor.resident!.log}`];
}

let problems = ["the run did not reach its end"];
try {
  await nodes.create();
  nodes.compile(join(import.meta.dir, "cpg-record.c"));
  await Promise.all(nodes.ids.map(boot));
  await settled([nodes.ids]);
  while (done() < faults) {
    const kind = below(10);
    await (kind < 2 ? cut() : kind < 3 ? killNode() : processFault());
  }
  // The last stretch ends with one more ring.
  await killNode();
  const stayers = clients.filter(({ resident }) => resident === null).map(recordingOf);
  problems = [
    ...stayers.flatMap((a, index) =>
      stayers.slice(index + 1).flatMap((b) => compareResidents(a, b)),
    ),
    ...clients.filter(({ resident }) => resident !== null).flatMap(compareVisitor),
  ];
  for (const stack of ["corosync", "muster"]) {
    const heard = stayers
      .filter(({ node }) => stackOf(node) === stack)
      .flatMap(({ lines }) => lines);
    count(
      `messages in parts heard on ${stack}`,
      heard.filter((line) => / 2500000 /.test(line)).length,
    );
  }
  console.log([...counts].map(([what, n]) => `${n} ${what}`).join("\n"));
} finally {
  console.log(problems.length === 0 ? "All have heard the same" : problems.join("\n"));
  await nodes.close(problems.length > 0);
}
process.exit(problems.length === 0 ? 0 : 1);
