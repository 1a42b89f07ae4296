/** The other nodes, as the sender of `muster sync` sees them. */

import type { Copier } from "../../administration/daily/mod.ts";
import { askNode } from "../../command-support/peers/mod.ts";
import { err, type Result, shell } from "../../foundations/base/mod.ts";
import type { SyncStep } from "../../reports/settings/mod.ts";
import type { NodeChanges } from "./plan.ts";
import { signed } from "./proof.ts";
import { receive, reloadUnits } from "./receive.ts";

/** Each of up to 10,000 files is flushed twice. */
const STEP_MS = 300_000;
/** A node that the cluster has lost gets this long to show that it has power. */
const OFFLINE_MS = 3_000;

export class SyncNodes {
  readonly #service: string;
  readonly #self: string;

  constructor(service: string, self: string) {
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
  async ask(node: string, step: SyncStep): Promise<Result<unknown>> {
    const request = signed({ node, service: this.#service, ...step });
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
  }

  copier(changes: ReadonlyMap<string, NodeChanges>, print: (line: string) => void): Copier {
    const failureOf = (answer: Result<unknown>): string | null => (answer.ok ? null : answer.error);
    const paths = [...changes.values()].flatMap(({ offer }) =>
      offer.changes.map(({ path }) => path),
    );
    return {
      test: async (node) =>
        // Whoever has edited a unit here may not have told systemd.
        (node === this.#self ? await reloadUnits(paths) : null) ??
        failureOf(await this.ask(node, { step: "test" })),
      copy: async (node) =>
        failureOf(await this.ask(node, { step: "write", offer: changes.get(node)!.offer })),
      keep: async (node) => {
        const kept = await this.ask(node, { step: "keep" });
        if (kept.ok && kept.value !== null) print(`${node} has its former files in ${kept.value}`);
        return failureOf(kept);
      },
      putBack: async (node) => {
        const back = await this.ask(node, { step: "put-back" });
        if (!back.ok) print(`${node} may STILL HAVE the new files: ${back.error}`);
        else
          print(back.value ? `${node} has got its files back.` : `No file has changed on ${node}.`);
        return back.ok && back.value === true;
      },
    };
  }
}
