/** What ocf:heartbeat:galera publishes. An instance runs MariaDB only while it is promoted. */
import type { Signs } from "./replication.ts";

/** The attribute by which an instance tells how new its data are. */
export function lastCommitAttribute(id: string): string {
  return `${id}-last-committed`;
}

/**
 * The nodes for which the agent waits before it founds the database anew: those of `wsrep_cluster_address` that have not
 * told their last commit. It waits for none if Galera has marked a node as the last one to stop, or if one is already chosen.
 */
export function awaitedMembers({ id, parameter, attributeOn }: Signs): string[] {
  const names = new Map(
    (parameter("cluster_host_map") ?? "").split(";").map((entry) => {
      const [node = "", member = ""] = entry.replaceAll(" ", "").split(":");
      return [member, node];
    }),
  );
  const members = (parameter("wsrep_cluster_address") ?? "").replace("gcomm://", "");
  const nodes = (members.match(/[^\s,]+/g) ?? []).map((member) => names.get(member) ?? member);
  const isChosen = (node: string): boolean =>
    attributeOn(node, `${id}-safe-to-bootstrap`) === "1" ||
    attributeOn(node, `${id}-bootstrap`) === "true";
  if (nodes.some(isChosen)) return [];
  return nodes.filter((node) => attributeOn(node, lastCommitAttribute(id)) === undefined);
}
