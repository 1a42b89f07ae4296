import { shell } from "../../foundations/base/mod.ts";
import type { Facts } from "../../reports/status/mod.ts";
import { isInStandby, isUp } from "../work/mod.ts";
import { isActive, type Run } from "./run.ts";

export function progressLine({ done, pending, step, script, action }: Run): string {
  const doing = {
    check: "checking that the services survive without it",
    drain: "moving its resources away",
    script: `running the script '${script}'`,
    restart: action === "reboot" ? "rebooting" : "restarting the cluster software",
    recover: "waiting until the cluster is as healthy as before",
  };
  return `${pending[0]} (${done.length + 1} of ${done.length + pending.length}): ${doing[step]}`;
}

/** How a run has ended, and what state it has left. */
export function summaryLines(run: Run | null, facts: Facts): string[] {
  if (run === null) return ["The cluster has no record of a rolling restart."];
  if (isActive(run)) return [progressLine(run)];
  const { action, started, state, done, reason, pending } = run;
  const [node = ""] = pending;
  const title = `The rolling ${action} of ${started}`;
  if (state === "finished") return [`${title} has finished: ${done.join(", ")}.`];
  const standby = isInStandby(facts, node)
    ? ` and in standby, which '${shell`pcs node unstandby ${node}`}' ends`
    : "";
  const now = `${isUp(facts, node) ? "online" : "not online"}${standby}`;
  // A failure also leaves the step at `check`, but with a reason.
  const isBetweenTurns = run.step === "check" && reason === "" && now === "online";
  const left = [
    `  finished:    ${done.join(", ") || "none"}`,
    ...(isBetweenTurns ? [] : [`  unfinished:  ${node}, now ${now}`]),
    `  not touched: ${pending.slice(isBetweenTurns ? 0 : 1).join(", ") || "none"}`,
  ];
  if (run.step === "script")
    left.push(
      `The script '${run.script}' may still be running on ${node}. Leave that node alone until 'systemctl is-active muster-rolling' there says 'inactive'.`,
    );
  if (state === "cancelled")
    return [`${title} was cancelled${reason && ` after a failure: ${reason}`}.`, ...left];
  const look = isUp(facts, node)
    ? `See 'muster status', and 'journalctl -u muster-rolling' on ${node}.`
    : `Bring ${node} back into the cluster.`;
  return [
    `${title} has STOPPED: ${reason}.`,
    ...left,
    `${look} Then run 'muster rolling resume' or 'muster rolling cancel'.`,
  ];
}
