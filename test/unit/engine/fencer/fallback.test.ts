/** What is tried after a device has failed. */

import { expect, test } from "bun:test";
import { Cluster, cib, device, HOSTS, ok } from "./stage.ts";

const HUNG = { ...ok, outcome: "timeout", runMs: 60_000 } as const;

function begun(): Cluster {
  const levels = ["board", "pdu"].map(
    (id, at) => `<fencing-level id="l${at}" target="n3" index="${at + 1}" devices="${id}"/>`,
  );
  const topology = `<fencing-topology>${levels.join("")}</fencing-topology>`;
  const document = cib(device("board", HOSTS) + device("pdu", HOSTS), topology);
  const cluster = new Cluster(document, ["n1", "n2"]);
  cluster.fence("n1");
  return cluster;
}

function failAll(cluster: Cluster): string[] {
  const tried: string[] = [];
  while (cluster.runs.length > 0) {
    const run = cluster.answer(HUNG);
    tried.push(`${run.device} ${run.node}`);
  }
  return tried;
}

test("the next level goes before another node's try of a level that has failed", () => {
  const cluster = begun();
  expect(failAll(cluster)).toEqual(["board n1", "pdu n1", "board n2", "pdu n2"]);
  expect(cluster.replies).toMatchObject([{ exitStatus: 1 }]);
});

test("nothing more is tried on a node that was confirmed to be off", () => {
  const cluster = begun();
  cluster.send("n2", { type: "confirm", requestId: "word", target: "n3", client: "admin" });
  cluster.deliver();
  expect(failAll(cluster)).toEqual(["board n1"]);
});
