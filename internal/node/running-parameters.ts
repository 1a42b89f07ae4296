import { type OperationResult, OpStatus } from "../executor/mod.ts";

type Parameters = Record<string, string>;

const STARTS = new Set(["start", "migrate_from"]);
const RELOADS = new Set(["reload", "reload-agent"]);
/** Exit codes of a monitor: running or promoted, each also degraded. */
const ACTIVE = new Set([0, 8, 190, 191]);

/** A stop must take away the address or the mount that is there, not the one that is wanted now. */
export class RunningParameters {
  readonly #byResource = new Map<string, Parameters>();

  note({ request, status, rc, errno }: OperationResult): void {
    if (errno !== undefined || status === OpStatus.CANCELLED) return;
    const { resource, action, parameters } = request;
    const found = action === "monitor" && ACTIVE.has(rc) && !this.#byResource.has(resource);
    if (found || STARTS.has(action) || (RELOADS.has(action) && rc === 0)) {
      this.#byResource.set(resource, parameters);
    } else if (action === "stop" && rc === 0) this.forget(resource);
  }

  forget(resource: string): void {
    this.#byResource.delete(resource);
  }

  /** The resource's own parameters as it runs, and the meta-attributes that the DC sent. */
  forStop(resource: string, sent: Parameters): Parameters {
    const running = this.#byResource.get(resource);
    if (running === undefined) return sent;
    const isMeta = ([name]: [string, string]): boolean => name.startsWith("CRM_meta_");
    return Object.fromEntries([
      ...Object.entries(running).filter((entry) => !isMeta(entry)),
      ...Object.entries(sent).filter(isMeta),
    ]);
  }
}
