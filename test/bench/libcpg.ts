/**
 * Debian's libcpg against stock Corosync and against our library server: three nodes each, with the
 * same encryption and the same client, and all three sending. Prints ratios. Needs root.
 *
 *   MUSTER_DEBIAN_ROOT=/a/root/with/corosync bun test/bench/libcpg.ts [SECONDS [CPGLOAD]]
 *
 * CPGLOAD is a program that takes `send SECONDS SIZE` or `recv SECONDS`, and prints `delivered COUNT
 * BYTES SECONDS`. With it, the rate of a single sender is measured too.
 */
import { copyFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { Nodes, requireCorosync, type Stack, until } from "../lab/ring/libraries/nodes.ts";

const [seconds = "3", cpgload] = process.argv.slice(2);
const SIZES = [100, 1024, 8192];

/** By what was measured. Rates are messages delivered a second, and latencies microseconds. */
type Figures = Map<string, number>;

async function allSend(
  nodes: Nodes,
  size: number,
  mode: string,
): Promise<Record<string, number>[]> {
  const line = `/mnt/cpg-client ${size} ${seconds} ${mode}`;
  const texts = await Promise.all(nodes.ids.map((id) => nodes.run(id, line)));
  return texts.map((text) => JSON.parse(text));
}

async function oneSends(nodes: Nodes, size: number): Promise<number> {
  const receivers = [2, 3].map((id) => nodes.run(id, `/mnt/cpgload recv ${Number(seconds) + 2}`));
  await until("both receivers have joined", async () =>
    /^(.*\n){4}/.test(await nodes.run(1, "corosync-cpgtool")),
  );
  await nodes.run(1, `/mnt/cpgload send ${seconds} ${size}`);
  const rates = (await Promise.all(receivers)).map((text) => {
    const [, count, , time] = text.split(" ");
    return Number(count) / Number(time);
  });
  return Math.min(...rates);
}

async function measure(stack: Stack): Promise<Figures> {
  const nodes = new Nodes(3, "token: 10000");
  const figures: Figures = new Map();
  try {
    await nodes.create();
    nodes.compile(join(import.meta.dir, "cpg-client.c"));
    if (cpgload !== undefined) copyFileSync(cpgload, join(nodes.folder, "cpgload"));
    for (const id of nodes.ids) nodes.start(id, stack);
    await nodes.formed();
    await until("the paths are measured", async () =>
      /(mtu: \d{4}.*){2}/s.test(await nodes.run(1, "corosync-cfgtool -n")),
    );
    for (const size of SIZES) {
      const flooded = await allSend(nodes, size, "flood");
      const paced = await allSend(nodes, size, "paced");
      const rate = Math.min(...flooded.map((one) => one["count"]! / one["seconds"]!));
      figures.set(`${size} B, rate with three senders`, rate);
      if (cpgload !== undefined)
        figures.set(`${size} B, rate with one sender`, await oneSends(nodes, size));
      for (const [key, name] of [
        ["p50", "median"],
        ["p999", "99.9 %"],
      ] as const)
        figures.set(`${size} B, ${name} latency`, Math.max(...paced.map((one) => one[key]!)));
    }
    return figures;
  } finally {
    await nodes.close();
  }
}

requireCorosync();
const theirs = await measure("corosync");
const ours = await measure("muster");
console.log(
  `Messages a second, and µs at 500 messages a second from each node; load ${loadavg()[0]}`,
);
const row = (name: string, ...cells: string[]): void =>
  console.log(name.padEnd(34) + cells.map((cell) => cell.padStart(10)).join(""));
row("", "corosync", "muster", "ratio");
for (const [name, figure] of theirs) {
  const own = ours.get(name)!;
  row(name, figure.toFixed(0), own.toFixed(0), (own / figure).toFixed(2));
}
