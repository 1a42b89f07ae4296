/** What a change of the members means for their watchdogs. */

import { splitDevices } from "../../../engine/sbd/mod.ts";
import { fromEpoch, propertiesAt } from "../../../foundations/cib/mod.ts";
import { type ConfSection, lastValue } from "../../../foundations/corosync-conf/mod.ts";
import { nodesOf, quorumDevice, setQuorum } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";
import { localNow } from "../frame/local-time.ts";
import { forceable } from "../frame/report.ts";
import { quorumText } from "../quorum/votes.ts";
import { localSbdConfig, readSbdConfig, usesSbd } from "../stonith/sbd-config.ts";
import { nodesWithoutDisks } from "../stonith/sbd-disks.ts";
import { knownCib, newSbdProblems } from "../stonith/sbd-timeouts.ts";
import type { Target } from "./everywhere.ts";
import { runsSomewhere } from "./stopped.ts";

export const TIE_BREAKER_WARNING =
  "SBD fencing is enabled in the cluster. To keep it effective, auto_tie_breaker quorum option will be enabled.";

/** Without disks, a split into equal halves would then reset all nodes. */
export function lacksTieBreaker(conf: ConfSection): boolean {
  const even = nodesOf(conf).length % 2 === 0 && quorumDevice(conf) === null;
  return even && lastValue(conf, "quorum", "auto_tie_breaker") !== "1";
}

/** Stops at a corosync.conf that no longer fits SBD as it is set up. `forced` is null without a --force. */
export async function checkSbdTimeouts(
  context: PcsContext,
  corosyncConf: ConfSection,
  forced: boolean | null,
): Promise<void> {
  context.report.all(await newSbdProblems(context, { corosyncConf }, forced));
  context.report.stopOnErrors();
}

/** Under SBD without disks, an even number of nodes gets a tie breaker. That needs a stopped cluster, so one that runs with leases does without. */
export async function keepSbdEffective(
  context: PcsContext,
  changed: ConfSection,
  forced: boolean | null,
): Promise<void> {
  const disks = splitDevices((await localSbdConfig(context))["SBD_DEVICE"]);
  if (disks.length === 0 && lacksTieBreaker(changed)) {
    if (await runsSomewhere(context)) {
      const nodes = nodesOf(changed).length;
      if (nodes > 2 && (await knownProperties(context))?.properties.get("watchdog-lease")) {
        context.report.warning(
          `If the ${nodes} nodes are split into equal halves, neither has quorum, and all services stop. A quorum device prevents that`,
        );
        return checkSbdTimeouts(context, changed, forced);
      }
      context.die(
        "SBD fencing is enabled in the cluster. To keep it effective, auto_tie_breaker quorum option " +
          "needs to be enabled. This can only be done when the cluster is stopped: stop the cluster, " +
          "and repeat this command",
      );
    }
    context.report.warning(TIE_BREAKER_WARNING);
    setQuorum(changed, new Map([["auto_tie_breaker", "1"]]));
    if (nodesOf(changed).length === 2)
      context.report.warning(
        "Of two nodes, only the one with the lower id goes on alone: its loss stops all services. Add a quorum device or an SBD disk",
      );
  }
  await checkSbdTimeouts(context, changed, forced);
}

/** A reload would put `two_node` into effect at once, and a tie breaker needs a stopped cluster. */
export async function refusePairUnderWatchdogs(
  context: PcsContext,
  changed: ConfSection,
  forced: boolean,
): Promise<void> {
  if (await usesSbd(context)) return keepSbdEffective(context, changed, forced);
  if (lastValue(changed, "quorum", "two_node") !== "1") return;
  if (!(await runsWithWatchdogs(context))) return;
  const text =
    "This makes a cluster of two nodes: when one node loses the other, its watchdog resets it. " +
    "Stop the cluster, repeat this command, then run 'pcs quorum update auto_tie_breaker=1'";
  context.report.add(forceable(forced, text));
  context.report.stopOnErrors();
}

/** For a command that has stored this corosync.conf, or has turned fencing by watchdog on. */
export async function warnOfPairUnderWatchdogs(
  context: PcsContext,
  conf: ConfSection,
): Promise<void> {
  if (lastValue(conf, "quorum", "two_node") !== "1" || !lacksTieBreaker(conf)) return;
  const sbd = await localSbdConfig(context);
  if (splitDevices(sbd["SBD_DEVICE"]).length > 0) return;
  if (
    !(await usesSbd(context)) &&
    !(await knownProperties(context))?.properties.get("have-watchdog")
  )
    return;
  context.report.warning(
    "In this cluster of two nodes, the watchdog resets one node when the other fails or stops. Add a quorum device, or run: " +
      "pcs cluster stop --all; pcs quorum update auto_tie_breaker=1; pcs cluster start --all",
  );
}

/** Asks the same copy of the cluster as a dry run does. Without `names`, this node is stopped. */
export async function refuseStopThatResets(
  context: PcsContext,
  names: readonly string[] | null,
): Promise<void> {
  const { env } = context;
  const cib = await env.cib.read();
  const now = fromEpoch(Math.floor(env.nowMs / 1000));
  if (!cib.ok || !propertiesAt(cib.value, now).get("have-watchdog")) return;
  const { copyCluster } = await import("../dry-run/copy.ts");
  const votes = await quorumText((argv) => env.tool(argv));
  const copy = copyCluster(cib.value, localNow(env), votes, await nodesWithoutDisks(context));
  for (const name of names ?? [(await env.tool(["crm_node", "-n"])).stdout.trim()])
    copy.stopNode(name);
  copy.settle();
  if (copy.watchdogResets.length === 0) return;
  const resets = copy.watchdogResets.join(" ");
  context.die(`${resets} Stop all nodes with --all, or use --force to override`);
}

async function runsWithWatchdogs(context: PcsContext): Promise<boolean> {
  const known = await knownProperties(context);
  if (known === null || !known.properties.get("have-watchdog")) return false;
  return known.live || (await runsSomewhere(context));
}

/** This node may be stopped while the others run; then its stored CIB tells of the watchdogs. */
async function knownProperties(
  context: PcsContext,
): Promise<{ properties: ReturnType<typeof propertiesAt>; live: boolean } | null> {
  const now = fromEpoch(Math.floor(context.env.nowMs / 1000));
  const known = await knownCib(context);
  return known && { properties: propertiesAt(known.cib, now), live: known.live };
}

/**
 * Where the engines feed the watchdogs, pcs sets up none, also when one was `asked` for. With a
 * negative timeout the node's engine would run without one, and the others would count it as
 * fenced by waiting.
 */
export async function checkNewWatchdog(
  context: PcsContext,
  { name, host }: Target,
  asked: boolean,
  forced: boolean,
): Promise<void> {
  const timeout = (await knownProperties(context))?.properties.get("stonith-watchdog-timeout") ?? 0;
  if (timeout === 0 && !asked) return;
  const answer = await context.env.nodes.call(host, "remote/get_sbd_config");
  if (answer.ok && readSbdConfig(answer.body)["SBD_WATCHDOG_DEV"]) return;
  const text =
    `${name}: The node has no watchdog configured, and pcs does not set one up. Set SBD_WATCHDOG_DEV in ` +
    "/etc/default/sbd there before the node starts";
  if (timeout >= 0) context.report.warning(text);
  else context.report.add(forceable(forced, `${text}, or its services could run twice`));
  context.report.stopOnErrors();
}
