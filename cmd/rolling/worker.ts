/** `muster rolling-worker`: this machine's part in a rolling restart. */

import { existsSync, readFileSync, realpathSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Machine, Note, work } from "../../internal/administration/rolling/mod.ts";
import { POLL_MS } from "../../internal/administration/work/mod.ts";
import { edit } from "../../internal/command-support/cluster/mod.ts";
import { asksForHelp, errOut, out } from "../../internal/command-support/program/mod.ts";
import { disk } from "../../internal/host/files/mod.ts";
import { Paths, rootPrefix } from "../../internal/host/os/mod.ts";
import { LIVE_SITE } from "../../internal/operations/check/mod.ts";

const USAGE = `Usage: muster rolling-worker check [SCRIPT] | start | run

pcsd and systemd run this on each node for 'muster rolling'.
`;

const UNIT = "muster-rolling.service";
const SCRIPTS = "/etc/muster/rolling";
const NOTE = `${Paths.pcsdFolder}/rolling.json`;
const SHUTDOWN_MS = 1_800_000;
/** How often to look whether the worker of the last run has ended. */
const END_POLLS = 15;

export async function main(argv: string[]): Promise<number> {
  const [verb = "", script = ""] = argv;
  if (asksForHelp(argv) || !["check", "start", "run"].includes(verb)) {
    out(USAGE);
    return asksForHelp(argv) ? 0 : 1;
  }
  const failure = await carryOut(verb, script);
  if (failure !== null) errOut(`${failure}\n`);
  return failure === null ? 0 : 1;
}

async function carryOut(verb: string, script: string): Promise<string | null> {
  if (rootPrefix() !== "") return "the nodes of a sandbox cannot take part in a rolling restart";
  if (verb === "check") return (script === "" ? null : scriptFault(script)) ?? unitFault();
  // The unit is enabled for as long as the run lasts, so that it goes on after a reboot.
  if (verb === "start")
    return (
      (await run("systemctl", "enable", "--no-reload", UNIT)) ?? run("systemctl", "start", UNIT)
    );
  await work(thisMachine());
  return run("systemctl", "disable", "--no-reload", UNIT);
}

async function unitFault(): Promise<string | null> {
  if ((await run("systemctl", "cat", UNIT)) !== null)
    return `${UNIT} is missing; install muster's package`;
  for (let poll = 0; poll < END_POLLS; poll++) {
    if ((await run("systemctl", "is-active", UNIT)) !== null) return null;
    await Bun.sleep(POLL_MS);
  }
  return "it is still busy with the last run; see 'systemctl status muster-rolling' there";
}

/** Only a file that nobody but root can have written is run. */
function scriptFault(name: string): string | null {
  const path = join(SCRIPTS, name);
  if (!existsSync(path)) return `${path} does not exist`;
  const file = statSync(path);
  if (!file.isFile() || (file.mode & 0o100) === 0) return `${path} is not an executable file`;
  for (const start of [path, realpathSync(path)]) {
    for (let at = start; at !== "/"; at = dirname(at)) {
      const { uid, mode } = statSync(at);
      if (uid !== 0 || (mode & 0o022) !== 0)
        return `${at} must belong to root, and nobody else may write to it`;
    }
  }
  return null;
}

/** Its output goes to the journal. It is never killed, because that could leave packages half installed. */
async function runScript(name: string): Promise<string | null> {
  try {
    const code = await Bun.spawn([join(SCRIPTS, name)], { stdio: ["ignore", "inherit", "inherit"] })
      .exited;
    return code === 0 ? null : `exit code ${code}`;
  } catch (error) {
    return `it cannot be executed, so check its '#!' line and its line ends (${(error as Error).message})`;
  }
}

/** Null, or why the program has failed. */
async function run(...argv: string[]): Promise<string | null> {
  const child = Bun.spawn(argv, { stdio: ["ignore", "ignore", "pipe"] });
  const [stderr, code] = await Promise.all([child.stderr.text(), child.exited]);
  return code === 0 ? null : stderr.trim().replaceAll("\n", " ") || `exit code ${code}`;
}

/** A remote node has no corosync.conf. */
function turnCluster(verb: "start" | "stop"): Promise<string | null> {
  return existsSync(Paths.corosyncConf)
    ? run("pcs", "cluster", verb)
    : run("systemctl", verb, "pacemaker_remote");
}

function readNote(): Note | null {
  try {
    return Note.parse(JSON.parse(readFileSync(NOTE, "utf8")));
  } catch {
    // A turn that misses its note stops the run.
    return null;
  }
}

function thisMachine(): Machine {
  return {
    bootId: readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim(),
    ...LIVE_SITE,
    edit,
    readNote,
    writeNote(note) {
      disk.writeAtomic(NOTE, JSON.stringify(note), 0o600);
      // The status is also asked by users who may not read the note.
      if (note.isDown && note.stoppedInBoot !== undefined)
        disk.writeAtomic(Paths.rollingTurn, "", 0o644);
      else disk.remove(Paths.rollingTurn);
    },
    runScript: async (name) => scriptFault(name) ?? runScript(name),
    stopCluster: () => turnCluster("stop"),
    startCluster: () => turnCluster("start"),
    async reboot() {
      const failure = await run("systemctl", "reboot");
      if (failure === null) await Bun.sleep(SHUTDOWN_MS);
      return failure ?? "the machine has not shut down";
    },
    log: (line) => out(`${line}\n`),
  };
}
