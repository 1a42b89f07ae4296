/** Keeps the saved result of `muster check` up to date. The engine has the DC repeat the check for all nodes. */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import {
  ageOf,
  hasRecentAnswers,
  isCurrent,
  mayCheck,
  PATIENT,
  readOverview,
  readSaved,
} from "../../command-support/cluster/mod.ts";
import { ownCommand } from "../../host/agents/mod.ts";
import { callEngine } from "../../host/clients/mod.ts";
import { Paths, takePriority, underRoot } from "../../host/os/mod.ts";
import { finding, judge, type Overview, rowOf, verdictOf } from "../../reports/status/mod.ts";

/** Names the process that checks now, so that no second one starts. */
const RUNNING_FILE = `${Paths.runFolder}/check.pid`;

/** How long a command waits for a check that has been that quick before. It waits longer if it has no verdict. */
const WAIT_MS = { withVerdict: 1_500, withoutVerdict: 8_000 };
/** After a check that has needed more processor time, the next one waits some times as long. */
const SLOW = { aboveMs: 2_000, restFactor: 3, longestRestMs: 120_000 };
/** The engine ignores a request while it serves an earlier one, so requests are repeated, at growing intervals. */
const ASK_MS = { first: 500, longest: 60_000 };
const POLL_MS = 50;

let asked = { resultMs: 0, atMs: -Infinity, pauseMs: 0 };

/** Has a new check made if one is due. Its findings arrive with a later overview. */
export async function keepChecked(overview: Overview): Promise<void> {
  const resultMs = readSaved()?.endedMs ?? 0;
  const pauseMs = resultMs === asked.resultMs ? asked.pauseMs : 0;
  if (performance.now() < asked.atMs + pauseMs || !isDue(overview)) return;
  const nextPauseMs = Math.min(Math.max(ASK_MS.first, 2 * pauseMs), ASK_MS.longest);
  asked = { resultMs, atMs: performance.now(), pauseMs: nextPauseMs };
  // The engine that serves a remote node cannot store a result there, and one of 0.3.0 does not know the request.
  if (isRemote(overview) || !(await callEngine("refreshCheck", {}, PATIENT)).ok) void checkHere();
}

/** The overview, after a new check if the last one is out of date and a new one is quick. */
export async function readCheckedOverview(): Promise<Overview> {
  const overview = await readOverview();
  if (!isDue(overview) || (isRemote(overview) && !mayCheck())) return overview;
  const waitMs = WAIT_MS[verdictOf(overview) === "unknown" ? "withoutVerdict" : "withVerdict"];
  await keepChecked(overview);
  const isBehind =
    !hasRecentAnswers(readSaved()) || overview.findings.some(({ kind }) => kind === "unchecked");
  if (!isBehind || (readSaved()?.tookMs ?? 0) > waitMs) return overview;
  for (const endMs = performance.now() + waitMs; performance.now() < endMs && isDue(overview); ) {
    await Bun.sleep(POLL_MS);
    await keepChecked(overview);
  }
  if (readSaved() !== null || !mayCheck()) return readOverview(overview);
  // The first check still waits for a node or a fence device. This is what the configuration and the probes show.
  const found = await (await import("../check/mod.ts")).findingsOfFiles();
  return judge(overview, [...found, finding("unchecked", overview.seenFrom)]);
}

/** The engine runs this as root, when somebody has asked for a check. */
export async function refreshCheck(): Promise<boolean> {
  takePriority("check");
  return !isDue(await readOverview()) || checkHere();
}

function isRemote({ nodes, seenFrom }: Overview): boolean {
  return nodes.some(({ name, type }) => name === seenFrom && type !== "member");
}

function isDue(overview: Overview): boolean {
  if (overview.engine !== "running") return false;
  // While the cluster recovers, a check would be in its way and soon out of date.
  if (overview.findings.some((each) => rowOf(each)?.unsettled)) return false;
  const saved = readSaved();
  const { workedMs = 0, endedMs = 0 } = saved ?? {};
  const restMs =
    workedMs > SLOW.aboveMs ? Math.min(SLOW.restFactor * workedMs, SLOW.longestRestMs) : 0;
  return ageOf(endedMs) >= restMs && !isCurrent(saved, overview);
}

function isRunning(): boolean {
  try {
    const pid = Number(readFileSync(underRoot(RUNNING_FILE), "utf8"));
    return (
      existsSync(`/proc/${pid}`) && readFileSync(`/proc/${pid}/cmdline`, "utf8").includes("recheck")
    );
  } catch {
    return false;
  }
}

/** In a process of its own. The result serves all who may read the whole CIB, so it is not made in the caller's name. */
async function checkHere(): Promise<boolean> {
  if (!mayCheck() || isRunning()) return false;
  const { CIB_user: _user, CIB_user_groups: _groups, ...env } = process.env;
  try {
    const child = Bun.spawn([...ownCommand(), "look", "recheck"], {
      env,
      stdio: [new Blob(["null"]), "ignore", "ignore"],
      detached: true,
    });
    writeFileSync(underRoot(RUNNING_FILE), String(child.pid));
    const code = await child.exited;
    rmSync(underRoot(RUNNING_FILE), { force: true });
    return code === 0;
  } catch {
    // The overview goes on with the last result, or says that there is none.
    return false;
  }
}
