/** A guest's machine runs on after its removal, and so does whatever the cluster could not stop there. */
import { expect, test } from "bun:test";
import { pcsOnSite } from "../../../harness/pcs-on-site.ts";
import { cibOf, pairs, service, settle } from "../../../simulator/tests/clusters.ts";
import { place } from "../../../simulator/world/remote/configuration.ts";
import { Site } from "../../../simulator/world/remote/site.ts";

type Step = (cluster: Site) => unknown;

const modify =
  (scope: string, input: string): Step =>
  (cluster) =>
    cluster.cib("node2", { operation: "modify", scope, input, allowCreate: true });
const meta = (id: string, values: Record<string, string>): Step =>
  modify(
    "resources",
    `<primitive id="${id}">${pairs("meta_attributes", `${id}-x`, values)}</primitive>`,
  );

const MAINTENANCE = pairs("instance_attributes", "m", { maintenance: "true" });
const STEPS: Record<string, Step> = {
  "host in maintenance": modify("nodes", `<node id="1" uname="node1">${MAINTENANCE}</node>`),
  "cluster in maintenance": modify(
    "crm_config",
    pairs("cluster_property_set", "m", { "maintenance-mode": "true" }),
  ),
  "service unmanaged": meta("app", { "is-managed": "false" }),
  "service stopped": meta("app", { "target-role": "Stopped" }),
  "machine unmanaged": meta("vm", { "is-managed": "false" }),
  "daemon dead": (cluster) => cluster.guests[0]!.machine.killDaemon(),
};

test.each([
  ["host in maintenance", true],
  ["cluster in maintenance", true],
  ["service unmanaged", true],
  ["machine unmanaged, daemon dead", true],
  ["machine unmanaged", true],
  ["host in maintenance, daemon dead", true],
  ["daemon dead", false],
  ["service stopped, host in maintenance", false],
])(
  "%s: remove-guest needs force: %p",
  async (steps, refused) => {
    const machine = service("vm", [], pairs("meta_attributes", "g", { "remote-node": "guest" }));
    const constraints = place("app", "guest") + place("vm", "node1");
    const cluster = new Site(1, cibOf({ resources: machine + service("app"), constraints }));
    settle(cluster);
    for (const step of steps.split(", ")) {
      STEPS[step]!(cluster);
      cluster.run(5_000);
    }
    const remove = (more: string) => pcsOnSite(cluster, `cluster node remove-guest guest${more}`);
    const { code, stderr, changes } = await remove("");
    expect([code, changes.length === 0]).toEqual([Number(refused), refused]);
    expect(stderr.includes("cannot stop 'app' on 'guest'")).toBe(refused);
    if (refused) expect((await remove(" --force")).code).toBe(0);
  },
  60_000,
);
