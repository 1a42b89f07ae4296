/**
 * What every program of checks on machines needs. Its arguments are `STACK [CHECK …]`: `reference`,
 * or `local` with LAB_DEB=PACKAGE.deb. KEEP=1 leaves the machines up for a look.
 */
import { fencings, keepLogs, lab, unusable } from "./machines.ts";
import { makeCluster, makeMachines } from "./services.ts";

export interface Cluster {
  stack: string;
  nodes: string[];
  /** What the fence device did since this check began: `reboot node2`. */
  fenced: () => string[];
}

export interface Check {
  name: string;
  /** Leaves the cluster unfit for the next check, which gets a new one (as after any failure). */
  spoils?: boolean;
  /** Throws when something is wrong. A text that it returns is printed: what was seen. */
  run: (cluster: Cluster) => unknown;
}

export interface Plan {
  nodes: number;
  /** Machines whose pcsd know each other, and no cluster yet. Else: two links, started, with fencing. */
  bare?: boolean;
  /** The lab's root to use for a stack, where it needs more packages. */
  root?: (stack: string) => string;
  /** Run once on each new cluster. */
  prepare?: (cluster: Cluster) => unknown;
}

export function ensure(holds: boolean, otherwise: string): asserts holds {
  if (!holds) throw new Error(otherwise);
}

/** Runs the checks that the arguments name (none: all), prints a line each and sets the exit code. */
export async function runChecks(plan: Plan, checks: readonly Check[]): Promise<void> {
  const [stack = "local", ...wanted] = process.argv.slice(2);
  const chosen = choose(checks, wanted);
  const why = unusable();
  if (why !== null) return console.log(`SKIPPED: ${why}`);
  // The lab would install it over the originals.
  if (stack === "reference") delete process.env["LAB_DEB"];
  takeDownAtExit();
  let nodes: string[] | null = null;
  for (const check of chosen) {
    try {
      nodes ??= await bringUp(stack, plan);
      const seen = await check.run(fromNow(stack, nodes));
      console.log(`ok      ${stack} ${check.name}${typeof seen === "string" ? `: ${seen}` : ""}`);
      if (check.spoils === true) nodes = null;
    } catch (error) {
      console.log(`FAILED  ${stack} ${check.name}: ${(error as Error).message.slice(0, 2000)}`);
      console.log(`        logs: ${keepLogs(`${process.env["LAB_ID"]}-${stack}-${check.name}`)}`);
      process.exitCode = 1;
      // No cluster came up, or this one is to be looked at.
      if (nodes === null || process.env["KEEP"] !== undefined) return;
      nodes = null;
    }
  }
}

/** Ends the program at a name that is none: a misspelt check must not pass. */
export function choose<T extends { name: string }>(all: readonly T[], wanted: string[]): T[] {
  const names = all.map((one) => one.name);
  const unknown = wanted.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    console.error(`No check is called '${unknown}'. There are: ${names.join(" ")}`);
    process.exit(2);
  }
  return all.filter((one) => wanted.length === 0 || wanted.includes(one.name));
}

export function takeDownAtExit(): void {
  if (process.env["KEEP"] === undefined) process.on("exit", () => lab("down"));
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));
}

async function bringUp(stack: string, plan: Plan): Promise<string[]> {
  const root = plan.root?.(stack) ?? stack;
  const nodes = await (plan.bare === true ? makeMachines : makeCluster)(root, plan.nodes);
  await plan.prepare?.(fromNow(stack, nodes));
  return nodes;
}

function fromNow(stack: string, nodes: string[]): Cluster {
  const before = fencings().length;
  return { stack, nodes, fenced: () => fencings().slice(before) };
}
