import { expect, test } from "bun:test";
import { deviceAnswer } from "../../../../internal/engine/node/tools/fencing.ts";
import { Cluster, cib, device, HOSTS, ok } from "./stage.ts";

test.each(["ENOENT", "ENOSECRETS"])("a device whose agent meets %s fails its check", (errno) => {
  const cluster = new Cluster(cib(device("a", HOSTS)), ["n1"]);
  const check = { run: "r", device: "a", agent: "", parameters: {}, timeoutMs: 1_000 };
  cluster.send("n1", { type: "device", operation: "monitor", ...check });
  cluster.answer({ ...ok, outcome: "failed", errno, error: "why" });
  expect(deviceAnswer(cluster.done[0]!)).toMatchObject({ value: { code: 1, exitReason: "why" } });
});
