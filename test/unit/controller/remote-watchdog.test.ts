/** sbd on a remote node feeds its watchdog for as long as it reaches the cluster. */
import { expect, test } from "bun:test";
import { place } from "../../../internal/simulator/remote/configuration.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";
import { cibOf, service, settle } from "./stage.ts";

const LIMIT_MS = 60_000;
const WAIT_MS = 10_000;

/** node2 drives far1, whose daemon passes for Pacemaker's with sbd. */
function site(): Site {
  const far = service("far1", ['name="monitor" interval="30s"']).replace("Dummy", "remote");
  const properties = { "stonith-watchdog-timeout": `${WAIT_MS}ms` };
  const constraints = place("app", "far1") + place("far1", "node2");
  const cib = cibOf({ resources: service("app") + far, constraints, properties });
  const cluster = new Site(1, cib, WAIT_MS / 2);
  const carry = cluster.onRemote!;
  cluster.onRemote = (member, effect) => {
    if (effect.type !== "remote-send" || !effect.payload.includes("lrmd_check"))
      carry(member, effect);
  };
  settle(cluster);
  return cluster;
}

test(
  "it has been alone for the whole wait, although its driver's engine was started again",
  () => {
    const cluster = site();
    let spokenMs = 0;
    let aloneMs = 0;
    const carry = cluster.onRemote!;
    cluster.onRemote = (member, effect) => {
      spokenMs = cluster.queue.nowMs;
      carry(member, effect);
    };
    cluster.machine("node3").request("fence", { node: "far1", action: "reboot" }, ({ ok }) => {
      if (ok) aloneMs = cluster.queue.nowMs - spokenMs;
    });
    cluster.run(2_000);
    cluster.machine("node2").killEngine();
    cluster.run(200);
    cluster.machine("node2").startEngine();
    cluster.run(15_000);
    expect(aloneMs).toBeGreaterThan(WAIT_MS - 100);
  },
  LIMIT_MS,
);
