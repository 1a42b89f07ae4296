/**
 * A hurried administrator types daily commands at random: while all is well, with a node off, with a stale replica,
 * with a guest that cannot migrate, two at once, and killed at any step. Nobody says --force. The commands come from
 * the table of commands, so a new one is covered as soon as it declares an order.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { commands, ownCommands } from "../../cmd/commands.ts";
import { argumentsOf } from "../../internal/command-support/program/declaration.ts";
import { SeededRandom } from "../simulator/world/random.ts";
import { disagreements, type Typed } from "./judge.ts";
import { AGENT_TYPES, CONFIGURATION, NODES, SERVICES, settingsOf, World } from "./world.ts";

/** Three nodes with fencing, and with the settings of `muster init`. */
export interface Ground {
  /** One folder, as this process and as the nodes see it. */
  folder: { here: string; there: string };
  /** The code is null if a signal has ended the line. */
  run(node: string, line: string): Promise<{ code: number | null; stdout: string; stderr: string }>;
  /** Puts an executable file on all nodes. */
  install(path: string, text: string): void;
  /** The node stays off until `boot`. */
  powerOff(node: string): void;
  boot(node: string): void;
}

export const CONDITIONS = [
  "well",
  "node off",
  "stale replica",
  "unfit node",
  "closed port",
  "two at once",
  "killed",
] as const;
type Condition = (typeof CONDITIONS)[number];

export interface Plan {
  seed: number;
  count: number;
  /** The rounds take these in turn. */
  conditions?: readonly Condition[];
  tell?(line: string): void;
}

export interface Tally {
  typed: number;
  /** By exit code, or `killed`. */
  endings: Record<string, number>;
  acknowledged: number;
  faults: string[];
}

const PER_ROUND = 5;
/** A dead command's bans last for 30 s, or longer if its node was overloaded. */
const RECOVERY_MS = 180_000;

/** The service that a condition is about. */
const FOCUS: Partial<Record<Condition, string>> = {
  "stale replica": "db",
  "unfit node": "vm",
  "closed port": "vm",
};

export async function hurry(ground: Ground, plan: Plan): Promise<Tally> {
  using world = new World(ground.folder.here);
  return await new Administrator(ground, world, plan).work();
}

class Administrator {
  readonly #ground: Ground;
  readonly #world: World;
  readonly #plan: Plan;
  readonly #random: SeededRandom;
  readonly #tally: Tally = { typed: 0, endings: {}, acknowledged: 0, faults: [] };
  #forms: { verb: string; args: ReturnType<typeof argumentsOf> }[] = [];
  #nodes = NODES;
  /** The services that a command of this round has named for a stop. */
  #stopped = new Set<string>();
  #wasDown = new Set<string>();
  #isWell = true;
  /** The node that the round's condition is about. */
  #odd = "node3";
  /** Half of the round's commands move or restart this service, or empty its node. */
  #focus = "web";

  constructor(ground: Ground, world: World, plan: Plan) {
    this.#ground = ground;
    this.#world = world;
    this.#plan = plan;
    this.#random = new SeededRandom(plan.seed);
  }

  async work(): Promise<Tally> {
    await this.#setUp();
    const { count, seed, conditions = CONDITIONS } = this.#plan;
    for (let round = seed; this.#tally.typed < count; round += 1) {
      const condition = conditions[round % conditions.length]!;
      await this.#begin(condition);
      const end = Math.min(count, this.#tally.typed + PER_ROUND);
      while (this.#tally.typed < end) if (!(await this.#turn(condition))) break;
      await this.#restore();
    }
    return { ...this.#tally, acknowledged: this.#world.acknowledged };
  }

  async #must(line: string): Promise<string> {
    const { code, stdout, stderr } = await this.#ground.run(this.#nodes[0]!, line);
    if (code !== 0) throw new Error(`${line}\n${stdout}${stderr}`);
    return stdout;
  }

  async #until(holds: () => boolean | Promise<boolean>): Promise<boolean> {
    for (
      const endMs = performance.now() + RECOVERY_MS;
      performance.now() < endMs;
      await Bun.sleep(500)
    )
      if (await holds()) return true;
    return false;
  }

  async #setUp(): Promise<void> {
    const { folder, install, run } = this.#ground;
    const agent = readFileSync(join(import.meta.dir, "agent.sh"), "utf8").replace(
      "@WORLD@",
      folder.there,
    );
    for (const type of AGENT_TYPES) install(`/usr/lib/ocf/resource.d/hurried/${type}`, agent);
    for (const service of Object.keys(SERVICES)) install(settingsOf(service), "first");
    await Bun.write(join(folder.here, "services.yaml"), CONFIGURATION);
    await this.#must(`muster apply --yes --force --wait=300 ${folder.there}/services.yaml`);
    for (const [verb, { forms }] of await ownCommands()) {
      // An earlier release lacks some.
      const isOrder =
        commands[verb]!.steps?.includes("order") &&
        (await run("node1", `muster ${verb} --help`)).code === 0;
      if (isOrder) this.#forms.push({ verb, args: argumentsOf(forms[""]!) });
    }
    await this.#restore();
    // The guide's first step, after which any node may be the sender.
    if (this.#forms.some(({ verb }) => verb === "sync"))
      for (const service of Object.keys(SERVICES))
        await this.#must(`muster sync ${service} --no-reload`);
  }

  async #begin(condition: Condition): Promise<void> {
    const world = this.#world;
    this.#plan.tell?.(`--- ${condition}`);
    this.#isWell = condition === "well";
    this.#focus = FOCUS[condition] ?? this.#random.pick(Object.keys(SERVICES));
    const busy = world.server(FOCUS[condition] ?? "news");
    this.#odd = this.#random.pick(NODES.filter((node) => node !== busy));
    const odd = this.#odd;
    if (condition === "unfit node") world.set(`unfit.${odd}`, true);
    if (condition === "closed port") world.set("closed", true);
    if (condition === "stale replica") {
      world.breakReplica(odd);
      await this.#until(async () =>
        (await this.#must(`attrd_updater -Q -n readable -N ${odd}`)).includes('value="0"'),
      );
    }
    if (condition !== "node off") return;
    world.powerOff(odd, () => this.#ground.powerOff(odd));
    this.#nodes = NODES.filter((node) => node !== odd);
    await this.#until(async () => (await this.#must("crm_mon -1")).includes(`OFFLINE: [ ${odd} ]`));
    await this.#until(() => this.#down().length === 0);
    await this.#must("crm_resource --wait");
  }

  /** Ends all that the round has done. The newest change is then the creation of a service, which no undo may cost. */
  async #restore(): Promise<void> {
    const world = this.#world;
    for (const name of ["closed", ...NODES.flatMap((node) => [`unfit.${node}`, `broken.${node}`])])
      world.set(name, false);
    const ids = Object.values(SERVICES)
      .flat()
      .filter((id) => id !== "news")
      .join(" ");
    await this.#must(`for name in maintenance target-role; do cibadmin --delete-all --force --xpath "//nvpair[@name='$name']"; done
      pcs property set maintenance-mode=false; pcs node unstandby --all; pcs resource enable ${ids}`);
    if (this.#nodes !== NODES) this.#ground.boot(this.#odd);
    this.#nodes = NODES;
    await this.#until(async () =>
      (await this.#ground.run("node1", "crm_mon -1")).stdout.includes(
        "Online: [ node1 node2 node3 ]",
      ),
    );
    await this.#must(`for id in $(cibadmin -Q -o constraints | grep -o 'rsc_location [^>]*id="cli-[^"]*' | sed 's/.*id="//'); do pcs constraint delete $id; done
      pcs resource cleanup; pcs resource delete news; crm_resource --wait; pcs resource create news ocf:hurried:program meta settings-files=${settingsOf("news")} --wait=120`);
    this.#stopped.clear();
    const isWhole = () => this.#down().length === 0 && world.nodesOf("db").length === 3;
    if (!(await this.#until(isWhole)))
      throw new Error(`not restored: ${this.#down()}\n${await this.#must("crm_mon -1rfA")}`);
    await this.#until(
      async () => !(await this.#must("attrd_updater -Q -A -n readable")).includes('value="0"'),
    );
    await this.#must("crm_resource --wait");
  }

  #down(): string[] {
    return Object.keys(SERVICES).filter((each) => this.#world.server(each) === null);
  }

  #draw(condition: Condition): Pick<Typed, "verb" | "args"> & { line: string } {
    const random = this.#random;
    const focus = this.#focus;
    // Only these commands have steps enough to be killed between them.
    const isAimed = random.chance(condition === "killed" ? 0.8 : 0.5);
    const aimed = this.#forms.filter(({ verb }) => /^(move|standby|restart)$/.test(verb));
    const form = random.pick(isAimed ? aimed : this.#forms);
    const service = isAimed ? focus : random.pick(Object.keys(SERVICES));
    const drawn = random.pick(NODES);
    const node = !isAimed
      ? drawn
      : form.args[0]!.name === "NODE"
        ? (this.#world.server(focus) ?? drawn)
        : this.#odd;
    const args = form.args.flatMap(({ name, isOptional }, at) => {
      const kind = random.pick(name.split("|"));
      if (isOptional && at > 0 && random.chance(form.verb === "move" ? 0.3 : 0.8)) return [];
      return { SERVICE: [service], NODE: [node] }[kind] ?? [];
    });
    const yes = random.chance(0.5) || args.length === 0 ? ["--yes"] : [];
    return { verb: form.verb, args, line: ["muster", form.verb, ...args, ...yes].join(" ") };
  }

  async #type(condition: Condition, turn: number): Promise<Typed> {
    const { verb, args, line } = this.#draw(condition);
    const node = this.#random.pick(this.#nodes);
    const pidFile = `${this.#ground.folder.there}/pid-${turn}`;
    const [steps, delayMs] = [this.#random.between(1, 3), this.#random.between(0, 500)];
    if (verb === "sync")
      await this.#ground.run(
        node,
        `echo ${this.#tally.typed} >$MUSTER_ROOT${settingsOf(args[0]!)}`,
      );
    const begun = this.#world.happenings.length;
    this.#tally.typed += 1;
    if (verb === "stop") this.#stopped.add(args[0]!);
    let isOver = false;
    const running = this.#ground.run(node, `echo $$ >${pidFile}; exec ${line}`).finally(() => {
      isOver = true;
    });
    if (condition === "killed") {
      while (!isOver && this.#world.happenings.length < begun + steps) await Bun.sleep(50);
      await Bun.sleep(delayMs);
      if (!isOver) await this.#ground.run(node, `kill -KILL $(cat ${pidFile})`);
    }
    const ran = await running;
    const code = ran.code !== null && ran.code > 2 ? null : ran.code;
    const last = ran.stdout.trimEnd().split("\n").at(-1)!;
    const ending = `${code ?? "killed"}`;
    this.#tally.endings[ending] = (this.#tally.endings[ending] ?? 0) + 1;
    this.#plan.tell?.(
      `${node}# ${line}: ${ending} ${code === 2 ? ran.stderr.trim().split("\n").at(-1) : last}`,
    );
    return { verb, args, code, last, output: ran.stdout + ran.stderr };
  }

  /** Nobody can blame a command for a service that was stopped by name, or whose nodes were all put into standby. */
  async #excused(condition: Condition): Promise<string[]> {
    const xml = await this.#must("crm_mon -1 --output-as=xml");
    const usable = this.#nodes.filter(
      (node) => !new RegExp(`<node name="${node}"[^>]* standby="true"`).test(xml),
    );
    const fit = usable.filter((node) => node !== this.#odd);
    const hasNoNode = (service: string): boolean => {
      if (service === "db") return !usable.some((node) => this.#world.isCurrent(node));
      return (condition === "unfit node" && service === "vm" ? fit : usable).length === 0;
    };
    // What is stopped in maintenance, or beside a node in maintenance, cannot be started there.
    const isHeld = /maintenance(_mode)?="true"/.test(xml);
    return Object.keys(SERVICES).filter(
      (each) => this.#stopped.has(each) || hasNoNode(each) || (isHeld && this.#wasDown.has(each)),
    );
  }

  /** False after a fault, which ends the round. */
  async #turn(condition: Condition): Promise<boolean> {
    const world = this.#world;
    const [begun, copies] = [world.happenings.length, world.nodesOf("web").length];
    this.#wasDown = new Set(this.#down());
    const typed = await Promise.all(
      (condition === "two at once" ? [0, 1] : [0]).map((turn) => this.#type(condition, turn)),
    );
    const faults: string[] = [];
    const [first] = typed;
    world.catchUp();
    if (typed.length === 1 && first!.code !== null) {
      const happened = world.happenings.slice(begun);
      const seen = {
        happened,
        copies,
        wasWell: this.#isWell,
        isNodeOff: this.#nodes !== NODES,
        excused: await this.#excused(condition),
      };
      faults.push(...disagreements(first!, seen, world));
      if (
        first!.verb === "stop" &&
        first!.code === 0 &&
        this.#isWell &&
        (await this.#ground.run(this.#nodes[0]!, "muster status")).code === 2
      )
        faults.push("the status is critical after a stop");
    }
    if (typed.some(({ verb, code }) => code !== 2 && !/^(move|restart|reload)$/.test(verb)))
      this.#isWell = false;
    const lacking = async () => {
      const excused = await this.#excused(condition);
      return this.#down().filter((each) => !excused.includes(each));
    };
    const isClean = async () =>
      !/<muster_job|-on-muster-job-/.test(await this.#must("cibadmin -Q"));
    if (!(await this.#until(isClean))) faults.push("its lock or a ban has not expired");
    await this.#must("crm_resource --wait");
    if (!(await this.#until(async () => (await lacking()).length === 0)))
      faults.push(`${await lacking()} stays down, although nobody has stopped it`);
    faults.push(...world.harm.splice(0));
    const lines = typed
      .map(({ verb, args }) => `'muster ${[verb, ...args].join(" ")}'`)
      .join(" and ");
    for (const fault of faults) {
      this.#tally.faults.push(
        `seed ${this.#plan.seed}, command ${this.#tally.typed}, ${condition}, ${lines}: ${fault}`,
      );
      this.#plan.tell?.(`FAULT: ${fault}\n${typed.map(({ output }) => output).join("\n")}`);
    }
    return faults.length === 0;
  }
}
