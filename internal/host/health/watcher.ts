import {
  type Attempt,
  type Report,
  Sampler,
  TICK_MS,
  type Vacancy,
  type Watch,
} from "../../engine/health/mod.ts";
import { rootPrefix } from "../os/mod.ts";
import { CANNOT_ASK, knock } from "./knock.ts";
import { Listeners } from "./listeners.ts";
import { Networks } from "./networks.ts";
import { runProgram } from "./program.ts";
import { request } from "./request.ts";
import { readRoutes } from "./routes.ts";
import { Vacancies } from "./vacancies.ts";

/** Runs all checks of this node from one timer, in the agents' thread. The engine hears only of changes. */
export class HealthWatcher {
  readonly #tell: (id: number, report: Report) => void;
  readonly #watches = new Map<number, Watch>();
  readonly #samplers = new Map<number, Sampler>();
  readonly #networks = new Networks();
  readonly #listeners = new Listeners();
  readonly #vacancies: Vacancies;
  #timer: Timer | undefined;
  #ticks = 0;

  constructor(tell: (id: number, report: Report) => void) {
    this.#tell = tell;
    this.#vacancies = new Vacancies(tell);
  }

  /** Begins, changes or with null ends a watch. */
  set(id: number, watch: Watch | Vacancy | null): void {
    if (watch?.kind === "vacancy") return this.#vacancies.begin(id, watch);
    if (watch === null) {
      this.#vacancies.end(id);
      this.#samplers.get(id)?.close();
      this.#samplers.delete(id);
      this.#watches.delete(id);
      return;
    }
    const before = this.#watches.get(id);
    if (
      watch.kind === "network" &&
      before?.kind === "network" &&
      watch.announcements !== before.announcements
    )
      this.#networks.announce(watch);
    this.#watches.set(id, watch);
    this.#timer ??= setInterval(() => this.#tick(), TICK_MS);
    if (watch.kind === "reach") this.#samplers.get(id)?.retime(watch);
    if (this.#samplers.has(id)) return;
    // All addresses are tried in the same tick, which wakes the thread once instead of once for each.
    const tick = watch.kind === "reach" ? this.#ticks : 0;
    const tell = (report: Report): void => this.#tell(id, report);
    this.#samplers.set(id, new Sampler(watch, this.#attemptOf(id), tell, tick));
  }

  close(): void {
    for (const id of this.#watches.keys()) this.set(id, null);
    this.#vacancies.close();
    this.#tick();
  }

  #tick(): void {
    this.#ticks += 1;
    this.#listeners.tick();
    this.#networks.tick();
    for (const sampler of this.#samplers.values()) sampler.tick();
    if (this.#samplers.size > 0) return;
    this.#networks.tick();
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  #attemptOf(id: number): Attempt {
    return (done) => {
      const watch = this.#watches.get(id)!;
      try {
        if (watch.kind === "network") done(this.#networks.look(watch));
        else if (watch.kind === "reach") {
          if (mayTry(watch.ip)) return knock(watch.ip, watch.port, done);
          done(CANNOT_ASK);
        } else if (watch.target.type === "program") return runProgram(watch, done);
        else {
          const { target, addresses } = watch;
          return request(target, ({ miss }) =>
            done({ miss: miss ?? this.#listeners.miss(target, addresses) }),
          );
        }
      } catch (error) {
        done({
          miss: { code: "cannot-ask", detail: (error as NodeJS.ErrnoException).code ?? "error" },
        });
      }
      return () => undefined;
    };
  }
}

/** A sandbox's addresses are made up and may belong to a stranger, so it tries them only in a network that has no way out. */
function mayTry(ip: string): boolean {
  if (ip.startsWith("127.")) return false;
  return rootPrefix() === "" || readRoutes(ip.includes(":")).every(({ length }) => length > 0);
}
