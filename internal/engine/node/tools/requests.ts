import { ExitCode, Limits } from "../../../foundations/base/mod.ts";
import { CibFailures, recordedNodeName } from "../../../foundations/cib/mod.ts";
import { XPathLimitError } from "../../../foundations/xml/mod.ts";
import { Complaints } from "../complaints.ts";
import type { Parts } from "../parts.ts";
import type { Peer } from "../types.ts";
import { admit } from "./admit.ts";
import { type Asked, failed, type Handler, tooMany } from "./asked.ts";
import { attributeClearFailures, attributeQuery, attributeUpdate } from "./attributes.ts";
import { needsRing } from "./calls.ts";
import { cib } from "./cib.ts";
import {
  fence,
  fenceConfirm,
  fenceDeviceAction,
  fenceDevices,
  fenceHistory,
  fenceHistoryCleanup,
} from "./fencing.ts";
import type { LocalCommand } from "./local.ts";
import {
  controllerStatus,
  info,
  refreshCheck,
  removeNode,
  shareCheck,
  shutdown,
  waitIdle,
} from "./nodes.ts";
import { historyDelete, reprobe, resourceFail } from "./resources.ts";
import { permitted } from "./rights.ts";
import { aclPeer } from "./views.ts";

/** The commands are those of calls.ts: there is no handler without a schema and a right. */
const HANDLERS: { [K in LocalCommand]: Handler<K> } = {
  cib,
  info,
  attributeUpdate,
  attributeQuery,
  attributeClearFailures,
  historyDelete,
  resourceFail,
  reprobe,
  waitIdle,
  controllerStatus,
  removeNode,
  fence,
  fenceConfirm,
  fenceHistory,
  fenceHistoryCleanup,
  fenceDevices,
  fenceDeviceAction,
  refreshCheck,
  shareCheck,
  shutdown,
};

/** The tools' endpoint: each request is checked, held to its right, and given to its handler. */
export class Requests {
  readonly #parts: Parts;
  readonly #open = new Map<number, Asked>();
  readonly #refusals = new Complaints((line) => this.#parts.effects.log("warning", line));

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  handle(id: number, command: LocalCommand, body: unknown, peer: Peer): void {
    const asked: Asked = {
      peer,
      answer: (answer) => {
        if (this.#open.get(id) !== asked) return;
        this.#open.delete(id);
        this.#parts.effects.emit({ type: "answer", id, answer });
      },
    };
    this.#open.set(id, asked);
    this.guarded(asked, () => this.#dispatch(command, body, asked));
  }

  gone(id: number): void {
    this.#open.get(id)?.onGone?.();
    this.#open.delete(id);
  }

  /** Work for a request. If it throws, the tool hears of it. */
  guarded(asked: Asked, work: () => void): void {
    try {
      work();
    } catch (error) {
      if (error instanceof XPathLimitError) {
        return asked.answer(failed({ ...CibFailures.tooCostly, message: error.message }));
      }
      const message = "Internal error: see pacemaker.log";
      asked.answer(failed({ code: ExitCode.SOFTWARE, message, legacy: -1 }));
      this.#parts.tripped(error);
    }
  }

  /** As in Pacemaker, a node's name counts in any case of letters. */
  #spelled(node: string): string {
    if (this.#parts.names.configured.some(({ name }) => name === node)) return node;
    return recordedNodeName(this.#parts.cib, node) ?? node;
  }

  #numbered(nodeId: unknown): string | null {
    const nodes = this.#parts.cib.first("configuration")?.first("nodes");
    return nodes?.child("node", String(nodeId))?.get("uname") ?? null;
  }

  #dispatch<K extends LocalCommand>(command: K, body: unknown, asked: Asked<K>): void {
    const { group, now } = this.#parts;
    const admitted = admit(command, body, aclPeer(this.#parts.cib, asked.peer));
    if (!admitted.ok) return asked.answer(failed(admitted.error));
    const { call, peer } = admitted.value;
    asked.peer = peer;
    // What is removed may be the former spelling of a node that stays.
    if ("node" in call && command !== "removeNode") call.node = this.#spelled(call.node as string);
    if ("nodeId" in call && "node" in call) call.node = this.#numbered(call.nodeId) ?? call.node;
    if (!permitted(this.#parts, command, call, peer)) {
      this.#refusals.tell(`Refused ${command} of ${peer.user}: permission denied`, now.monotonicMs);
      return asked.answer(failed(CibFailures.accessDenied));
    }
    if (group.backlog >= Limits.backlog && needsRing(command, call))
      return asked.answer(tooMany("changes"));
    HANDLERS[command](this.#parts, call, asked);
  }
}
