/**
 * The engine's socket, this build beside another: `bun test/bench/local-socket.ts OTHER_MUSTER [--latency]`.
 * Prints the median latency of each request with the ratio, then the longest wait of a client of this
 * build while another hammers with each kind of request; ends with 1 if that is over a second.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Cluster } from "../harness/cluster.ts";
import { musterBinary } from "../harness/sandbox-fixture.ts";

const ROUNDS = 500;
/** Requests in a row, and the pause in which their engines finish what follows from them. */
const TURN = { requests: 20, pauseMs: 50 };
const HAMMER = { connections: 200, ms: 4_000, resources: 400 };

type Request = (count: number) => [command: string, body: object];

const modify = (scope: string, input: string) => ({
  operation: "modify",
  scope,
  input,
  allowCreate: true,
});
const USUAL: Record<string, Request> = {
  info: () => ["info", {}],
  query: () => ["cib", { operation: "query" }],
  xpath: () => ["cib", { operation: "query", xpath: "//node[@uname='node1']" }],
  attribute: (count) => ["attributeUpdate", { kind: "update", name: "a", value: `${count}` }],
  change: (count) => [
    "cib",
    modify(
      "rsc_defaults",
      `<meta_attributes id="m"><nvpair id="n" name="n" value="${count}"/></meta_attributes>`,
    ),
  ],
};
const HAMMERS: Record<string, Request> = {
  ...USUAL,
  search: () => ["cib", { operation: "delete", xpath: "//*[count(following::*/following::*)<0]" }],
  malformed: () => ["fence", { action: null }],
};

/** Milliseconds until the answer, which must be a good one if `checked`. */
async function ask(
  unix: string,
  [command, body]: ReturnType<Request>,
  checked = true,
): Promise<number> {
  const begun = performance.now();
  const response = await fetch(`http://engine/v1/${command}`, {
    unix,
    method: "POST",
    body: JSON.stringify(body),
  });
  const text = await response.text();
  if (checked && !text.startsWith('{"ok":true')) throw new Error(`${command}: ${text}`);
  return performance.now() - begun;
}

async function withEngine(muster: string, net: string, use: (unix: string) => Promise<void>) {
  const folder = mkdtempSync(join(tmpdir(), "muster-bench-"));
  const cluster = new Cluster(muster, join(folder, "sandbox"), net);
  try {
    cluster.sandbox("up", "--nodes", "2", "--net", net);
    // Who is DC is chance, and the DC has more to do.
    const asked = cluster.exec("node1", "crmadmin", "-D").output.includes("node2")
      ? "node1"
      : "node2";
    await use(join(cluster.root(asked), "run/muster/engine.sock"));
  } finally {
    cluster.sandbox("down");
    rmSync(folder, { recursive: true, force: true });
  }
}

async function turn(unix: string, request: Request, times: number[]): Promise<void> {
  for (let count = 0; count < TURN.requests; count++)
    times.push(await ask(unix, request(times.length)));
  await Bun.sleep(TURN.pauseMs);
}

/** In turns, so that both meet the same load of the machine. */
async function latency(ours: string, other: string): Promise<void> {
  for (const [name, request] of Object.entries(USUAL)) {
    const times: [number[], number[]] = [[], []];
    while (times[0].length < ROUNDS) {
      await turn(ours, request, times[0]);
      await turn(other, request, times[1]);
    }
    const [a, b] = times.map((all) => all.sort((x, y) => x - y)[ROUNDS / 2]!) as [number, number];
    console.log(
      `${name.padEnd(10)} ${a.toFixed(3)} ms, other ${b.toFixed(3)} ms, ratio ${(a / b).toFixed(2)}`,
    );
  }
}

async function fairness(unix: string): Promise<void> {
  // Templates make the CIB large without a probe being run.
  const template = (_: unknown, n: number) =>
    `<template id="t${n}" class="ocf" provider="pacemaker" type="Dummy" description="${"x".repeat(1000)}"><operations><op id="o${n}" name="monitor" interval="9"/></operations></template>`;
  const all = Array.from({ length: HAMMER.resources }, template).join("");
  await ask(unix, ["cib", modify("resources", `<resources>${all}</resources>`)]);
  for (const kind of Object.keys(HAMMERS)) {
    const child = Bun.spawn([process.execPath, import.meta.path, "--hammer", unix, kind]);
    let longest = 0;
    for (let count = 0; child.exitCode === null; count--) {
      for (const request of Object.values(USUAL))
        longest = Math.max(longest, await ask(unix, request(count)));
      await Bun.sleep(100);
    }
    console.log(`hammered with ${kind.padEnd(10)} longest wait ${longest.toFixed(0)} ms`);
    if (longest > 1000 || child.exitCode !== 0) process.exitCode = 1;
  }
}

function hammer(unix: string, request: Request): void {
  let count = 0;
  const again = (): unknown => ask(unix, request(count++), false).then(() => void again());
  for (let i = 0; i < HAMMER.connections; i++) again();
  setTimeout(() => process.exit(0), HAMMER.ms);
}

const [first, socket, kind] = process.argv.slice(2);
if (first === "--hammer") hammer(socket!, HAMMERS[kind!]!);
else {
  await withEngine(musterBinary, "141", async (ours) => {
    if (first !== undefined) await withEngine(first, "142", (other) => latency(ours, other));
    if (socket !== "--latency") await fairness(ours);
  });
}
