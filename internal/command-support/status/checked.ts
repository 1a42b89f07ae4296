/** Keeps the saved result of `muster check` up to date, in a process of its own. */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { ownCommand } from "../../host/agents/mod.ts";
import { callEngine } from "../../host/clients/mod.ts";
import { lowerSession, NICE, Paths, underRoot, within } from "../../host/os/mod.ts";
import { finding, judge, type Overview } from "../../status/mod.ts";
import { isCurrent, mayCheck, PATIENT, QUICK_MS, readOverview, readSaved } from "../cluster/mod.ts";

/** Names the process that checks now, so that several watchers do not start one each. */
const RUNNING_FILE = `${Paths.runFolder}/check.pid`;
/** After a check, the next one waits some times as long as it took. */
const REST = { factor: 10, leastMs: 2_000, afterFailureMs: 60_000 };

/** While the cluster recovers, a check would be in its way and soon out of date. */
const UNSETTLED =
  /^(no-dc|no-quorum|unclean.*|being-fenced|fencing-failed|under-way|joining|leaving|partial-view)$/;

const POLL_MS = 50;

let notBeforeMs = 0;

/** For one who follows the cluster. The findings arrive with a later overview. */
export function keepChecked(overview: Overview): void {
  const { endedMs = 0, tookMs = 0 } = readSaved() ?? {};
  const restMs = Math.max(REST.leastMs, REST.factor * tookMs);
  if (Math.abs(Date.now() - endedMs) < restMs || performance.now() < notBeforeMs) return;
  if (isDue(overview) && !isRunning()) void (mayCheck() ? recheck("low") : askRoot());
}

/** The overview, after a new check if the last one is out of date and a new one is quick. */
export async function readCheckedOverview(): Promise<Overview> {
  const overview = await readOverview();
  if ((readSaved()?.tookMs ?? 0) > QUICK_MS) {
    if (mayCheck()) keepChecked(overview);
    else if (isDue(overview)) await askRoot();
  } else if (isDue(overview)) {
    if (await within(QUICK_MS, mayCheck() ? makeCurrent(overview) : awaitRoot(overview)))
      return readOverview(overview);
    if (readSaved() === null && mayCheck()) return withoutNodes(overview);
  }
  return overview;
}

/** The engine runs this as root, for a user who has asked. */
export async function refreshCheck(): Promise<boolean> {
  const overview = await readCheckedOverview();
  return isCurrent(readSaved(), overview);
}

async function askRoot(): Promise<boolean> {
  return (await callEngine("refreshCheck", {}, PATIENT)).ok;
}

/** Asks repeatedly, because the engine ignores a request while it serves an earlier one. */
async function awaitRoot(overview: Overview): Promise<boolean> {
  // A remote node passes requests on to a cluster node, whose result cannot be read here.
  if (overview.nodes.some(({ name, type }) => name === overview.seenFrom && type !== "member"))
    return false;
  const endMs = performance.now() + QUICK_MS;
  while (!isCurrent(readSaved(), overview)) {
    if (performance.now() > endMs || !(await askRoot())) return false;
    await Bun.sleep(4 * POLL_MS);
  }
  return true;
}

/** A check that another caller has begun may be of an earlier state. */
async function makeCurrent(overview: Overview): Promise<boolean> {
  const endMs = performance.now() + QUICK_MS;
  while (isRunning()) {
    if (performance.now() > endMs) return false;
    await Bun.sleep(POLL_MS);
  }
  return isCurrent(readSaved(), overview) || recheck("normal");
}

/** While the first check still waits for a node or a fence device: what the configuration and the probes show. */
async function withoutNodes(overview: Overview): Promise<Overview> {
  const found = await (await import("../check/mod.ts")).findingsOfFiles();
  return judge(overview, [...found, finding("unchecked", overview.seenFrom)]);
}

function isDue(overview: Overview): boolean {
  if (overview.engine !== "running") return false;
  if (overview.findings.some(({ kind }) => UNSETTLED.test(kind))) return false;
  return !isCurrent(readSaved(), overview);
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

/** The result serves all who may read the whole CIB, so it is not made in the caller's name. */
async function recheck(priority: "low" | "normal"): Promise<boolean> {
  const { CIB_user: _user, CIB_user_groups: _groups, ...env } = process.env;
  notBeforeMs = Infinity;
  let succeeded = false;
  try {
    const argv = [...(priority === "low" ? NICE : []), ...ownCommand(), "look", "recheck"];
    const child = Bun.spawn(argv, {
      env,
      stdio: [new Blob(["null"]), "ignore", "ignore"],
      detached: true,
    });
    if (priority === "low") lowerSession(child.pid);
    writeFileSync(underRoot(RUNNING_FILE), String(child.pid));
    succeeded = (await child.exited) === 0 && readSaved() !== null;
    rmSync(underRoot(RUNNING_FILE), { force: true });
  } catch {
    // The overview goes on with the last result, or says that there is none.
  }
  notBeforeMs = succeeded ? 0 : performance.now() + REST.afterFailureMs;
  return succeeded;
}
