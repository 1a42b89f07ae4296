import type { Element } from "../../../../foundations/xml/mod.ts";
import {
  type AgentId,
  agentName,
  changesState,
  type OperationRequest,
} from "../../../executor/mod.ts";
import type { LrmdNews } from "./messages.ts";
import {
  agentFields,
  operationFields,
  parametersXml,
  type Recurring,
  recurringFields,
} from "./operation.ts";
import { type Attributes, messageText, tag } from "./xml.ts";

/** Call options: the result goes to no other client; a recurring operation tells only of changes. */
const ASKER_ONLY = 2;
const CHANGES_ONLY = 4;

type OnReply = (reply: LrmdNews<"reply">, xml: Element) => void;

/**
 * The requests of a cluster node to a daemon, which answers them in order. None waits for another.
 * Pacemaker's daemon tells results and registrations to all its connections, and stands still when that
 * of a dead driver is full. So as little as possible is asked that way.
 */
export class LrmdRequests {
  readonly #write: (payload: string) => void;
  readonly #awaited = new Map<number, OnReply>();
  /** Agent by resource, as the daemon was told. */
  readonly #registered = new Map<string, string>();
  #counter = 0;

  constructor(write: (payload: string) => void) {
    this.#write = write;
  }

  send(op: string, attributes: Attributes = {}, inner = "", onReply?: OnReply): void {
    const id = ++this.#counter;
    const envelope = { lrmd_remote_msg_id: id, lrmd_remote_msg_type: "request" };
    this.#write(
      messageText("lrmd_command", { t: "lrmd", lrmd_op: op, ...attributes, ...envelope }, inner),
    );
    if (onReply !== undefined) this.#awaited.set(id, onReply);
  }

  replied(reply: LrmdNews<"reply">, xml: Element): void {
    const onReply = this.#awaited.get(reply.lrmd_remote_msg_id);
    this.#awaited.delete(reply.lrmd_remote_msg_id);
    onReply?.(reply, xml);
  }

  about(op: string, resource: Attributes, onReply?: OnReply): void {
    this.send(op, { lrmd_callopt: 0 }, callData(resource), onReply);
  }

  /** Without the option that ends its monitors with the connection: they outlive an engine. */
  register({ resource, agent }: Pick<OperationRequest, "resource" | "agent">): void {
    if (this.#registered.get(resource) === agentName(agent)) return;
    this.#registered.set(resource, agentName(agent));
    this.about("lrmd_rsc_register", agentFields(resource, agent));
  }

  /** Learns with which agents earlier drivers have registered these resources. */
  inherit(resources: string[], done: (agents: Map<string, AgentId>) => void): void {
    const agents = new Map<string, AgentId>();
    if (resources.length === 0) done(agents);
    for (const [at, resource] of resources.entries()) {
      this.about("lrmd_rsc_info", { lrmd_rsc_id: resource }, ({ lrmd_rc: rc }, xml) => {
        const [provider, type] = [xml.get("lrmd_provider"), xml.get("lrmd_type") ?? ""];
        const agent = { class: xml.get("lrmd_class") ?? "", provider, type };
        if (rc >= 0) {
          agents.set(resource, agent);
          this.#registered.set(resource, agentName(agent));
        }
        if (at === resources.length - 1) done(agents);
      });
    }
  }

  unregister(resource: string): void {
    this.#registered.delete(resource);
    this.about("lrmd_rsc_unregister", { lrmd_rsc_id: resource });
  }

  execute(request: OperationRequest, refused: (rc: number) => void): void {
    this.register(request);
    // The next driver has to hear of these.
    const shared = request.intervalMs > 0 || changesState(request);
    const callOptions = shared ? CHANGES_ONLY : ASKER_ONLY;
    const options = { lrmd_callopt: callOptions, muster_callid: request.callId };
    const data = callData(operationFields(request), parametersXml(request));
    this.send("lrmd_rsc_exec", options, data, ({ lrmd_rc: rc }) => {
      if (rc >= 0) return;
      this.#registered.delete(request.resource);
      refused(rc);
    });
  }

  cancel(operation: Recurring): void {
    this.about("lrmd_rsc_cancel", recurringFields(operation));
  }
}

function callData(resource: Attributes, inner = ""): string {
  return tag("lrmd_calldata", {}, tag("lrmd_rsc", resource, inner));
}
