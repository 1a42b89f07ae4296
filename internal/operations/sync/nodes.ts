/** The other nodes, as the sender of `muster sync` sees them. */

import { askNode } from "../../command-support/peers/mod.ts";
import { err, type Result, shell } from "../../foundations/base/mod.ts";
import type { SyncStep } from "../../reports/settings/mod.ts";
import { hasOnlyEnginesKey, signed } from "./proof.ts";
import { receive } from "./receive.ts";

/** Each of up to 10,000 files is flushed twice. */
const STEP_MS = 300_000;
/** A node that the cluster has lost gets this long to show that it has power. */
const OFFLINE_MS = 3_000;

export class SyncNodes {
  readonly #service: string;
  readonly #self: string;
  readonly #remote: readonly string[];
  readonly #draft: string | undefined;

  /** `draft` is the configuration that is going to bring the service. */
  constructor(service: string, self: string, remote: readonly string[], draft?: string) {
    this.#draft = draft;
    this.#remote = remote;
    this.#service = service;
    this.#self = self;
  }

  /** Why the node cannot take part now; null if it answers. */
  async silenceOf(node: string, isOnline: boolean): Promise<string | null> {
    const sign = await askNode(
      node,
      "agentStates",
      { agents: [] },
      isOnline ? 10 * OFFLINE_MS : OFFLINE_MS,
    );
    if (sign.ok) return null;
    const { cause, reason } = sign.error;
    return cause === "unauthorized" ? `${reason}; run '${shell`pcs host auth ${node}`}'` : reason;
  }

  /** The error names the node. */
  readonly ask = async (node: string, step: SyncStep): Promise<Result<unknown>> => {
    if (this.#remote.includes(this.#self) && !this.#remote.includes(node) && hasOnlyEnginesKey())
      return err(
        `${node} is a cluster node, which takes no files from a remote node; make the change there, and sync from there`,
      );
    const request = signed(
      { node, service: this.#service, draft: this.#draft, ...step },
      this.#remote.includes(node),
    );
    const asked =
      node === this.#self ? null : await askNode(node, "syncSettings", request, STEP_MS);
    if (asked?.ok === false) {
      const { cause, reason } = asked.error;
      return err(
        `${node} cannot be asked: ${cause === "older" ? "upgrade its muster first" : reason}`,
      );
    }
    const answer = (asked?.value as Result<unknown> | undefined) ?? (await receive(request));
    return answer.ok ? answer : err(`on ${node}, ${answer.error}`);
  };
}
