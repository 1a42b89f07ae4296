/**
 * A running cluster of the released version with remote nodes is upgraded: one remote node, the members,
 * the other remote node. So each version drives the other.
 * Usage: LAB_DEB=RELEASED.deb NEW_DEB=PACKAGE.deb bun test/lab/remotes/remote-upgrade.ts local
 */
import { type Check, ensure, runChecks } from "../harness/checks.ts";
import { lab, must, until } from "../harness/machines.ts";
import { allOnline } from "../harness/services.ts";
import { addRemotes, atHome, REMOTES, servicesOf, verdict } from "./parts/cluster.ts";

const deb = process.env["NEW_DEB"];
ensure(deb !== undefined, "NEW_DEB must name the package to upgrade to");

function upgrade(node: string): Check {
  const remote = REMOTES.includes(node);
  const restart = remote
    ? "systemctl restart pacemaker_remote"
    : "pcs cluster stop && pcs cluster start";
  return {
    name: node,
    async run(cluster) {
      const sinceMs = Date.now();
      lab("put", node, deb!, "/root/muster.deb");
      must(node, `dpkg -i /root/muster.deb && ${restart}`);
      await until("all are online", () => allOnline("node1", 3), 120);
      await atHome();
      for (const each of REMOTES) must(each, `test $(crm_node -n) = ${each}`);
      return verdict(cluster, sinceMs, [], remote ? servicesOf(node).length : 0);
    },
  };
}

await runChecks(
  { nodes: 3, prepare: (cluster) => addRemotes(cluster, ["local", "local"]) },
  ["node4", "node1", "node2", "node3", "node5"].map(upgrade),
);
