/** Plants a deliberate bug in a temporary copy of the sources, and lets the simulator look for it. */
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

export interface Edit {
  /** Below internal/. */
  file: string;
  from: string;
  to: string;
}

export interface Bug extends Edit {
  name: string;
  /** Where more than one thing stands against it: the others, each in a file of its own. */
  also?: readonly Edit[];
  /** A test looks for it instead: its file below test/, and a pattern for its name. */
  test?: readonly [file: string, name: string];
  /** The step of an argument in internal/safety.md that it takes out, such as `lease 3`. It needs a `test`, and CI hunts it. */
  step?: string;
  /** The quick part of the enumeration looks for it instead, on this cluster. */
  enumeration?: string;
  /** What the find must say; absent: anything. */
  says?: string;
  /** Runs of the ring alone look for it, of this kind (see totem.ts); absent: whole clusters do. */
  ring?: "faults" | "changes";
  nodes?: number;
  /** Two nodes with a quorum device show it. */
  qdevice?: boolean;
  /** Faults in each run, where many of its kinds would hide each other; absent: as the seed has it. */
  faults?: number;
  /** Only the whole ring, packet by packet, can show it. */
  packets?: boolean;
  /** Only a cluster with SBD disks can show it. */
  disks?: boolean;
  /** Only power devices that are asked about silent members can show it. */
  powerCheck?: boolean;
  /** The clusters of `muster init` show it. */
  init?: boolean;
  /** Only a cluster with `independent-recovery` can show it. */
  independent?: boolean;
  /** Kinds of faults that reach it, where all of them together would seldom meet; absent: all. */
  kinds?: readonly string[];
}

export const ROOT = resolve(import.meta.dir, "../../..");
export const SEED_LIMIT = 200;
/** Few nodes: the quickest storms. */
const NODES = 3;
/** Exit code of sim.ts when a check failed. */
const FOUND = 3;

/** A copy of the sources with the bug in it. Throws when the sources do not have the place. */
export function plant(bug: Bug): { folder: string; remove(): void } {
  const folder = mkdtempSync(join(tmpdir(), "muster-bug-"));
  const forTests =
    (bug.test ?? bug.enumeration)
      ? [
          "bunfig.toml",
          "agents",
          "cmd",
          "packaging/docs",
          "test/harness",
          "test/scenarios/cluster",
          "test/scenarios/remote",
          "test/unit",
          "test/simulator/tests",
        ]
      : [];
  for (const part of ["internal", "test/simulator/programs", "test/simulator/world", ...forTests]) {
    cpSync(join(ROOT, part), join(folder, part), { recursive: true });
  }
  for (const file of ["package.json", "tsconfig.json"]) {
    cpSync(join(ROOT, file), join(folder, file));
  }
  symlinkSync(join(ROOT, "node_modules"), join(folder, "node_modules"));
  for (const edit of [bug, ...(bug.also ?? [])]) {
    writeFileSync(join(folder, "internal", edit.file), patched({ ...bug, ...edit }));
  }
  return { folder, remove: () => rmSync(folder, { recursive: true }) };
}

export function patched(bug: Bug): string {
  const text = readFileSync(join(ROOT, "internal", bug.file), "utf8");
  const parts = text.split(bug.from);
  if (parts.length !== 2) throw new Error(`${bug.name}: its place is no longer in ${bug.file}`);
  return parts.join(bug.to);
}

function command(bug: Bug, first: string, count: string): string[] {
  if (bug.ring !== undefined)
    return ["test/simulator/programs/totem.ts", first, count, bug.ring, "--first"];
  const words = ["--first", "--no-shrink", "--nodes", String(bug.nodes ?? NODES)];
  if (bug.qdevice === true) words.push("--qdevice");
  if (bug.faults !== undefined) words.push("--faults", String(bug.faults));
  if (bug.kinds !== undefined) words.push("--kinds", bug.kinds.join(","));
  if (bug.disks === true) words.push("--disks");
  if (bug.powerCheck === true) words.push("--power-check");
  if (bug.independent === true) words.push("--independent");
  if (bug.init === true) words.push("--init");
  else words.push("--storm", bug.packets ? "whole" : "model");
  return ["test/simulator/programs/sim.ts", "--from", first, "--seeds", count, ...words];
}

/** What the simulator prints of some seeds, run in a folder. */
function play(
  folder: string,
  bug: Bug,
  seeds: [first: string, count: string],
): { failed: boolean; output: string } {
  const run = Bun.spawnSync([process.execPath, ...command(bug, ...seeds)], {
    cwd: folder,
    stdout: "pipe",
    stderr: "pipe",
  });
  const output = `${run.stdout.toString()}${run.stderr.toString()}`;
  // Any other exit code is a failure of the program itself, which finds nothing.
  if (run.exitCode !== 0 && run.exitCode !== FOUND) throw new Error(`${bug.name}: ${output}`);
  return { failed: run.exitCode === FOUND, output };
}

/** It counts as found if a test fails with it, and passes without it. */
function huntByTest(
  folder: string,
  [file, name]: NonNullable<Bug["test"]>,
): { found: boolean; output: string } {
  const argv = [
    process.execPath,
    "test",
    "--bail",
    "--timeout",
    "120000",
    `./test/${file}.test.ts`,
    "-t",
    name,
  ];
  const output = Bun.spawnSync(argv, { cwd: folder }).stderr.toString();
  const [failure] = /^\(fail\).*/m.exec(output) ?? [];
  return {
    found: failure !== undefined && Bun.spawnSync(argv, { cwd: ROOT }).success,
    output: failure ?? output,
  };
}

/** It counts as found if a sequence fails with it, and passes without it. */
function huntByEnumeration(
  folder: string,
  { enumeration, says = "" }: Bug,
): { found: boolean; output: string } {
  const argv = [process.execPath, "test/simulator/programs/enumerate.ts"];
  const run = Bun.spawnSync([...argv, "--quick", "--first", "--cluster", enumeration!], {
    cwd: folder,
  });
  const output = `${run.stdout}${run.stderr}`;
  const [, sequence, why = ""] = /^failed: (.*)\n(.*)/m.exec(output) ?? [];
  if (sequence === undefined || !why.includes(says)) return { found: false, output };
  const found = Bun.spawnSync([...argv, ...sequence.split(" ")], { cwd: ROOT }).success;
  return { found, output: `${sequence}:${why}; ${/^\d+ sequences in \d+ s/m.exec(output)?.[0]}` };
}

/** Lets the simulator look for it; its output, which names the seed if it was found. */
export function hunt(bug: Bug): { found: boolean; output: string } {
  const { folder, remove } = plant(bug);
  try {
    if (bug.test !== undefined) return huntByTest(folder, bug.test);
    if (bug.enumeration !== undefined) return huntByEnumeration(folder, bug);
    const { failed, output } = play(folder, bug, ["1", String(SEED_LIMIT)]);
    if (!failed || !output.includes(bug.says ?? "")) return { found: false, output };
    const seed = /^seed (\d+)/m.exec(output)![1]!;
    const without = play(ROOT, bug, [seed, "1"]);
    if (!without.failed) return { found: true, output };
    return { found: false, output: `seed ${seed} fails without it, too\n${without.output}` };
  } finally {
    remove();
  }
}
