import { Limits, largestGroup } from "../../../../foundations/base/mod.ts";
import type { Element } from "../../../../foundations/xml/mod.ts";
import type { LocalAnswer, WatchLine } from "../../tools/local.ts";
import type { LrmdNews } from "../lrmd/messages.ts";
import { type Attributes, attributesOf, readAs, tag } from "../lrmd/xml.ts";
import type { FromRemote, ToRemote } from "../messages.ts";
import type { SessionEnds } from "../session.ts";
import { attributeService } from "./serve-attributes.ts";
import { cibService } from "./serve-cib.ts";
import { controllerService } from "./serve-controller.ts";
import { fencerService } from "./serve-fencer.ts";
import type { Service, Tool } from "./service.ts";
import { IpcFlag } from "./words.ts";

export const SERVICES = new Map<string, Service>([
  ["attrd", attributeService],
  ["cib", cibService],
  ["crmd", controllerService],
  ["stonith-ng", fencerService],
]);

interface ToolSession {
  service: Service;
  /** Known from its first request on. */
  user?: string;
  /** Ids by topic. */
  watches: Map<string, number>;
}

/** Answers Pacemaker's tools on a remote node: their requests become those that our tools make. */
export class ProxyServer {
  readonly #ends: SessionEnds<FromRemote>;
  readonly #forward: (head: Attributes, inner: string) => void;
  readonly #sessions = new Map<string, ToolSession>();
  readonly #answers = new Map<number, (answer: LocalAnswer) => void>();
  readonly #watches = new Map<number, (line: WatchLine) => void>();
  #counter = 0;

  constructor(ends: SessionEnds<FromRemote>, forward: (head: Attributes, inner: string) => void) {
    this.#ends = ends;
    this.#forward = forward;
  }

  take(news: LrmdNews<"new" | "request" | "destroy">, xml: Element): void {
    const id = news.lrmd_ipc_session;
    // Never answered: the daemon would answer that in turn.
    if (news.kind === "destroy") return this.#forget(id);
    if (news.kind === "request") return this.#request(news, xml.first("lrmd_ipc_msg")?.first());
    const service = SERVICES.get(news.lrmd_ipc_server.replace(/_(rw|ro|shm)$/, ""));
    this.#forget(id);
    if (service === undefined) return this.#hangUp(id);
    if (this.#sessions.size >= Limits.remoteRequests) this.#makeRoom();
    this.#sessions.set(id, { service, watches: new Map() });
  }

  /** The user with the most loses the oldest: the newcomer may be an agent's tool. */
  #makeRoom(): void {
    const [oldest] = largestGroup(this.#sessions.keys(), (id) => this.#sessions.get(id)?.user);
    this.#hangUp(oldest!);
  }

  tell(message: Extract<ToRemote, { kind: "answer" | "watch-line" }>): void {
    if (message.kind === "watch-line") return this.#watches.get(message.id)?.(message.line);
    // In this order, since an answer that proves too large is followed by a refusal.
    this.#answers.get(message.id)?.(message.answer);
    this.#answers.delete(message.id);
  }

  #request(news: LrmdNews<"request">, request: Element | null | undefined): void {
    const session = this.#sessions.get(news.lrmd_ipc_session);
    if (session === undefined || request == null) return this.#hangUp(news.lrmd_ipc_session);
    session.user = news.lrmd_ipc_user;
    const { kindIn, dataIn = "", requests, refuse } = session.service;
    const tool = this.#tool(news, session, request);
    const kind = request.get(kindIn) ?? request.get("crm_task");
    const read = readAs(requests, kind, attributesOf(request, request.first(dataIn)?.first()));
    if (read.ok) return requests.find(({ name }) => name === kind)!.serve(tool, read.value);
    this.#ends.drop(`a tool's request: ${read.error}`);
    refuse(tool);
  }

  #tool(news: LrmdNews<"request">, session: ToolSession, request: Element): Tool {
    const { lrmd_ipc_session, lrmd_ipc_msg_id, lrmd_ipc_user: user } = news;
    const peer = { user, pid: Number(/-(\d+)-\w+$/.exec(news.lrmd_ipc_client)?.[1] ?? 0) };
    const waits = (news.lrmd_ipc_msg_flags & IpcFlag.response) !== 0;
    const sender = (lrmd_ipc_op: string) => (xml: string) => {
      const head = { lrmd_ipc_op, lrmd_ipc_session, lrmd_ipc_msg_id };
      if (this.#sessions.has(lrmd_ipc_session)) this.#forward(head, tag("lrmd_ipc_msg", {}, xml));
    };
    const hangUp = (): void => this.#hangUp(lrmd_ipc_session);
    return {
      request,
      session: lrmd_ipc_session,
      reply: sender(waits ? "response" : "event"),
      acknowledge: waits ? sender("response") : () => {},
      event: sender("event"),
      hangUp,
      ask: (command, fields, then) => {
        const body = Object.fromEntries(
          Object.entries(fields).filter(([, value]) => value != null),
        );
        const id = ++this.#counter;
        this.#answers.set(id, then as (answer: LocalAnswer) => void);
        this.#ends.deliver({ kind: "request", id, ...peer, command, body });
      },
      watch: (topic, what, onLine) => {
        if (session.watches.has(topic)) return;
        const id = ++this.#counter;
        session.watches.set(topic, id);
        this.#answers.set(id, hangUp);
        this.#watches.set(id, pairwise(onLine));
        this.#ends.deliver({ kind: "watch", id, ...peer, what });
      },
      unwatch: (topic) => this.#unwatch(session, topic),
    };
  }

  #hangUp(session: string): void {
    this.#forget(session);
    this.#forward({ lrmd_ipc_op: "destroy", lrmd_ipc_session: session }, "");
  }

  /** Its requests go on: not every tool waits for its answer. */
  #forget(id: string): void {
    const session = this.#sessions.get(id);
    if (session === undefined) return;
    this.#sessions.delete(id);
    for (const topic of session.watches.keys()) this.#unwatch(session, topic);
  }

  #unwatch({ watches }: ToolSession, topic: string): void {
    const id = watches.get(topic);
    watches.delete(topic);
    if (id === undefined) return;
    this.#watches.delete(id);
    this.#answers.delete(id);
    this.#ends.deliver({ kind: "watch-gone", id });
  }
}

function pairwise(onLine: (line: WatchLine, last: WatchLine) => void): (line: WatchLine) => void {
  let last: WatchLine | undefined;
  return (line) => {
    if (last !== undefined) onLine(line, last);
    last = line;
  };
}
