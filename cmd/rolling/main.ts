import { printable } from "../../internal/base/mod.ts";
import { LIVE_SITE } from "../../internal/command-support/check/mod.ts";
import { edit, look } from "../../internal/command-support/cluster/mod.ts";
import { askPcsd } from "../../internal/command-support/peers/mod.ts";
import {
  ask,
  asksForHelp,
  errOut,
  out,
  parseWords,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { rootPrefix } from "../../internal/host/os/mod.ts";
import {
  cancelled,
  isActive,
  planOf,
  progressLine,
  type Run,
  readRun,
  resumed,
  Settings,
  summaryLines,
  writeRun,
} from "../../internal/rolling/mod.ts";
import {
  firstOf,
  isUp,
  NO_CLUSTER,
  objections,
  POLL_MS,
  type Snapshot,
} from "../../internal/work/mod.ts";

const USAGE = `Usage: muster rolling restart|reboot [NODE...] [--run SCRIPT] [--yes | --dry-run]
       muster rolling status|resume|cancel

Restarts the cluster software on each node in turn, or reboots each node. It shows its plan and asks
first. A node goes down only if the services survive without it, and the next one only when the
cluster is as healthy as before. The first failure stops the run. The nodes carry it out themselves,
so it goes on without this terminal.

  --run SCRIPT       first run /etc/muster/rolling/SCRIPT on the node, once it is in standby
  --wait SECONDS     how long a node may take to return, and the cluster to recover (900)
  --allow-down A,B   these resources may be down while their node is
  --yes              do not ask
  --dry-run          only show the plan

  status             follow the run, or show how the last one ended
  resume             go on with a run that has stopped
  cancel             finish the present node and take no other; if repeated, end the run at once

Exit code: 0 finished, 1 stopped or cancelled, 2 not started or not known.
`;

const OPTIONS = {
  run: { type: "string", default: "" },
  wait: { type: "string", default: "900" },
  "allow-down": { type: "string", default: "" },
  yes: { type: "boolean" },
  "dry-run": { type: "boolean" },
} as const;

/** How long a cluster may still be busy when a run is to begin. */
const BUSY_MS = 30_000;

class Refusal extends Error {}

export async function main(argv: string[]): Promise<number> {
  if (asksForHelp(argv)) {
    out(USAGE);
    return 0;
  }
  try {
    return await carryOut(argv);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    errOut(`muster rolling: ${printable(error.message)}\n`);
    return 2;
  }
}

async function carryOut(argv: string[]): Promise<number> {
  const given = parseWords(argv, OPTIONS);
  const [verb = "", ...names] = given._;
  if (verb === "restart" || verb === "reboot") {
    const expendable = given["allow-down"].replaceAll(",", " ");
    const settings = Settings.safeParse({
      action: verb,
      script: given.run,
      wait: given.wait,
      expendable,
    });
    if (!settings.success) throw new UsageError(settings.error.issues[0]!.message);
    return begin(settings.data, names, given);
  }
  if (!["status", "resume", "cancel"].includes(verb))
    throw new UsageError("say restart, reboot, status, resume or cancel; see --help");
  if (argv.length > 1) throw new UsageError(`${verb} takes no arguments or options; see --help`);
  const now = await requireCluster();
  const run = readRun(now.cib);
  if (run === null) throw new Refusal("the cluster has no record of a rolling restart");
  if (verb === "status") return follow(run);
  if (!isOpen(run)) throw new Refusal(`there is nothing to ${verb}: the last run is ${run.state}`);
  if (!now.facts.quorate) throw new Refusal("this node has no quorum; see 'muster status'");
  if (verb === "cancel") {
    const next = cancelled(run);
    await replace(run, next);
    if (isActive(next))
      print([`The run is cancelled. It finishes ${run.pending[0]}, and takes no further node.`]);
    await follow(run);
    return 0;
  }
  if (isActive(run))
    throw new Refusal("the run has not stopped; 'muster rolling status' follows it");
  const absent = [...run.done, ...run.pending].find((node) => !isUp(now.facts, node));
  if (absent !== undefined)
    print([`${absent} is not online. Asking whether its machine answers...`]);
  await requireReady(run);
  return launch(run, resumed(run));
}

function isOpen(run: Run | null): boolean {
  return run !== null && run.state !== "finished" && run.state !== "cancelled";
}

function print(lines: string[]): void {
  out(lines.map((line) => `${printable(line)}\n`).join(""));
}

async function requireCluster(idleMs?: number): Promise<Snapshot> {
  if (process.getuid?.() !== 0 && rootPrefix() === "")
    throw new Refusal("only root can run this command");
  const now = await look(idleMs);
  if (now === null) throw new Refusal(NO_CLUSTER);
  return now;
}

async function begin(
  settings: Settings,
  names: string[],
  flags: Record<"yes" | "dry-run", boolean | undefined>,
): Promise<number> {
  const now = await requireCluster(BUSY_MS);
  const last = readRun(now.cib);
  if (isOpen(last)) throw new Refusal("another run has not ended; see 'muster rolling status'");
  const checked = await LIVE_SITE.check();
  if (!checked.ok) throw new Refusal(`not started: ${checked.error}`);
  const plan = planOf({ ...now, checked: checked.value }, names, settings);
  if (!plan.ok) throw new Refusal(`not started: ${plan.error}`);
  print(plan.value.lines);
  const started = new Date().toISOString().replace(/T(.*)\..*/, " $1 UTC");
  const run: Run = {
    ...settings,
    started,
    state: "running",
    done: [],
    pending: plan.value.order,
    step: "check",
    reason: "",
  };
  if (rootPrefix() === "") await requireReady(run);
  else if (!flags["dry-run"]) throw new Refusal("not started: a sandbox can only show the plan");
  if (flags["dry-run"]) return 0;
  const answer = flags.yes ? "yes" : ask("Start? [y/N] ");
  if (answer === null)
    throw new Refusal("not started: there is no terminal for the confirmation; add --yes");
  if (!/^y(es)?$/i.test(answer.trim())) throw new Refusal("not started: you did not answer yes");
  // Another job may have begun while the question was open.
  const other = firstOf(objections(await requireCluster(BUSY_MS), { kind: "change" }));
  if (other !== null) throw new Refusal(`not started: ${other}`);
  return launch(last, run);
}

async function requireReady({ done, pending, script }: Run): Promise<void> {
  const answers = await Promise.all(
    [...done, ...pending].map((node) => askPcsd(node, "rolling_check", { script })),
  );
  const failures = answers.flatMap((answer) => (answer.ok ? [] : answer.error));
  if (failures.length > 0) throw new Refusal(`not started: ${failures.join("; ")}`);
}

/** Of two commands at the same time, only one succeeds. */
async function replace(last: Run | null, next: Run): Promise<void> {
  const isWritten = await edit((cib) => {
    if (!Bun.deepEquals(readRun(cib), last)) return false;
    writeRun(cib, next);
    return true;
  });
  if (!isWritten)
    throw new Refusal("the run has changed meanwhile, or the CIB cannot be written; try again");
}

async function launch(last: Run | null, run: Run): Promise<number> {
  // A run that is recorded must get its workers, even if the terminal is lost just now.
  const ignore = (): void => {};
  process.on("SIGHUP", ignore).on("SIGINT", ignore);
  await replace(last, run);
  // The node whose turn it is comes last, so nothing happens unless all take part.
  for (const node of [...run.done, ...run.pending.toReversed()]) {
    const answer = await askPcsd(node, "rolling_start");
    if (answer.ok) continue;
    await replace(run, { ...run, state: "stopped", reason: printable(answer.error) });
    break;
  }
  process.off("SIGHUP", ignore).off("SIGINT", ignore);
  print(["The run does not need this terminal. 'muster rolling status' follows it on any node."]);
  return follow(run);
}

async function follow({ wait }: Run): Promise<number> {
  process.once("SIGINT", () => {
    print(["", "The run goes on. 'muster rolling status' follows it again."]);
    process.kill(process.pid, "SIGINT");
  });
  let shown = "";
  for (
    let contactMs = performance.now();
    performance.now() - contactMs < 1000 * wait;
    await Bun.sleep(POLL_MS)
  ) {
    const now = await look();
    if (now === null) continue;
    const run = readRun(now.cib);
    if (run === null || !isActive(run)) {
      print(summaryLines(run, now.facts));
      return run?.state === "finished" ? 0 : 1;
    }
    if (now.facts.quorate) contactMs = performance.now();
    if (progressLine(run) !== shown) print([progressLine(run)]);
    shown = progressLine(run);
  }
  throw new Refusal(
    `this node has had no quorum for ${wait} s, so it cannot follow the run; see 'muster status'`,
  );
}
