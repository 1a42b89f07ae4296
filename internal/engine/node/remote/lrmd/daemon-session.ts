import { isTrue } from "../../../../foundations/base/mod.ts";
import type { Element } from "../../../../foundations/xml/mod.ts";
import { parseTransitionKey } from "../../../controller/mod.ts";
import { type OperationResult, OpStatus } from "../../../executor/mod.ts";
import { type ExecutorOrder, type FromRemote, readToRemote, type ToRemote } from "../messages.ts";
import { ProxyClient } from "../proxy/client.ts";
import { pass, type Session, type SessionEnds } from "../session.ts";
import { LRMD_REQUESTS, type LrmdRequest, PROTOCOL_VERSION, Rc } from "./messages.ts";
import { agentFields, parametersXml, readOperation, resultFields } from "./operation.ts";
import type { Registry } from "./registry.ts";
import {
  type Attributes,
  attributesOf,
  extension,
  extensionOf,
  messageText,
  parseMessage,
  readAs,
} from "./xml.ts";

export interface DaemonEnds extends SessionEnds<ToRemote> {
  registry: Registry;
  /** Unlike that of any other connection to any daemon. */
  id: string;
  /** Who drives the node. */
  driver(): "this" | "another" | "none";
  /** This connection drove it last, and may still operate on resources. */
  stillOperates(): boolean;
  uptimeS(): number;
  after(delayMs: number, due: () => void): void;
  /** The cluster takes this node for fenced when it has been lost for that long. */
  watchdogExpected(timeout: string): void;
}

/** A remote node's end of Pacemaker's remote protocol. Each request is answered at once. */
export class DaemonSession implements Session<FromRemote> {
  stock = true;
  readonly #ends: DaemonEnds;
  readonly #proxy: ProxyClient;
  /** Of the request at hand. */
  #call = { lrmd_remote_msg_id: "0", lrmd_callid: 0 };

  constructor(ends: DaemonEnds) {
    this.#ends = ends;
    this.#proxy = new ProxyClient(ends, (head, inner) =>
      this.#notify(head, inner, "lrmd_ipc_proxy"),
    );
  }

  send(message: FromRemote): void {
    switch (message.kind) {
      case "welcome":
        this.#registered(message.startState, this.stock ? "" : extension(message));
        if (this.stock) this.#proxy.provokeCheck();
        return;
      case "result":
        return this.#result(message.result);
      case "pong":
        // The poke has had its reply.
        return;
      case "stopping":
        return this.#notify({ lrmd_ipc_op: "shutdown_req", lrmd_ipc_session: 0 });
      case "queued":
      case "lease":
      case "check-sample":
      case "check-monitors":
        if (!this.stock) this.#notify({ lrmd_op: "muster" }, extension(message));
        return;
      default:
        if (!this.stock) this.#notify({ lrmd_op: "muster" }, extension(message));
        else this.#proxy.ask(message);
    }
  }

  /** Pacemaker's controller gives the node up at this word: only a new driver is worth it. */
  replaced(): void {
    this.#notify({ lrmd_op: "lrmd_rsc_new_client" });
  }

  receive(payload: string): void {
    const parsed = parseMessage(payload);
    if (!parsed.ok) return this.#ends.drop(parsed.error);
    const xml = parsed.value;
    const id = xml.get("lrmd_remote_msg_id") ?? "0";
    this.#call = { lrmd_remote_msg_id: id, lrmd_callid: this.#ends.registry.nextCallId() };
    const kind = xml.get("lrmd_op");
    const right = LRMD_REQUESTS.find(({ name }) => name === kind)?.right;
    const read = readAs(LRMD_REQUESTS, kind, attributesOf(xml, dataOf(xml)));
    if (!read.ok) {
      this.#ends.drop(read.error);
      this.#reply(right === undefined ? Rc.unsupported : Rc.invalid);
    } else if (right === "key" || this.#mayDrive(read.value)) this.#obey(read.value, xml);
    else if (kind !== "lrmd_check") this.#reply(Rc.denied);
  }

  #mayDrive({ kind }: LrmdRequest): boolean {
    if (this.#ends.driver() === "this") return true;
    return kind.startsWith("lrmd_rsc_") && this.#ends.stillOperates();
  }

  #obey(request: LrmdRequest, xml: Element): void {
    const { registry } = this.#ends;
    switch (request.kind) {
      case "register":
        return this.#register(request, extensionOf(xml));
      case "lrmd_rsc_poke":
        this.#replyAndNotify(Rc.ok, request.kind);
        return this.#ends.deliver({ kind: "ping", number: 0 });
      case "lrmd_rsc_info":
        return this.#info(request.lrmd_rsc_id);
      case "lrmd_get_recurring":
        return this.#reply(Rc.ok, {}, registry.listing(request.lrmd_rsc_id));
      case "lrmd_rsc_register":
        return this.#replyAndNotify(registry.add(request), request.kind, request.lrmd_rsc_id);
      case "lrmd_rsc_unregister":
        return this.#unregister(request);
      case "lrmd_rsc_exec":
        return this.#execute(request, dataOf(xml));
      case "lrmd_rsc_cancel":
        return this.#cancel(request);
      case "lrmd_check":
        if (/[1-9]/.test(request.lrmd_watchdog)) this.#ends.watchdogExpected(request.lrmd_watchdog);
        return;
      case "ipc_fwd":
        this.#reply(Rc.ok);
        if (request.lrmd_ipc_op === "shutdown_nack") return this.#ends.deliver({ kind: "bye" });
        return this.#proxy.take(request, xml);
      case "muster":
        return pass(readToRemote(extensionOf(xml) ?? ""), this.#ends);
    }
  }

  #register(request: LrmdRequest<"register">, hello: string | undefined): void {
    if (!/^[1-9]/.test(request.lrmd_protocol_version)) return this.#reply(Rc.protocol);
    if (!isTrue(request.lrmd_is_ipc_provider)) return this.#registered();
    this.stock = hello === undefined;
    if (hello !== undefined) return pass(readToRemote(hello), this.#ends);
    // Pacemaker counts on monitors to end with the last connection.
    const fresh = this.#ends.driver() === "none";
    this.#ends.deliver({
      kind: "hello",
      remote: request.lrmd_clientname,
      from: "Pacemaker",
      fresh,
    });
  }

  #registered(startState?: string, inner = ""): void {
    const daemon = {
      lrmd_op: "register",
      lrmd_clientid: this.#ends.id,
      lrmd_protocol_version: PROTOCOL_VERSION,
      uptime: this.#ends.uptimeS(),
      node_start_state: startState,
    };
    this.#reply(Rc.ok, daemon, inner);
  }

  #info(resource: string): void {
    const agent = this.#ends.registry.agentOf(resource);
    if (agent === undefined) this.#reply(Rc.unknownResource);
    else this.#reply(Rc.ok, agentFields(resource, agent));
  }

  #unregister({ kind, lrmd_rsc_id: resource }: LrmdRequest<"lrmd_rsc_unregister">): void {
    const { registry } = this.#ends;
    this.#replyAndNotify(registry.remove(resource) ? Rc.inProgress : Rc.ok, kind, resource);
    if (this.stock) {
      for (const each of registry.recurring(resource)) this.#order({ ...each, type: "cancel" });
    } else this.#order({ type: "forget", resource });
  }

  #execute(fields: LrmdRequest<"lrmd_rsc_exec">, data: Element | null): void {
    const agent = this.#ends.registry.agentOf(fields.lrmd_rsc_id);
    if (agent === undefined) return this.#reply(Rc.unknownResource);
    const callId = fields.muster_callid ?? this.#call.lrmd_callid;
    this.#reply(callId);
    this.#order({ type: "execute", request: readOperation(fields, data, { agent, callId }) });
  }

  #cancel(request: LrmdRequest<"lrmd_rsc_cancel">): void {
    const {
      lrmd_rsc_id: resource,
      lrmd_rsc_action: action,
      lrmd_rsc_interval: intervalMs,
    } = request;
    const known = this.#ends.registry
      .recurring(resource)
      .some((each) => each.action === action && each.intervalMs === intervalMs);
    this.#order({ type: "cancel", resource, action, intervalMs });
    this.#reply(known ? Rc.ok : Rc.unsupported);
  }

  #order(order: ExecutorOrder): void {
    this.#ends.deliver({ kind: "order", events: [order] });
  }

  /** With the parameters as they came: Pacemaker makes the history's digests of them. */
  #result(result: OperationResult): void {
    const { request, metadata, errno, onFail } = result;
    const { agent, callId } = request;
    const deleted = this.#ends.registry.report(request);
    const origin = this.stock
      ? ""
      : extension({ kind: "origin", agent, callId, metadata, errno, onFail });
    const rc = this.stock ? codeForPacemaker(result) : result.rc;
    const fields = { ...resultFields({ ...result, rc }), lrmd_rsc_deleted: Number(deleted) };
    this.#notify(fields, parametersXml(request) + origin);
    // Pacemaker's controller queues what comes before a reply. If a result is the last of that queue, all
    // that arrives while it is handled is lost. So news that mean nothing go behind it.
    if (this.stock) this.#notify({ lrmd_op: "lrmd_rsc_register", lrmd_rsc_id: request.resource });
  }

  #reply(rc: number, attributes: Attributes = {}, inner = ""): void {
    const envelope = { ...this.#call, lrmd_remote_msg_type: "reply" };
    this.#ends.write(messageText("lrmd_reply", { lrmd_rc: rc, ...attributes, ...envelope }, inner));
  }

  #replyAndNotify(rc: number, op: string, resource?: string): void {
    this.#reply(rc);
    if (this.stock)
      this.#notify({ ...this.#call, lrmd_op: op, lrmd_rc: rc, lrmd_rsc_id: resource });
  }

  #notify(attributes: Attributes, inner = "", name = "lrmd_notify"): void {
    const envelope = { lrmd_remote_msg_id: 0, lrmd_remote_msg_type: "notify" };
    this.#ends.write(messageText(name, { ...attributes, ...envelope }, inner));
  }
}

/** Its DC counts any but the expected code as a failure, also that of a cancelled monitor. */
function codeForPacemaker({ request, status, rc }: OperationResult): number {
  if (status !== OpStatus.CANCELLED || request.intervalMs === 0) return rc;
  return parseTransitionKey(request.userData)?.targetRc ?? 0;
}

function dataOf(request: Element): Element | null {
  return request.first("lrmd_calldata")?.first() ?? null;
}
