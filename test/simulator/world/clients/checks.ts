import {
  AddressQuestions,
  type Attempt,
  Neighbours,
  QUESTION_MS,
  type Report,
  Sampler,
  TICK_MS,
  type Vacancy,
  type Watch,
} from "../../../../internal/engine/health/mod.ts";
import { addressOf } from "../../../../internal/foundations/cib/mod.ts";
import type { Machine, MachineContext } from "../machine.ts";
import { GATEWAY } from "./view.ts";

type Checking = Pick<Machine, "name"> & {
  engine?: { paused: boolean } | null;
  node: Machine["node"];
};
type Surroundings = Pick<MachineContext, "queue" | "random" | "world" | "isAnswered">;

/** The host's part of one engine's health checks. A node's address on the clients' network is its name. */
export class SimulatedChecks {
  readonly #machine: Checking;
  readonly #context: Surroundings;
  readonly #tell: (id: number, report: Report) => void;
  readonly #watches = new Map<number, Watch>();
  readonly #samplers = new Map<number, Sampler>();
  readonly #questions: AddressQuestions;
  /** The ids of their watches, by address. */
  readonly #vacancies = new Map<string, number>();
  #isAsking = false;

  constructor(
    machine: Checking,
    context: Surroundings,
    tell: (id: number, report: Report) => void,
  ) {
    this.#machine = machine;
    this.#context = context;
    this.#tell = tell;
    const { clients } = context.world;
    const answers: string[] = [];
    const ask = (ip: string): boolean => {
      if (clients.isConnected(machine.name) && context.isAnswered(this.#resourceOf(ip)))
        answers.push(ip);
      return !clients.unplugged.has(machine.name);
    };
    this.#questions = new AddressQuestions(
      { ask, heard: () => new Set(answers.splice(0)) },
      (ip, state) => {
        const id = this.#vacancies.get(ip)!;
        context.queue.after(1, () => tell(id, { state }));
      },
    );
  }

  set(id: number, watch: Watch | Vacancy | null): void {
    if (watch?.kind === "vacancy") return this.#ask(id, watch);
    for (const [ip, each] of this.#vacancies)
      if (each === id && this.#vacancies.delete(ip)) this.#questions.end(ip);
    const before = this.#watches.get(id);
    const isNew = !this.#watches.delete(id);
    if (watch === null) return;
    if (
      watch.kind === "network" &&
      before?.kind === "network" &&
      watch.announcements !== before.announcements
    )
      this.#announce(watch.ip);
    this.#watches.set(id, watch);
    this.#samplers.get(id)?.retime(watch);
    if (!isNew) return;
    const { queue, random } = this.#context;
    const sampler = new Sampler(watch, this.#attempt(id), (report) =>
      queue.after(1, () => this.#tell(id, report)),
    );
    this.#samplers.set(id, sampler);
    const tick = (): void => {
      if (!this.#watches.has(id)) return void this.#samplers.delete(id);
      if (!this.#machine.engine?.paused) sampler.tick();
      queue.after(TICK_MS, tick);
    };
    queue.after(random.between(1, TICK_MS), tick);
  }

  close(): void {
    this.#watches.clear();
    this.#vacancies.clear();
  }

  #announce(ip: string): void {
    const { name } = this.#machine;
    const { world } = this.#context;
    if (world.runs(name, this.#resourceOf(ip)))
      for (const tell of world.clients.onAnnounced) tell(name);
  }

  #resourceOf(ip: string): string {
    const primitives = this.#machine.node?.cib.descendants("primitive") ?? [];
    return primitives.find((each) => addressOf(each)?.ip === ip)?.id ?? "";
  }

  #ask(id: number, { ip }: Vacancy): void {
    this.#vacancies.set(ip, id);
    this.#questions.begin(ip);
    if (this.#isAsking) return;
    const tick = (): void => {
      this.#isAsking = this.#vacancies.size > 0;
      if (!this.#isAsking) return;
      if (!this.#machine.engine?.paused) this.#questions.tick();
      this.#context.queue.after(QUESTION_MS, tick);
    };
    this.#isAsking = true;
    this.#context.queue.after(20, tick);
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
      if (watch.kind === "reach") {
        const [holder = ""] = world.where(this.#resourceOf(watch.ip));
        const isOpen = holder !== "" && !clients.shutOut.has(holder) && !clients.barred.has(name);
        const isReached = isOpen && [name, holder].every((each) => clients.isConnected(each));
        return queue.after(2, () => isReached && done({}));
      }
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
