import { Limits } from "../../../foundations/base/mod.ts";
import { isPrivileged } from "../../../foundations/cib/mod.ts";
import { tooMany } from "../tools/asked.ts";
import type { LocalAnswer, LocalCommand, WatchLine } from "../tools/local.ts";
import type { Peer } from "../types.ts";
import { ToolFlow } from "./flow.ts";
import type { RemoteLink } from "./link.ts";
import type { FromTool, ToRemote } from "./messages.ts";

/** Ids of what remote tools ask, apart from those of this node's own. */
const FIRST_ID = 2 ** 40;

export interface RemoteToolsOptions {
  request(id: number, command: LocalCommand, body: unknown, peer: Peer): void;
  requestGone(id: number): void;
  watch(id: number, what: unknown, peer: Peer): void;
  watchGone(id: number): void;
}

/** Tools on remote nodes: they are answered by this node, over their connection. */
export class RemoteTools {
  readonly #options: RemoteToolsOptions;
  readonly #tell: (link: RemoteLink, message: ToRemote) => void;
  /** Open requests and watches by our id. */
  readonly #asked = new Map<
    number,
    { link: RemoteLink; id: number; privileged: boolean; begin(): void }
  >();
  readonly #flows = new Map<RemoteLink, ToolFlow>();
  #counter = 0;

  constructor(options: RemoteToolsOptions, tell: (link: RemoteLink, message: ToRemote) => void) {
    this.#options = options;
    this.#tell = tell;
  }

  message(link: RemoteLink, message: FromTool): void {
    switch (message.kind) {
      case "request":
      case "watch":
        this.#ask(link, message);
        return;
      case "request-gone":
        this.#options.requestGone(this.#forget(link, message.id));
        return;
      case "watch-gone":
        this.#flow(link).watchGone(message.id);
        this.#options.watchGone(this.#forget(link, message.id));
        return;
    }
  }

  #ask(link: RemoteLink, message: Extract<FromTool, { user: string }>): void {
    const { id, user, groups, pid } = message;
    // Counted apart, or a member could make the agents there fail.
    const privileged = isPrivileged(user);
    const open = [...this.#asked.values()].filter(
      (asked) => asked.link === link && asked.privileged === privileged,
    );
    if (open.length >= Limits.remoteRequests) {
      return this.#tell(link, { kind: "answer", id, answer: tooMany("requests") });
    }
    this.#counter += 1;
    const ours = FIRST_ID + this.#counter;
    const peer = { user, ...(groups && { groups }), pid, remote: link.name };
    const begin = (): void =>
      message.kind === "watch"
        ? this.#options.watch(ours, message.what, peer)
        : this.#options.request(ours, message.command, message.body, peer);
    this.#asked.set(ours, { link, id, privileged, begin });
    begin();
  }

  #flow(link: RemoteLink): ToolFlow {
    const flow = this.#flows.get(link) ?? new ToolFlow((message) => this.#tell(link, message));
    this.#flows.set(link, flow);
    return flow;
  }

  /** The remote node has read what was sent to its tools. */
  receipt(link: RemoteLink): void {
    this.#flow(link).receipt();
  }

  #forget(link: RemoteLink, id: number): number {
    for (const [ours, asked] of this.#asked) {
      if (asked.link !== link || asked.id !== id) continue;
      this.#asked.delete(ours);
      return ours;
    }
    return -1;
  }

  /** The connection is gone, and its tools with it. */
  gone(link: RemoteLink): void {
    this.#flows.delete(link);
    for (const [id, asked] of this.#asked) {
      if (asked.link !== link) continue;
      this.#asked.delete(id);
      this.#options.requestGone(id);
      this.#options.watchGone(id);
    }
  }

  /** True when it was a remote tool that had asked. */
  answer(id: number, answer: LocalAnswer): boolean {
    if (id < FIRST_ID) return false;
    const asked = this.#asked.get(id);
    this.#asked.delete(id);
    if (asked !== undefined) this.#flow(asked.link).answer(asked.id, answer);
    return true;
  }

  line(id: number, line: WatchLine): boolean {
    if (id < FIRST_ID) return false;
    const asked = this.#asked.get(id);
    if (asked === undefined) return true;
    this.#flow(asked.link).line(asked.id, line, () => {
      this.#options.watchGone(id);
      asked.begin();
    });
    return true;
  }
}
