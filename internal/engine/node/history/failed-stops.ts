/** The entries of a failed stop take those of the operation before it, so they have to tell what may be left of a role. */
import { Ocf } from "../../../foundations/base/mod.ts";
import {
  isUndemoted,
  isUnprobed,
  UNDEMOTED,
  UNPROBED,
  WAS_PROMOTED,
  wasPromoted,
} from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { OperationRecord } from "../../controller/mod.ts";
import { OpStatus } from "../../executor/mod.ts";

const TELLING_ROLE = new Set(["monitor", "demote", "stop"]);
const AS_PROMOTED: readonly number[] = [Ocf.promoted, Ocf.failedPromoted, Ocf.degradedPromoted];
const AS_NOT_PROMOTED: readonly number[] = [Ocf.ok, Ocf.notRunning, Ocf.degraded];
/** After these answers of a probe the cluster promotes another instance. */
const AS_ABSENT: readonly number[] = [Ocf.notInstalled, Ocf.invalidParam];

export class FailedStops {
  /** Resources that may still be promoted. This outlasts a refresh, whose probe may fail. */
  readonly #promoted = new Set<string>();

  follow({ resource, task, intervalMs, status, rc }: OperationRecord): void {
    // A promotion that fails may have taken effect. A demotion may be all that a new driver has seen of the role.
    if (task === "promote" || task === "demote") this.#promoted.add(resource);
    if (task === "monitor" && intervalMs === 0 && AS_ABSENT.includes(rc))
      this.#promoted.delete(resource);
    if (status !== OpStatus.DONE || !TELLING_ROLE.has(task)) return;
    if (AS_PROMOTED.includes(rc)) this.#promoted.add(resource);
    else if (AS_NOT_PROMOTED.includes(rc)) this.#promoted.delete(resource);
  }

  /** `last` is the last operation that another driver has recorded. */
  adopt(resource: string, last: Element | undefined): void {
    if (wasPromoted(last)) this.#promoted.add(resource);
  }

  /** `before` is the entry that `stop` replaces. */
  mark(resource: string, before: Element | undefined, stop: Element[]): void {
    for (const entry of stop) {
      if (isUndemoted(before)) entry.set(UNDEMOTED, "true");
      if (isUnprobed(before)) entry.set(UNPROBED, "true");
      if (this.#promoted.has(resource)) entry.set(WAS_PROMOTED, "true");
    }
  }
}
