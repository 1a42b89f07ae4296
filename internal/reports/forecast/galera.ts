/** What ocf:heartbeat:galera publishes. An instance runs MariaDB only while it is promoted. */
import { shell } from "../../foundations/base/mod.ts";
import type { Signs } from "./replication.ts";

/** How an instance without any commit reports that, besides -1. */
const NO_COMMIT = "18446744073709551615";

/**
 * The node that has reported the newest data, and the commands that start the database there. They put the `missing`
 * nodes in standby first, because one that returned would rejoin at once, and keep commits that the others never had.
 */
export function forcedBootstrap(
  id: string,
  nodes: readonly { name: string; attributes: Record<string, string> }[],
  missing: string[],
): { node: string; order: string } | undefined {
  const reported = nodes.flatMap(({ name, attributes }) => {
    const commit = attributes[`${id}-last-committed`];
    return commit === undefined ? [] : { name, commit: commit === NO_COMMIT ? -1 : Number(commit) };
  });
  const node = reported.sort((a, b) => b.commit - a.commit)[0]?.name;
  if (node === undefined) return undefined;
  const commands = [
    ...(missing.length === 0 ? [] : [shell`pcs node standby ${missing}`]),
    shell`crm_attribute -N ${node} -l reboot -n ${`${id}-bootstrap`} -v true`,
    shell`crm_attribute -N ${node} -p ${id} -v 100`,
  ];
  return { node, order: commands.join(" && ") };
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
  return nodes.filter((node) => attributeOn(node, `${id}-last-committed`) === undefined);
}
