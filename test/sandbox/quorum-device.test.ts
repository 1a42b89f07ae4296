/** The real daemons over TLS, in the steps of the guide "Two nodes". */
import { expect, test } from "bun:test";
import { until, withCluster } from "../harness/sandbox-fixture.ts";

const LIMIT_MS = 60_000;

test("a pair with an arbitrator: it goes and comes, and then the first node hangs", async () => {
  await withCluster({ nodes: 2, net: 161, qdevice: true }, async (cluster) => {
    const on2 = (line: string) => cluster.exec("node2", ...line.split(" ")).output;
    const says = (line: string, text: string) =>
      until(text, LIMIT_MS, () => on2(line).includes(text));
    await says("pcs quorum status", "any one node or of the arbitrator, but not of both");
    const listed = cluster.exec("arbitrator", "pcs", "qdevice", "status", "net", "--full").output;
    expect(listed.match(/client certificate verified/g)).toHaveLength(2);
    expect(on2("pcs quorum device status")).toContain("State:\t\t\tConnected");

    cluster.sandbox("kill", "arbitrator");
    await says("pcs quorum status", "Warning: The arbitrator is unreachable from this node");
    cluster.sandbox("boot", "arbitrator");
    await says("pcs quorum status", "but not of both");

    on2("pcs stonith create fence fence_sandbox pcmk_host_list=node1,node2 pcmk_reboot_action=off");
    on2("pcs resource create web ocf:pacemaker:Dummy");
    on2("pcs constraint location web prefers node1");
    await says("crm_resource -r web --locate", "node1");
    cluster.sandbox("cut", "node1", "arbitrator");
    cluster.sandbox("pause", "node1");
    await says("crm_resource -r web --locate", "node2");
    expect(cluster.pid("node1", "ring")).toBeNull();
    await says("pcs quorum status", "neither the loss of a node nor that of the arbitrator");

    cluster.sandbox("kill", "arbitrator");
    await says("crm_mon -1", "WITHOUT quorum");
    for (const line of [
      "pcs node attribute node2 rack=7",
      "pcs node standby",
      "crm_node --force -R node1",
    ])
      expect(on2(line)).toContain("Warning: This node has no quorum");
  });
}, 300_000);
