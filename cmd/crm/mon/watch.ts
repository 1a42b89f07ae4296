import { spawn } from "node:child_process";
import { cibPath } from "../../../internal/command-support/crm/mod.ts";
import { watchEngine } from "../../../internal/host/clients/mod.ts";

/** Waits for the next change, at most `intervalMs` where nothing tells of changes. */
export class ChangeFeed {
  readonly #intervalMs: number;
  #changed = false;
  #wake: (() => void) | null = null;
  #live = false;

  constructor(intervalMs: number) {
    this.#intervalMs = intervalMs;
  }

  /** Starts listening to the engine, where there is one to listen to. */
  listen(onPatch?: (xml: string) => void): void {
    if (cibPath() !== null) return;
    void this.#follow(onPatch);
  }

  async #follow(onPatch?: (xml: string) => void): Promise<void> {
    for (;;) {
      const reached = await watchEngine({ cib: true, fencing: true, cluster: true }, (line) => {
        this.#live = true;
        if (line.type === "patch") onPatch?.(line.xml);
        if (line.type !== "alive") this.#note();
      });
      this.#live = false;
      this.#note();
      if (!reached) await Bun.sleep(this.#intervalMs);
    }
  }

  #note(): void {
    this.#changed = true;
    this.#wake?.();
  }

  /** Resolves after a change; several in short order count as one. */
  async next(): Promise<void> {
    if (!this.#changed) {
      await new Promise<void>((resolve) => {
        const timer = this.#live ? null : setTimeout(resolve, this.#intervalMs);
        this.#wake = () => {
          if (timer !== null) clearTimeout(timer);
          resolve();
        };
      });
      this.#wake = null;
    }
    await Bun.sleep(200);
    this.#changed = false;
  }
}

const DETACHED = "MUSTER_DETACHED";

/** Whether {@link detach} has started this process. What it starts in turn does not inherit that. */
export function takeDetached(): boolean {
  const detached = process.env[DETACHED] !== undefined;
  delete process.env[DETACHED];
  return detached;
}

/** Starts this program again, detached from the terminal. */
export function detach(argv: string[]): number | undefined {
  const child = spawn(process.execPath, ["crm_mon", ...argv], {
    argv0: "muster",
    env: { ...process.env, [DETACHED]: "1" },
    detached: true,
    stdio: "ignore",
  });
  child.unref();
  return child.pid;
}
