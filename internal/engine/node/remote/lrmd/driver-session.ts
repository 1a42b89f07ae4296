import type { Instant } from "../../../../foundations/base/mod.ts";
import type { Element } from "../../../../foundations/xml/mod.ts";
import { type AgentId, type OperationRequest, OpStatus } from "../../../executor/mod.ts";
import {
  type ExecutorOrder,
  type FromRemote,
  readFromRemote,
  readOrigin,
  type ToRemote,
} from "../messages.ts";
import { ProxyServer } from "../proxy/server.ts";
import { pass, type Session, type SessionEnds, type WatchdogVerdict } from "../session.ts";
import { LRMD_NEWS, type LrmdNews, PROTOCOL_VERSION } from "./messages.ts";
import { type Origin, readOperation, readResult, unrunResult } from "./operation.ts";
import { LrmdRequests } from "./requests.ts";
import { SbdWatch } from "./sbd-watch.ts";
import { StockExecutor } from "./stock-executor.ts";
import { attributesOf, extension, extensionOf, parseMessage, readAs, tag } from "./xml.ts";

/** Registered with Pacemaker's daemon and never run. A daemon that lacks it was started again. */
const MARK = {
  resource: "muster:connection",
  agent: { class: "ocf", provider: "pacemaker", type: "remote" },
};

/** Told to all clients. */
const OF_NO_INTEREST = /^lrmd_rsc_(poke|register|unregister)$/;

export interface DriverEnds extends SessionEnds<FromRemote> {
  now(): Instant;
  /** Of a monitor that an earlier driver asked for; null when its results do not count. */
  recorded(transitionKey: string): Origin | null;
  /** With which agents earlier drivers have registered the resources. */
  formerAgents(agents: Map<string, AgentId>): void;
  /** Somebody else has connected to the daemon: its next driver, or anybody's check. */
  newClient(): void;
  /** These wait for their turn, by our own reckoning: it is no sign of life. */
  queued(transitionKeys: string[]): void;
  /** Another client has operated on this resource, which Pacemaker's daemon allows. */
  foreign(resource: string): void;
  /** The daemon will not be driven. */
  refused(why: string): void;
}

/** A cluster node's end of Pacemaker's remote protocol. */
export class DriverSession implements Session<ToRemote> {
  stock = true;
  readonly #ends: DriverEnds;
  readonly #requests: LrmdRequests;
  readonly #executor: StockExecutor;
  readonly #proxy: ProxyServer;
  readonly #sbd = new SbdWatch();
  #leaving = false;
  #welcomed = false;

  constructor(ends: DriverEnds) {
    const requests = new LrmdRequests(ends.write);
    this.#ends = ends;
    this.#requests = requests;
    this.#executor = new StockExecutor(
      {
        execute: (request) => this.#execute(request),
        cancel: (which) => requests.cancel(which),
        now: ends.now,
      },
      (result) => ends.deliver({ kind: "result", result }),
    );
    this.#proxy = new ProxyServer(ends, (head, inner) => requests.send("ipc_fwd", head, inner));
  }

  send(message: ToRemote): void {
    if (message.kind === "hello") this.#register(message);
    else if (message.kind === "ping") this.#ping(message);
    else if (message.kind === "order") for (const order of message.events) this.#order(order);
    else if (!this.stock) this.#requests.send("muster", {}, extension(message));
    else if (message.kind === "bye") this.#letGo();
    else if (message.kind === "answer" || message.kind === "watch-line") this.#proxy.tell(message);
  }

  receive(payload: string): void {
    const parsed = parseMessage(payload);
    if (!parsed.ok) return this.#ends.drop(parsed.error);
    const xml = parsed.value;
    const isReply = xml.get("lrmd_remote_msg_type") === "reply";
    const kind = isReply ? "reply" : (xml.get("lrmd_ipc_op") ?? xml.get("lrmd_op") ?? "");
    if (OF_NO_INTEREST.test(kind)) return;
    if (kind === "lrmd_rsc_new_client") return this.#ends.newClient();
    const read = readAs(LRMD_NEWS, kind, attributesOf(xml));
    if (read.ok) this.#take(read.value, xml);
    else this.#ends.drop(read.error);
  }

  tick(): void {
    this.#executor.sendDue();
    this.#sbd.tick(this.#ends.now().monotonicMs);
    const transitionKeys = this.#executor.queued();
    if (transitionKeys.length > 0) this.#ends.queued(transitionKeys);
  }

  /**
   * Pacemaker's daemon does not answer: it ends unless sbd runs there with a timeout that fits. So the
   * answer to the next request proves that much. Our own daemon asks for leases instead.
   */
  checkWatchdog(waitMs: number, verdict: WatchdogVerdict): void {
    if (!this.stock) return;
    const check = tag("lrmd_op", { lrmd_watchdog: `${waitMs}ms` });
    this.#requests.send("lrmd_check", {}, tag("lrmd_calldata", {}, check));
    this.#requests.about("lrmd_rsc_info", { lrmd_rsc_id: MARK.resource }, () =>
      this.#sbd.expect(verdict, this.#ends.now().monotonicMs),
    );
  }

  #take(news: LrmdNews, xml: Element): void {
    switch (news.kind) {
      case "reply":
        return this.#requests.replied(news, xml);
      case "lrmd_rsc_exec":
        return this.stock ? this.#stockResult(news, xml) : this.#ownResult(news, xml);
      case "shutdown_req":
        this.#leaving = true;
        this.#requests.send("ipc_fwd", { lrmd_ipc_op: "shutdown_ack" });
        if (this.#welcomed) this.#ends.deliver({ kind: "stopping" });
        return;
      case "muster":
        return pass(readFromRemote(extensionOf(xml) ?? ""), this.#ends);
      default:
        if (news.kind === "request") this.#sbd.overhear(news, xml);
        return this.#proxy.take(news, xml);
    }
  }

  #register(hello: Extract<ToRemote, { kind: "hello" }>): void {
    const client = {
      lrmd_clientname: `muster-${hello.from}`,
      lrmd_protocol_version: PROTOCOL_VERSION,
      lrmd_is_ipc_provider: true,
    };
    this.#requests.send("register", client, extension(hello), (reply, xml) => {
      if (reply.lrmd_rc < 0) return this.#ends.refused(`it answers with error ${-reply.lrmd_rc}`);
      const welcome = extensionOf(xml);
      if (welcome === undefined) return this.#lookAround(hello.fresh, reply.node_start_state);
      this.stock = false;
      this.#welcomed = true;
      pass(readFromRemote(welcome), this.#ends);
    });
  }

  /** Finds out what our own daemon says in its welcome. */
  #lookAround(fresh: boolean, startState: string | undefined): void {
    this.#requests.send("lrmd_get_recurring", {}, "", (_, xml) => {
      const registered = xml.elements().flatMap((each) => each.get("lrmd_rsc_id") ?? []);
      const known = registered.includes(MARK.resource);
      this.#requests.register(MARK);
      this.#executor.inherit(xml);
      if (fresh) this.#executor.cancel(() => true);
      this.#requests.inherit(registered, (agents) => {
        this.#ends.formerAgents(agents);
        this.#welcomed = true;
        this.#ends.deliver({ kind: "welcome", startState, restarted: !known });
        if (this.#leaving) this.#ends.deliver({ kind: "stopping" });
      });
    });
  }

  /**
   * Pacemaker's daemon tells each poke to all its connections, and stands still when one is full. A
   * poke with each action would soon fill that of a cluster node that died.
   */
  #ping({ number, monitor }: Extract<ToRemote, { kind: "ping" }>): void {
    const pong = (): void => this.#ends.deliver({ kind: "pong", number });
    const op = monitor === true || !this.stock ? "lrmd_rsc_poke" : "lrmd_rsc_info";
    this.#requests.about(op, { lrmd_rsc_id: MARK.resource }, pong);
  }

  #letGo(): void {
    this.#executor.cancel(() => true);
    // Else it would wait for the connections of dead cluster nodes to end, too.
    if (this.#leaving) this.#requests.send("ipc_fwd", { lrmd_ipc_op: "shutdown_nack" });
  }

  #order(order: ExecutorOrder): void {
    if (this.stock) this.#executor.order(order);
    else if (order.type === "execute") this.#execute(order.request);
    else if (order.type === "cancel") this.#requests.cancel(order);
    else this.#requests.unregister(order.resource);
  }

  #execute(request: OperationRequest): void {
    this.#requests.execute(request, (rc) => {
      const why = `The remote node refused the operation with error ${-rc}`;
      const result = unrunResult(request, OpStatus.ERROR, why, this.#ends.now().wallMs);
      if (this.stock) this.#executor.ended(result);
      else this.#ends.deliver({ kind: "result", result });
    });
  }

  #stockResult(news: LrmdNews<"lrmd_rsc_exec">, xml: Element): void {
    const { lrmd_rsc_id: resource, lrmd_rsc_userdata_str: key } = news;
    const ran = { resource, action: news.lrmd_rsc_action, intervalMs: news.lrmd_rsc_interval };
    if (this.#executor.isForeign(ran, key, news.lrmd_exec_op_status)) this.#ends.foreign(resource);
    const request = this.#executor.requestOf(key) ?? this.#earlier(news, xml);
    if (request !== null) this.#executor.ended(readResult(news, request, this.#ends.now().wallMs));
  }

  #earlier(news: LrmdNews<"lrmd_rsc_exec">, xml: Element): OperationRequest | null {
    const origin = this.#ends.recorded(news.lrmd_rsc_userdata_str);
    return origin && readOperation(news, xml, origin);
  }

  #ownResult(news: LrmdNews<"lrmd_rsc_exec">, xml: Element): void {
    const origin = readOrigin(extensionOf(xml) ?? "");
    if (!origin.ok) return this.#ends.drop(origin.error);
    const result = readResult(
      news,
      readOperation(news, xml, origin.value),
      this.#ends.now().wallMs,
    );
    const { metadata, errno, onFail } = origin.value;
    this.#ends.deliver({ kind: "result", result: { ...result, metadata, errno, onFail } });
  }
}
