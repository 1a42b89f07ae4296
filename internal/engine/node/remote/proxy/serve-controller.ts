/** Stands in for pacemaker-controld. */
import { CRM_FEATURE_SET, ExitCode } from "../../../../foundations/base/mod.ts";
import type { ClusterInfo, LocalCommand, LocalReply } from "../../tools/local.ts";
import { type Attributes, orZero, tag, word } from "../lrmd/xml.ts";
import { FORGET_NODE, formality, type Service, served, type Tool } from "./service.ts";

const ACK = tag("ack");
const optional = word.optional();

function respond(tool: Tool, data: string, more: Attributes = {}): void {
  const [reference, crm_task] = [tool.request.get("reference"), tool.request.get("crm_task")];
  const head = { t: "crmd", subt: "response", version: CRM_FEATURE_SET, crm_sys_from: "crmd" };
  tool.event(tag("message", { ...head, reference, crm_task, ...more }, tag("crm_xml", {}, data)));
}

/** The protocol has no word for a failure: the session ends then. */
function ask<K extends LocalCommand>(
  tool: Tool,
  command: K,
  body: object,
  then: (value: LocalReply<K>) => void,
): void {
  tool.acknowledge(ACK);
  tool.ask(command, body, (answer) => (answer.ok ? then(answer.value) : tool.hangUp()));
}

function members({ peers }: ClusterInfo) {
  return peers.map(({ uuid, name, member }) => ({
    id: uuid,
    uname: name,
    state: member ? "member" : "lost",
  }));
}

function nodeInfo(info: ClusterInfo, id: number, name = info.nodeName): string {
  const remotes = info.remotes.map(({ name, state }) => ({ id: name, uname: name, state }));
  const node = [...members(info), ...remotes].find((each) =>
    id > 0 ? each.id === String(id) : each.uname === name,
  );
  return tag("node", {
    crm_subsystem: "crmd",
    "have-quorum": info.quorate,
    id: node?.id,
    uname: node?.uname,
    crmd: node?.state,
    remote_node: node && remotes.includes(node),
  });
}

function nodeList(info: ClusterInfo): string {
  const nodes = members(info).map(({ state, ...node }) => tag("node", { ...node, in_ccm: state }));
  return tag("nodes", {}, nodes.join(""));
}

function operationEnded(tool: Tool, rc: number): void {
  respond(tool, tag("node_state", {}, tag("lrm_rsc_op", { "rc-code": rc })), {
    crm_task: "lrm_invoke",
  });
}

export const controllerService: Service = {
  kindIn: "crm_task",
  dataIn: "crm_xml",
  refuse: (tool) => tool.hangUp(),
  requests: [
    formality("hello", "A tool says who it is", (tool) => tool.acknowledge(ACK)),
    FORGET_NODE,
    served("node-info", "A node's name and state", { id: orZero, uname: optional }, (tool, of) =>
      ask(tool, "info", {}, (info) => respond(tool, nodeInfo(info, of.id, of.uname))),
    ),
    served("list-nodes", "The cluster nodes", {}, (tool) =>
      ask(tool, "info", {}, (info) => respond(tool, nodeList(info))),
    ),
    served(
      "ping",
      "A controller's state",
      { crm_host_to: optional, crm_sys_to: word },
      (tool, to) =>
        ask(tool, "controllerStatus", { node: to.crm_host_to }, ({ node, state }) => {
          const status = { crm_subsystem: to.crm_sys_to, crmd_state: state, result: "ok" };
          respond(tool, tag("ping_response", status), { src: node });
        }),
    ),
    served("probe_again", "Probes everything again", { on_node: optional }, (tool, { on_node }) =>
      ask(tool, "reprobe", { node: on_node }, () => respond(tool, "")),
    ),
    served("lrm_delete", "Deletes a resource's history", { on_node: word }, (tool, { on_node }) => {
      const resource = tool.request.descendants("primitive")[0]?.id;
      ask(tool, "historyDelete", { node: on_node, resource }, () => operationEnded(tool, 0));
    }),
    formality("lrm_fail", "Refused, as by Pacemaker", (tool) => {
      tool.acknowledge(ACK);
      operationEnded(tool, ExitCode.INSUFFICIENT_PRIV);
    }),
  ],
};
