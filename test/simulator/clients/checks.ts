import {
  type Attempt,
  Neighbours,
  type Report,
  Sampler,
  TICK_MS,
  type Watch,
} from "../../../internal/health/mod.ts";
import type { Machine, MachineContext } from "../machine.ts";
import { GATEWAY } from "./view.ts";

/** The host's part of one engine's health checks. A node's address on the clients' network is its name. */
export class SimulatedChecks {
  readonly #machine: Machine;
  readonly #context: MachineContext;
  readonly #tell: (id: number, report: Report) => void;
  readonly #watches = new Map<number, Watch>();

  constructor(
    machine: Machine,
    context: MachineContext,
    tell: (id: number, report: Report) => void,
  ) {
    this.#machine = machine;
    this.#context = context;
    this.#tell = tell;
  }

  set(id: number, watch: Watch | null): void {
    const isNew = !this.#watches.delete(id);
    if (watch === null) return;
    this.#watches.set(id, watch);
    if (!isNew) return;
    const { queue, random } = this.#context;
    const sampler = new Sampler(watch, this.#attempt(id), (report) =>
      queue.after(1, () => this.#tell(id, report)),
    );
    const tick = (): void => {
      if (!this.#watches.has(id)) return;
      if (!this.#machine.engine?.paused) sampler.tick();
      queue.after(TICK_MS, tick);
    };
    queue.after(random.between(1, TICK_MS), tick);
  }

  close(): void {
    this.#watches.clear();
  }

  #attempt(id: number): Attempt {
    const { name } = this.#machine;
    const { queue, world } = this.#context;
    const { clients } = world;
    const answers: string[] = [];
    const neighbours = new Neighbours("eth0", {
      ask: (other) =>
        clients.isConnected(name) && clients.isConnected(other) && answers.push(other),
      // This gateway drops pings.
      ping: () => undefined,
      answers: () => ({ heard: new Set(answers.splice(0)), hasEcho: false }),
    });
    return (done) => {
      const watch = this.#watches.get(id)!;
      if (watch.kind === "service") {
        const isForeign =
          "host" in watch.target &&
          watch.target.host !== "localhost" &&
          !world.where("address").includes(name);
        const isProgram = watch.target.type === "program";
        const path = isProgram ? "/" : watch.target.path;
        const answer = isForeign
          ? ({ code: "foreign-address", detail: "" } as const)
          : clients.answer(name, watch.resource, queue.nowMs, path);
        const hasEnded = isProgram && answer !== undefined && answer.code !== "silent";
        const miss = hasEnded ? ({ code: "exit", detail: "1" } as const) : answer;
        return queue.after(
          clients.busyMs.get(name) ?? 2,
          () => miss?.code === "silent" || done({ miss }),
        );
      }
      if (clients.unplugged.has(name)) done({ miss: { code: "no-carrier", detail: "eth0" } });
      else
        done({
          miss: neighbours.look(clients.hasGateway ? GATEWAY : undefined, watch.peers),
          address: name,
        });
      return () => undefined;
    };
  }
}
