/** Questions to pacemaker-attrd. */
import { ok } from "../../../../foundations/base/mod.ts";
import { CibFailures } from "../../../../foundations/cib/mod.ts";
import { DONE, failed } from "../../tools/asked.ts";
import { type Attributes, tag } from "../lrmd/xml.ts";
import { nodeInfo } from "./ask-controller.ts";
import type { Asker, Conversation, Question } from "./conversation.ts";
import { ATTRIBUTE_TASKS } from "./words.ts";

function question(task: string, fields: Attributes): Question {
  const xml = tag("attrd", { t: "attrd", src: "muster", task, ...fields });
  const counts = /\+[+=]|-[-=]/.test(String(fields["attr_value"]));
  return { server: "attrd", xml, repeatable: !counts && task !== "clear-failure" };
}

function* remoteFlag(node: string | undefined): Conversation<number> {
  return Number(node === undefined || (yield* nodeInfo(node)).remote);
}

/** Without a node, the cluster puts in this one's name. */
export const attributeUpdate: Asker<"attributeUpdate"> = function* (call) {
  yield question(ATTRIBUTE_TASKS[call.kind ?? "update"], {
    [call.regex === true ? "attr_regex" : "attr_name"]: call.name,
    attr_value: call.value,
    attr_host: call.node,
    attr_set: call.setId,
    attr_set_type: call.setType === "utilization" ? "utilization" : "instance_attributes",
    attr_dampening: call.dampenMs === undefined ? null : `${call.dampenMs}ms`,
    attr_sync_point: call.wait === "none" ? null : call.wait,
    attr_is_private: Number(call.private === true),
    attr_is_remote: call.isRemote === true ? 1 : yield* remoteFlag(call.node),
  });
  return DONE;
};

export const attributeQuery: Asker<"attributeQuery"> = function* ({ name, node, allNodes }) {
  const host = allNodes === true ? null : (node ?? (yield* nodeInfo()).name);
  const reply = yield question("query", { attr_name: name, attr_host: host });
  const values = reply
    .elements("node")
    .map((each) => ({ node: each.get("attr_host") ?? "", value: each.get("attr_value") }));
  return values.length === 0 ? failed(CibFailures.noObject) : ok({ name, values });
};

export const attributeClearFailures: Asker<"attributeClearFailures"> = function* (call) {
  yield question("clear-failure", {
    attr_host: call.node,
    attr_resource: call.resource,
    attr_clear_operation: call.operation,
    attr_clear_interval: call.intervalMs === undefined ? null : `${call.intervalMs}ms`,
    attr_is_remote: call.node === undefined ? 0 : yield* remoteFlag(call.node),
  });
  return DONE;
};
