import { ExitCode } from "../../../../foundations/base/mod.ts";
import { Element, printXml } from "../../../../foundations/xml/mod.ts";
import { failed, NOT_CONNECTED } from "../../tools/asked.ts";
import type { LocalAnswer, LocalCommand, WatchCall, WatchLine } from "../../tools/local.ts";
import type { LrmdRequest } from "../lrmd/messages.ts";
import { type Attributes, tag } from "../lrmd/xml.ts";
import type { FromTool, ToRemote } from "../messages.ts";
import * as attributes from "./ask-attributes.ts";
import { cib, FOLLOW_CIB, findInCib } from "./ask-cib.ts";
import { controllerStatus, historyDelete, info, reprobe, waitIdle } from "./ask-controller.ts";
import {
  FOLLOW_FENCING,
  fence,
  fenceConfirm,
  fenceDeviceAction,
  fenceDevices,
  fenceHistory,
  fenceHistoryCleanup,
} from "./ask-fencer.ts";
import { removeNode } from "./ask-removal.ts";
import type { Asker, Conversation, Question } from "./conversation.ts";
import { IpcFlag } from "./words.ts";

/** A watch reads all anew when something has changed, but no more often than this. */
const GATHER_MS = 1_000;
/** Pacemaker's controller loses messages that come while it is busy with a cleanup. */
const REPEAT_AFTER_MS = [3_000, 10_000];
/** Its connection to a daemon can fail for a moment. It then ends the session twice, in quick succession. */
const SECOND_END_MS = 1_000;
const MOST_REFUSALS = 3;

const ASKERS: { [K in LocalCommand]?: Asker<K> } = {
  ...attributes,
  fence,
  fenceConfirm,
  fenceHistory,
  fenceHistoryCleanup,
  fenceDevices,
  fenceDeviceAction,
  cib,
  controllerStatus,
  historyDelete,
  info,
  removeNode,
  reprobe,
  waitIdle,
};

const NOT_FROM_HERE = failed({
  code: ExitCode.INSUFFICIENT_PRIV,
  message:
    "A Pacemaker cluster does not accept this request from a remote node: run it on a cluster node",
  legacy: -13,
});

interface Ends {
  /** Part of each session's name: a cluster node has one table for all its remote nodes. */
  id: string;
  deliver(message: ToRemote): void;
  after(delayMs: number, due: () => void): void;
}

type Asking = Extract<FromTool, { user: string }>;
/** Gets null when the cluster has ended the session. */
type Listener = (xml: Element | null) => void;

/** Has our tools answered by a Pacemaker cluster. */
export class ProxyClient {
  readonly #ends: Ends;
  readonly #notify: (head: Attributes, inner?: string) => void;
  readonly #sessions = new Map<string, { tool: number; listener: Listener }>();
  /** Tools that still wait or watch. */
  readonly #tools = new Set<number>();
  #counter = 0;

  constructor(ends: Ends, notify: (head: Attributes, inner?: string) => void) {
    this.#ends = ends;
    this.#notify = notify;
  }

  ask(message: FromTool): void {
    if (!("user" in message)) return this.#gone(message.id);
    this.#tools.add(message.id);
    if (message.kind === "watch") return this.#watch(message, message.what as WatchCall);
    const asker = ASKERS[message.command] as Asker<LocalCommand> | undefined;
    const done = (answer: LocalAnswer | null): void => {
      this.#gone(message.id);
      this.#ends.deliver({ kind: "answer", id: message.id, answer: answer ?? NOT_CONNECTED });
    };
    if (asker === undefined) done(NOT_FROM_HERE);
    else this.#converse(message, asker(message.body as never), done);
  }

  take({ lrmd_ipc_session: session }: LrmdRequest<"ipc_fwd">, xml: Element): void {
    const inner = xml.first("lrmd_ipc_msg")?.first() ?? null;
    this.#sessions.get(session)?.listener(inner?.name === "nack" ? null : inner);
  }

  /** Only at a new session does Pacemaker say whether it counts on a watchdog here. */
  provokeCheck(): void {
    this.#close(this.#open("cib_ro"));
  }

  #converse<T>(tool: Asking, talk: Conversation<T>, done: (end: T | null) => void): void {
    const proceed = (step: IteratorResult<Question | number, T>): void => {
      if (!this.#tools.has(tool.id)) return;
      if (step.done) return done(step.value);
      if (typeof step.value === "number")
        return this.#ends.after(step.value, () => proceed(talk.next()));
      if (step.value.oneWay) {
        this.#put(tool, step.value, () => {});
        return proceed(talk.next());
      }
      this.#await(tool, step.value, (answer) =>
        answer === null ? done(null) : proceed(talk.next(answer)),
      );
    };
    proceed(talk.next());
  }

  /** The first answer counts: the question that was repeated may only have been slow. */
  #await(tool: Asking, question: Question, listener: Listener): void {
    const sessions: string[] = [];
    const end: Listener = (answer) => {
      for (const session of sessions) this.#close(session);
      listener(answer);
    };
    const ifSilent = (delayMs: number, due: () => void): void =>
      this.#ends.after(delayMs, () => {
        if (this.#sessions.has(sessions[0]!)) due();
      });
    let refusals = 0;
    const put = (): void => {
      let ends = 0;
      const heard: Listener = (answer) => {
        if (answer !== null) end(answer);
        else if (++ends === 1) ifSilent(SECOND_END_MS, () => ends === 1 && end(null));
        // The second end answers the question itself, so no daemon has taken that.
        else if (++refusals < MOST_REFUSALS) put();
        else end(null);
      };
      sessions.push(this.#put(tool, question, heard));
    };
    put();
    const { patienceMs, repeatable } = question;
    if (patienceMs !== undefined) ifSilent(patienceMs, () => end(new Element("silence")));
    for (const delayMs of repeatable === true ? REPEAT_AFTER_MS : []) ifSilent(delayMs, put);
  }

  #watch(tool: Asking, what: WatchCall): void {
    let [reading, stale] = [false, false];
    const changed = (): void => {
      stale = reading;
      if (reading) return;
      reading = true;
      this.#converse(tool, watched(what), (lines) => {
        if (lines === null) stale = true;
        for (const line of lines ?? [])
          this.#ends.deliver({ kind: "watch-line", id: tool.id, line });
        this.#ends.after(GATHER_MS, () => {
          reading = false;
          if (stale) changed();
        });
      });
    };
    // Its acknowledgement brings the first lines.
    this.#follow(tool, FOLLOW_CIB, changed);
    if (what.fencing === true) this.#follow(tool, FOLLOW_FENCING, changed);
  }

  /** For as long as the tool watches: Pacemaker's daemons restart, and evict a client that lags. */
  #follow(tool: Asking, subscription: Question, changed: () => void): void {
    if (!this.#tools.has(tool.id)) return;
    const session = this.#put(tool, subscription, (news) => {
      if (news !== null) return changed();
      this.#close(session);
      this.#ends.after(GATHER_MS, () => this.#follow(tool, subscription, changed));
    });
  }

  #put(tool: Asking, { server, xml, oneWay }: Question, listener: Listener): string {
    const session = this.#open(server);
    this.#sessions.set(session, { tool: tool.id, listener });
    const head = {
      lrmd_ipc_op: "request",
      lrmd_ipc_session: session,
      lrmd_ipc_client: `proxy-${server}-${tool.pid}-muster`,
      lrmd_ipc_user: tool.user,
      lrmd_ipc_msg_id: 1,
      // The controller's response would be a bare acknowledgement beside the answer.
      lrmd_ipc_msg_flags: IpcFlag.proxied | (server === "crmd" || oneWay ? 0 : IpcFlag.response),
    };
    this.#notify(head, tag("lrmd_ipc_msg", {}, xml));
    return session;
  }

  #open(server: string): string {
    const session = `${++this.#counter}-${this.#ends.id}`;
    this.#notify({ lrmd_ipc_op: "new", lrmd_ipc_server: server, lrmd_ipc_session: session });
    return session;
  }

  #close(session: string): void {
    this.#sessions.delete(session);
    this.#notify({ lrmd_ipc_op: "destroy", lrmd_ipc_session: session });
  }

  #gone(id: number): void {
    this.#tools.delete(id);
    for (const [session, { tool }] of this.#sessions) if (tool === id) this.#close(session);
  }
}

function* watched(what: WatchCall): Conversation<WatchLine[]> {
  const lines: WatchLine[] = [];
  const cluster = what.cluster === true ? yield* info({}) : null;
  if (cluster?.ok) lines.push({ type: "cluster", info: cluster.value });
  const history = what.fencing === true ? yield* fenceHistory({}) : null;
  if (history?.ok) lines.push({ type: "fencing", entries: history.value.entries });
  const whole = what.cib === true ? yield* findInCib({}) : null;
  if (whole !== null) lines.push({ type: "cib", xml: printXml(whole) });
  return lines;
}
