/** What a change of a cluster's corosync.conf is checked against, before any node is touched. */
import { fromEpoch, propertiesAt } from "../../cib/mod.ts";
import {
  type ConfSection,
  lastValue,
  readConfUnresolved,
  SHORTEST_KEY_BYTES,
  unsupportedLink,
} from "../../corosync-conf/mod.ts";
import { parseXml } from "../../xml/mod.ts";
import { readCorosyncConf } from "../corosync/file.ts";
import { usesUdp } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";
import { localNow } from "../frame/local-time.ts";
import { forceable } from "../frame/report.ts";
import { formatList } from "../frame/text.ts";
import { type KnownNodes, nodesInCib } from "../resource/remote-nodes.ts";
import { stateOf } from "../resource/state.ts";
import { readSbdConfig } from "../stonith/sbd-config.ts";
import type { Target } from "./everywhere.ts";
import { runsSomewhere } from "./stopped.ts";

export const AUTHKEY = "/etc/corosync/authkey";

/** The nodes keep a file that they refuse to reload. One that is bad already may be mended in steps. */
export async function requireStartable(context: PcsContext, changed: ConfSection): Promise<void> {
  // A node that removes itself was checked before it lost its file and its key.
  if (!(await context.env.corosyncConf.read()).ok) return;
  for (const whyNot of [
    (_: PcsContext, conf: ConfSection) => whyNoStart(conf),
    whyNoLibrary,
    whyNoKey,
  ]) {
    const why = await whyNot(context, changed);
    if (why === null || (await whyNot(context, await readCorosyncConf(context))) !== null) continue;
    context.report.error(`Corosync would not start after this change: ${why}`);
    context.report.stopOnErrors();
  }
}

/** Only this node is asked. Corosync's packages bring all libraries of compression along, ours do not. */
export async function whyNoLibrary(context: PcsContext, conf: ConfSection): Promise<string | null> {
  const model = lastValue(conf, "totem", "knet_compression_model") ?? "none";
  if (model === "none" || usesUdp(conf)) return null;
  const { stdout } = await context.env.tool(["corosync", "-v"]);
  const available = /^Available compression models:(.*)/m.exec(stdout)?.[1];
  if (available === undefined || available.split(" ").includes(model)) return null;
  return `the library for ${model} is missing here; install it on all nodes, or use zlib or zstd`;
}

/** Only of the key that pcs manages, and only on this node. */
async function whyNoKey(context: PcsContext, conf: ConfSection): Promise<string | null> {
  if (keySource(conf) !== AUTHKEY) return null;
  const key = await context.env.systemBytes(AUTHKEY);
  if (key !== null && key.length >= SHORTEST_KEY_BYTES) return null;
  return `${AUTHKEY} is missing or too short; run 'pcs cluster authkey corosync' first`;
}

/** The file from which the ring takes its key; null when it needs none. */
export function keySource(conf: ConfSection): string | null {
  const read = readConfUnresolved(conf);
  if (!read.ok || read.value.crypto.hash === "none") return null;
  const { key, keyFile } = read.value.crypto;
  return keyFile ?? (key === null ? AUTHKEY : "corosync.conf");
}

/** A reload would put `two_node` into effect at once, and a tie breaker needs a stopped cluster. */
export async function refusePairUnderWatchdogs(
  context: PcsContext,
  changed: ConfSection,
  forced: boolean,
): Promise<void> {
  if (lastValue(changed, "quorum", "two_node") !== "1") return;
  if (!(await runsWithWatchdogs(context))) return;
  const text =
    "This makes a cluster of two nodes: when one is without the other, its watchdog resets it. " +
    "Stop the cluster, repeat this command, then run 'pcs quorum update auto_tie_breaker=1'";
  context.report.add(forceable(forced, text));
  context.report.stopOnErrors();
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
  const live = await context.env.cib.read();
  if (live.ok) return { properties: propertiesAt(live.value, now), live: true };
  const text = await context.env.systemFile("/var/lib/pacemaker/cib/cib.xml");
  const stored = text.ok ? parseXml(text.value) : text;
  return stored.ok ? { properties: propertiesAt(stored.value, now), live: false } : null;
}

/**
 * pcs sets up no watchdog, also when one was `asked` for. With a negative timeout the node's engine
 * would run without one, and the others would count it as fenced by waiting.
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
    `${name}: The node has no watchdog, and pcs sets up none. Name it as SBD_WATCHDOG_DEV in ` +
    "/etc/default/sbd there before the node starts";
  if (timeout >= 0) context.report.warning(text);
  else context.report.add(forceable(forced, `${text}, or its services could run twice`));
  context.report.stopOnErrors();
}

export function whyNoStart(conf: ConfSection): string | null {
  const read = readConfUnresolved(conf);
  return read.ok ? unsupportedLink(read.value) : read.error.message;
}

/** None are known while the cluster is stopped. */
export async function remoteAndGuestNodes(context: PcsContext): Promise<KnownNodes> {
  const cib = await context.env.cib.read();
  return cib.ok ? nodesInCib(cib.value) : { names: [], addresses: [] };
}

/** What is unmanaged runs on when its node is removed, and the cluster then takes it for stopped. */
export async function warnOfUnmanaged(
  context: PcsContext,
  leaving: readonly string[],
): Promise<void> {
  const cib = await context.env.cib.read();
  if (!cib.ok) return;
  const state = await stateOf(cib.value, localNow(context.env));
  for (const node of leaving) {
    const ids = state.unmanagedOn(node);
    if (ids.length === 0) continue;
    context.report.warning(
      `${node}: The cluster does not manage ${formatList(ids)} now, and stops no such service. ` +
        `Stop each on ${node} by hand before the cluster manages it again, or it will run twice`,
    );
  }
}
