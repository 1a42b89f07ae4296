/** Removing a node takes a word to each of Pacemaker's daemons. */
import { DONE, stillMember } from "../../tools/asked.ts";
import { tag } from "../lrmd/xml.ts";
import { cib } from "./ask-cib.ts";
import { info, question } from "./ask-controller.ts";
import type { Asker } from "./conversation.ts";

export const removeNode: Asker<"removeNode"> = function* ({ node, nodeId }) {
  const cluster = yield* info({});
  if (!cluster.ok) return cluster;
  const peer = cluster.value.peers.find((each) => each.nodeId === nodeId || each.name === node);
  if (peer?.member) return stillMember(peer.name);
  const [id, uname] = nodeId === undefined ? [undefined, node] : [nodeId, peer?.name];
  const { xml } = question("rm_node_cache", { id, uname });
  yield { server: "crmd", xml, oneWay: true };
  yield { server: "stonith-ng", xml, oneWay: true };
  const purge = { task: "peer-remove", reap: true, attr_host: uname, attr_host_id: id };
  yield { server: "attrd", xml: tag("attrd", { t: "attrd", ...purge }) };
  for (const [scope, element] of Object.entries({ nodes: "node", status: "node_state" })) {
    const deleted = yield* cib({ operation: "delete", scope, input: tag(element, { id, uname }) });
    if (!deleted.ok) return deleted;
  }
  return DONE;
};
