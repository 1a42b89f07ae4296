/** Stands in for pacemaker-attrd. */
import { z } from "zod";
import { ExitCode, isTrue } from "../../../../foundations/base/mod.ts";
import { parseIntervalMs, parseTimeMs } from "../../../../foundations/cib/mod.ts";
import type { LocalAnswer } from "../../tools/local.ts";
import { integer, tag, word } from "../lrmd/xml.ts";
import { type Service, served, type Tool } from "./service.ts";
import { ATTRIBUTE_TASKS } from "./words.ts";

const VERSION = 7;
const optional = word.optional();

const update = z.object({
  attr_name: optional,
  attr_regex: optional,
  attr_value: z.string().optional(),
  attr_host: optional,
  attr_set: optional,
  attr_set_type: optional,
  attr_dampening: optional,
  attr_sync_point: optional,
  attr_is_remote: word.default("0"),
  attr_is_private: word.default("0"),
});

function updateCall(kind: string, fields: z.output<typeof update>): object {
  return {
    kind,
    name: fields.attr_name ?? fields.attr_regex ?? (kind === "refresh" ? "" : null),
    regex: fields.attr_regex !== undefined,
    value: fields.attr_value,
    node: hostOf(fields.attr_host),
    setId: fields.attr_set,
    setType: fields.attr_set_type === "utilization" ? "utilization" : "transient",
    dampenMs: fields.attr_dampening ? parseTimeMs(fields.attr_dampening) : null,
    wait: fields.attr_sync_point,
    isRemote: isTrue(fields.attr_is_remote),
    private: isTrue(fields.attr_is_private),
  };
}

/** Left out, it is the remote node, which does not know its own name. */
function hostOf(name: string | undefined): string | undefined {
  return name === "localhost" ? undefined : name;
}

/** The tools take any acknowledgement for a success, so a refusal ends the session. */
function confirm(tool: Tool): (answer: LocalAnswer) => void {
  const ack = tag("ack", { status: ExitCode.INDETERMINATE, "ipc-protocol-version": VERSION });
  return ({ ok }) => (ok ? tool.acknowledge(ack) : tool.hangUp());
}

function query(tool: Tool, name: string, host: string | undefined): void {
  const call = { name, node: hostOf(host), allNodes: host === undefined };
  tool.ask("attributeQuery", call, (answer) => {
    const nodes = (answer.ok ? answer.value.values : []).map(({ node, value }) =>
      tag("node", { attr_host: node, attr_value: value }),
    );
    const head = { t: "attrd", subt: "query", attr_version: VERSION };
    tool.reply(tag("reply", { ...head, attr_name: answer.ok ? name : null }, nodes.join("")));
  });
}

export const attributeService: Service = {
  kindIn: "task",
  refuse: (tool) => tool.hangUp(),
  requests: [
    ...Object.entries(ATTRIBUTE_TASKS).map(([kind, task]) =>
      served(task, "Changes or writes node attributes", update.shape, (tool, fields) =>
        tool.ask("attributeUpdate", updateCall(kind, fields), confirm(tool)),
      ),
    ),
    served(
      "query",
      "Values of an attribute",
      { attr_name: word, attr_host: optional },
      (tool, of) => query(tool, of.attr_name, of.attr_host),
    ),
    served(
      "peer-remove",
      "Forgets a node that is not a member",
      { attr_host: optional, attr_host_id: integer.optional() },
      (tool, { attr_host: name, attr_host_id: nodeId }) =>
        tool.ask("removeNode", { node: name ?? nodeId?.toString(), nodeId }, confirm(tool)),
    ),
    served(
      "clear-failure",
      "Forgets fail counts",
      {
        attr_host: optional,
        attr_resource: optional,
        attr_clear_operation: optional,
        attr_clear_interval: word.transform(parseIntervalMs).optional(),
      },
      (tool, { attr_host: node, attr_resource: resource, ...which }) => {
        const { attr_clear_operation: operation, attr_clear_interval: intervalMs } = which;
        tool.ask(
          "attributeClearFailures",
          { node, resource, operation, intervalMs },
          confirm(tool),
        );
      },
    ),
  ],
};
