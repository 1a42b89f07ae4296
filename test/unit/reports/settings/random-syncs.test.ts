/**
 * Three administrators edit, delete, rename and take back, while nodes are off, clocks are wrong, and syncs from any
 * node fail or are killed. The judge knows only who has seen whose work. MUSTER_SEEDS runs more seeds.
 */
import { afterAll, expect, test } from "bun:test";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import fc from "fast-check";
import { type Machine, trio } from "./machines.ts";
import { sync, type Wishes } from "./syncs.ts";

// In memory, because waiting for a disk at each of some thousand flushes takes ten times as long.
const FOLDER = fs.mkdtempSync(`${fs.existsSync("/dev/shm") ? "/dev/shm" : tmpdir()}/muster-test-`);
afterAll(() => fs.rmSync(FOLDER, { recursive: true }));
const PATHS = ["a", "b", "c", "d"].map((name) => `/etc/shop/${name}.conf`);
const SEEDS = Number(process.env["MUSTER_SEEDS"] ?? 4);

/** What a person has done to a file. Null is its removal. */
interface Work {
  text: string | null;
  by: string;
}

class Desk {
  readonly machine: Machine;
  isOff = false;
  /** By path: all work that the node's copy builds on. */
  readonly seen = new Map<string, Set<Work>>();
  /** By path: the copies that it has had since it last agreed with a sender. A person may return to any. */
  readonly held = new Map<string, Work[]>();

  constructor(machine: Machine, first: Map<string, Work>) {
    this.machine = machine;
    for (const [path, work] of first) {
      this.seen.set(path, new Set([work]));
      this.held.set(path, [work]);
    }
  }

  text(path: string): string | null {
    return this.machine.tree()[path] ?? null;
  }

  /** The pieces of work that its copy can stand for. */
  current(path: string, text = this.text(path)): Work[] {
    return this.held.get(path)!.filter((work) => work.text === text);
  }

  did(path: string): void {
    const work = { text: this.text(path), by: this.machine.name };
    this.seen.get(path)!.add(work);
    this.held.get(path)!.push(work);
  }

  learn(path: string, from: Desk): void {
    for (const work of from.seen.get(path)!) this.seen.get(path)!.add(work);
    this.held.set(path, [...new Set([...this.held.get(path)!, ...from.current(path)])]);
  }
}

async function run(seed: number, isOld: boolean) {
  const dice = fc.sample(fc.noBias(fc.nat(9_999)), { seed, numRuns: 2_000 });
  const below = (n: number): number => dice.pop()! % n;
  const pick = <T>(all: readonly T[]): T => all[below(all.length)]!;
  const first = new Map(PATHS.map((path, n) => [path, { text: n < 2 ? "first" : null, by: "" }]));
  const tree = Object.fromEntries([...first].map(([path, { text }]) => [path, text]));
  const desks = trio(FOLDER, { ...tree, "/etc/shop/main": "" }).map((m) => new Desk(m, first));
  const tally = { lost: [] as string[], unasked: 0, asked: 0, agrees: false };

  async function syncFrom(sender: Desk, wishes: Wishes): Promise<void> {
    const others = desks.filter((each) => each !== sender && !each.isOff);
    const before = others.map(({ machine }) => machine.tree());
    let named: string[] = [];
    const agrees = (facts: string[]): boolean => {
      named = wishes.agrees?.(facts) ? facts : [];
      return named.length > 0;
    };
    const machines = others.map(({ machine }) => machine);
    const { isDone } = await sync(sender.machine, machines, { ...wishes, agrees, isOld });
    for (const path of PATHS) {
      const text = sender.text(path);
      for (const [n, other] of others.entries()) {
        const [was, { name }] = [before[n]![path] ?? null, other.machine];
        if (other.text(path) === was) continue;
        const works = other.current(path, was);
        // A node that puts files back drops only what a sync has brought.
        const isKnown =
          other.text(path) === text
            ? works.some((work) => sender.seen.get(path)!.has(work))
            : works.some(({ by }) => by !== name);
        const isNamed = named.some((fact) => fact.includes(path) && fact.includes(name));
        tally[isNamed ? "asked" : "unasked"] += 1;
        if (!isKnown && !isNamed) tally.lost.push(`seed ${seed}: '${was}' in ${path} on ${name}`);
      }
      const agreeing = others.filter((other) => other.text(path) === text);
      // Whoever has answered the question has seen that copy, even if the sync has not come to its node.
      const shown = others.filter(({ machine }) =>
        named.some((fact) => fact.includes(path) && fact.includes(machine.name)),
      );
      for (const other of new Set([...agreeing, ...shown])) sender.learn(path, other);
      for (const other of agreeing) other.learn(path, sender);
      if (isDone) for (const each of [sender, ...agreeing]) each.held.set(path, each.current(path));
    }
  }

  await syncFrom(desks[0]!, {});
  for (let step = 0; step < 60; step++) {
    const desk = pick(desks.filter(({ isOff }) => !isOff));
    const [{ machine }, path, other, kind] = [desk, pick(PATHS), pick(PATHS), below(20)];
    const [file, saved] = [machine.at(path), machine.at(`/root/${path.at(-6)}`)];
    const before = machine.tree();
    if (kind < 5) {
      fs.mkdirSync(machine.at("/root"), { recursive: true });
      if (fs.existsSync(file)) fs.renameSync(file, saved);
      machine.edit({ [path]: `edit ${step}` });
    } else if (kind < 6) machine.edit({ [path]: null });
    else if (kind < 7 && fs.existsSync(file)) fs.renameSync(file, machine.at(other));
    else if (kind < 9 && fs.existsSync(saved)) fs.renameSync(saved, file);
    else if (kind === 9) machine.skewS = pick([-86_400, -60, 0, 60, 86_400]);
    else if (kind === 10 || kind === 11) {
      const off = pick([desk, undefined]);
      for (const each of desks) each.isOff = each === off;
    } else if (kind > 11) {
      const trouble = pick([
        {},
        {},
        {},
        { steps: below(6) },
        { failsOn: pick(desks).machine.name },
      ]);
      await syncFrom(desk, { ...trouble, agrees: () => below(2) === 0 });
      continue;
    }
    for (const each of PATHS) if (desk.text(each) !== (before[each] ?? null)) desk.did(each);
  }
  // In the end, each administrator syncs once, and agrees to all that is asked.
  for (const desk of desks) desk.isOff = false;
  for (const desk of [...desks, ...desks]) await syncFrom(desk, { agrees: () => true });
  const copies = desks.map((desk) => JSON.stringify(PATHS.map((path) => desk.text(path))));
  return { ...tally, agrees: new Set(copies).size === 1 };
}

async function runAll(isOld: boolean) {
  const all: Awaited<ReturnType<typeof run>>[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) all.push(await run(seed, isOld));
  const sum = (key: "asked" | "unasked") => all.reduce((total, each) => total + each[key], 0);
  const figures = {
    lost: all.flatMap(({ lost }) => lost),
    seedsWithLoss: all.filter(({ lost }) => lost.length > 0).length,
    apart: all.filter(({ agrees }) => !agrees).length,
    asked: sum("asked"),
    unasked: sum("unasked"),
  };
  if (process.env["MUSTER_SEEDS"]) console.log({ ...figures, lost: figures.lost.length });
  return figures;
}

test(
  "no sync loses a person's work without a question that names the file, and all nodes agree in the end",
  async () => {
    const { lost, apart, asked, unasked } = await runAll(false);
    expect({ lost, apart }).toEqual({ lost: [], apart: 0 });
    // A sync that asked about everything would lose nothing either.
    expect(unasked).toBeGreaterThan(asked);
  },
  SEEDS * 60_000,
);

test(
  "the times alone, by which 0.7.0 went, lose work",
  async () => expect((await runAll(true)).lost).not.toEqual([]),
  SEEDS * 60_000,
);
