/**
 * Changes of a running ring of real Corosync and muster: `bun test/lab/ring/ring-live.ts [TIMES [KIND…]]`.
 * After each: nobody was lost, all have the same votes, links and token, and all are heard.
 */
import { randomBytes } from "node:crypto";
import { resolve } from "node:path";
import { COMPRESSION_MODELS } from "../../../internal/host/ring-daemon/transport/knet-compression.ts";
import { choose, ensure } from "../harness/checks.ts";
import { keepLogs, lab, must, on, until, unusable } from "../harness/machines.ts";
import { MixedRing } from "./ring-live/mixed-ring.ts";

const ring = new MixedRing();

async function reloadWith(
  changed: Partial<Pick<MixedRing, "links" | "nodes" | "key">>,
): Promise<void> {
  Object.assign(ring, changed);
  ring.reload();
  await ring.verify();
}

const KINDS: Record<string, (round: number) => Promise<void>> = {
  token: () => reloadWith({}),
  key: () => reloadWith({ key: randomBytes(256) }),
  "link-removed-and-added": async (round) => {
    const { links } = ring;
    await reloadWith({ links: [links[(round + 1) % 2]!] });
    await reloadWith({ links });
  },
  "link-exchanged": () => reloadWith({ links: [0, 3 - ring.links[1]!] }),
  "node-added-and-removed": async () => {
    if (!ring.real.delete(4)) ring.real.add(4);
    ring.nodes = [1, 2, 3, 4];
    ring.reload();
    ring.start(4);
    await ring.verify();
    must("node4", "systemctl stop ring");
    await until(
      "node4 has left",
      () => /Nodes: +3/.test(ring.run(1, "corosync-quorumtool -s")),
      120,
    );
    await reloadWith({ nodes: [1, 2, 3] });
  },
  "broken-file": async (round) => {
    ring.reload(1 + (round % 3));
    await reloadWith({});
  },
  compression: async (round) => {
    const model = COMPRESSION_MODELS[round % COMPRESSION_MODELS.length]!;
    Object.assign(ring.totem, { knet_compression_model: model, knet_compression_level: 1 });
    await reloadWith({});
    const stats = ring.run(2, "corosync-cmapctl -m stats");
    ensure(
      /rx_compressed_packets \S+ = [1-9].*dropped.compressed \S+ = 0/s.test(stats),
      `${model} is not read`,
    );
  },
};

const [times = "30", ...wanted] = process.argv.slice(2);
const chosen = choose(
  Object.entries(KINDS).map(([name, change]) => ({ name, change })),
  wanted,
);
if (unusable() !== null) {
  console.log(`SKIPPED: ${unusable()}`);
  process.exit(0);
}
process.on("exit", () => lab("down"));
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
try {
  // The lab would install it in the place of the real Corosync.
  delete process.env["LAB_DEB"];
  const up = lab("up", "reference", "4");
  ensure(up.ok, up.out);
  const muster = process.env["MUSTER_BIN"] ?? resolve(import.meta.dir, "../../../dist/muster");
  for (const id of [1, 2, 3, 4])
    on(`node${id}`, "systemctl stop --no-block pcsd pcsd-ruby; systemctl stop corosync");
  for (const id of [2, 3, 4]) lab("put", `node${id}`, muster, "/usr/local/bin/muster");
  await ring.form();
  for (const { name, change } of chosen) {
    for (let round = 0; round < Number(times); round += 1) await change(round);
    console.log(`ok      ${name}: ${times} times`);
  }
  process.exit(0);
} catch (error) {
  console.log(`FAILED  ${(error as Error).message}\n        logs: ${keepLogs("ring-live")}`);
  process.exit(1);
}
