/** Writes to the map: a key of the ring's own takes effect or is refused, a user's key is kept. */

import { Limits } from "../../foundations/base/mod.ts";
import {
  type CmapValue,
  type CorosyncConfig,
  checkLoggers,
  copySection,
  isLiveKey,
  newSection,
  readConf,
  setKey,
} from "../../foundations/corosync-conf/mod.ts";
import { ADMITTING_KEY } from "./admitted.ts";
import { clearStats } from "./cmap-stats.ts";
import type { RingDaemon } from "./daemon.ts";
import { Refusal } from "./requests.ts";
import { checkSupported } from "./transport/supported.ts";

const RING_OWN =
  /^(totem|quorum|logging|nozzle|nodelist|system|runtime|stats|config|uidgid|internal_configuration)\.|^resources\.(watchdog_|system\.)/;

/** Null deletes the key. Throws a {@link Refusal}. */
export function writeKey(daemon: RingDaemon, key: string, entry: CmapValue | null): void {
  if (key === "quorum.cancel_wait_for_all") {
    if (Number(entry?.value) >= 1) daemon.run(() => daemon.member.quorum.cancelWaitForAll());
    // A trigger: it reads 0 again at once.
    keep(daemon, key, entry && { type: "u8", value: 0 });
  } else if (key === "runtime.force_gather") {
    if (entry === null || entry.value === "no") return;
    daemon.run((now) => daemon.member.stack.totem.forceGather(now, "asked for by a user"));
  } else if (ADMITTING_KEY.test(key)) {
    keep(daemon, key, entry);
    daemon.admit();
  } else if (key.startsWith("runtime.blackbox.dump_")) void daemon.log.blackbox.save();
  else if (/^stats\.clear\.(all|knet|totem|ipc|schedmiss)$/.test(key))
    clearStats(daemon, key.split(".")[2]!);
  else if (isLiveKey(key)) changeOption(daemon, key, entry && String(entry.value));
  else if (RING_OWN.test(key)) throw new Refusal("CS_ERR_ACCESS");
  else keep(daemon, key, entry);
}

/** On this node, until the next reload. */
function changeOption(daemon: RingDaemon, key: string, value: string | null): void {
  const { config, quorum } = daemon.member;
  const tree = copySection(config.tree);
  setKey(tree, key, value);
  const settings = readConf(tree, config.resolved);
  if (!settings.ok) throw new Refusal(`CS_ERR_INVALID_PARAM (${settings.error.message})`);
  const useless = value === null ? null : whyUseless(key, value, settings.value);
  if (useless !== null) throw new Refusal(`CS_ERR_INVALID_PARAM (${useless})`);
  const changed = { ...config, tree, settings: settings.value };
  if (key.startsWith("quorum.")) daemon.run(() => daemon.member.apply(changed));
  else daemon.run(() => daemon.member.applyExceptQuorum(changed));
  // Also where the file says so already: corosync-quorumtool -e may have changed them since.
  const votes = settings.value.quorum.expectedVotes;
  if (key === "quorum.expected_votes" && votes !== null)
    daemon.run(() => quorum.setExpectedVotes(votes));
}

function whyUseless(key: string, value: string, settings: CorosyncConfig): string | null {
  const link = /^totem\.interface\.(\d)\./.exec(key)?.[1];
  const links = settings.transport === "knet" ? settings.links : [];
  if (link !== undefined && !links.some((one) => one.link === Number(link)))
    return `there is no knet link ${link}`;
  if (/^totem\.(knet_|link_mode)/.test(key) && links.length === 0) return "it is only for knet";
  if (key.startsWith("quorum.") && !settings.quorum.enabled) return "there is no quorum provider";
  if (key === "quorum.two_node" && Number(value) !== 0 && !settings.quorum.twoNode)
    return "two_node needs two voting nodes and no auto_tie_breaker";
  if (key === "quorum.expected_votes" && Number(value) !== (settings.quorum.expectedVotes ?? 0))
    return "quorum.expected_votes is ignored while two_node is set and there are more than two nodes; use corosync-quorumtool -e";
  try {
    checkSupported(settings);
  } catch (error) {
    return (error as Error).message;
  }
  const idle = settings.warnings.find((warning) => warning.includes(` ${key} is not in effect`));
  // The log file may be named by the next write.
  if (idle !== undefined && key !== "logging.to_logfile") return idle;
  // By itself: the running file may have wrong words of its own.
  const alone = newSection("");
  setKey(alone, key, value);
  return checkLoggers(alone);
}

function keep({ userKeys }: RingDaemon, key: string, entry: CmapValue | null): void {
  if (entry === null) {
    if (!userKeys.delete(key)) throw new Refusal("CS_ERR_ACCESS");
    return;
  }
  let chars = 0;
  for (const [name, { value }] of userKeys) if (name !== key) chars += charsOf(name, value);
  if (chars + charsOf(key, entry.value) > Limits.ringUserKeyChars)
    throw new Refusal("CS_ERR_NO_MEMORY");
  userKeys.set(key, entry);
}

/** In the answer that lists the map, which must fit into one frame. */
function charsOf(key: string, value: CmapValue["value"]): number {
  return JSON.stringify({ key, type: "str", value: String(value) }).length;
}
