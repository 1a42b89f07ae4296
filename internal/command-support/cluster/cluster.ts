import { existsSync } from "node:fs";
import { hostname } from "node:os";
import { type LocalFailure, readSbdAttribute, SBD_ATTRIBUTE } from "../../engine/node/mod.ts";
import { unpackStatus } from "../../engine/scheduler/mod.ts";
import { ExitCode, err, type LocalTime, ok, type Result } from "../../foundations/base/mod.ts";
import { upgradeCib } from "../../foundations/cib/mod.ts";
import { type Element, parseXml } from "../../foundations/xml/mod.ts";
import { callEngine, dcNowMs, noteDcTime } from "../../host/clients/mod.ts";
import { localOffset, Paths, underRoot } from "../../host/os/mod.ts";
import {
  type Absence,
  absent,
  type Facts,
  factsOf,
  judge,
  judgePartialView,
  noFacts,
  type Overview,
  withDueStarts,
  withNodeNames,
} from "../../reports/status/mod.ts";
import { readMachine } from "./machine.ts";
import { callerIsReadOnly } from "./read-access.ts";
import { askForRing, PATIENCE_MS } from "./ring.ts";
import { savedFindings } from "./saved-check.ts";

export const PATIENT = { timeoutMs: PATIENCE_MS };

/** The DC decides by its own clock, so forecasts and findings go by that too. */
export function now(): LocalTime {
  const nowMs = dcNowMs();
  return { nowMs, localOffset: localOffset(Math.floor(nowMs / 1000)) };
}

function absenceOf({ code }: LocalFailure): Absence {
  if (code === ExitCode.INSUFFICIENT_PRIV) return "hidden";
  return code === ExitCode.DISCONNECT ? "stopped" : "silent";
}

/** What the caller may read of the CIB, as XML. */
export async function readCibText(patience = PATIENT): Promise<Result<string, Absence>> {
  const answer = await callEngine("cib", { operation: "query" }, patience);
  if (!answer.ok) return err(absenceOf(answer.error));
  return answer.value.output === null ? err("hidden") : ok(answer.value.output);
}

/** The same for the scheduler. Without the status it would take all to be stopped. */
export async function readCib(patience = PATIENT): Promise<Result<Element, Absence>> {
  const text = await readCibText(patience);
  if (!text.ok) return text;
  const cib = parseXml(text.value);
  if (!cib.ok || !cib.value.first("status") || !cib.value.first("configuration")?.first("nodes"))
    return err("hidden");
  const upgraded = upgradeCib(cib.value);
  return upgraded.ok ? upgraded : cib;
}

export function required<T>(result: Result<T, Absence>): T {
  if (!result.ok) throw absent(result.error);
  return result.value;
}

/** The CIB is not read again if it is that of `known`. */
export async function readOverview(known?: Facts): Promise<Overview> {
  const [info, fenced, asked] = await Promise.all([
    callEngine("info", {}, PATIENT),
    callEngine("fenceHistory", {}, PATIENT),
    askForRing(),
  ]);
  const ring = asked.ok ? asked.value : null;
  if (!info.ok) {
    const self = ring?.members.find(({ nodeId }) => nodeId === ring.nodeId)?.name;
    const facts = noFacts(absenceOf(info.error), self ?? known?.seenFrom ?? hostname());
    const machine = facts.engine === "stopped" ? await readMachine(facts.seenFrom, true) : {};
    return judge({
      ...facts,
      ...ownTurn(facts),
      ...machine,
      ring,
      quorate: ring?.quorate ?? false,
    });
  }
  noteDcTime(info.value);
  const { nodeName, clusterName: name, cibVersion, dc, quorate, unsaved, partialView } = info.value;
  // The engine hears of nothing while its ring stands still, not even that the others have taken over.
  if (!asked.ok && asked.error === "silent") return judge({ ...noFacts("silent", nodeName), name });
  const facts =
    known?.engine === "running" && known.cibVersion === cibVersion
      ? known
      : await readFacts(nodeName);
  const history = fenced.ok && facts.engine === "running" ? fenced.value.entries : [];
  const sbd = facts.fencing.watchdog ? await readSbdDisks(facts) : [];
  const fencing = { ...facts.fencing, history, sbd: sbd.length > 0 ? sbd : undefined };
  const named = ring && withNodeNames(ring, info.value.peers);
  // The ACLs are configuration, so they stay the same within an epoch.
  const epochOf = (version = ""): string => version.replace(/\.\d+$/, "");
  const isSameEpoch = epochOf(known?.cibVersion) === epochOf(cibVersion);
  const readOnly = isSameEpoch ? known?.readOnly : (await callerIsReadOnly()) || undefined;
  const current = {
    ...facts,
    readOnly,
    name,
    cibVersion,
    dc,
    quorate,
    unsaved,
    unsavedElsewhere: info.value.unsavedElsewhere,
    undelivered: info.value.undelivered,
    ring: named,
    machine: quorate ? undefined : (await readMachine(nodeName, false)).machine,
    fencing,
  };
  return partialView ? judgePartialView(current) : judge(current, savedFindings(current));
}

/** Without an engine there is no CIB to tell of a rolling restart, so its worker leaves a file. */
function ownTurn({ engine, seenFrom: node }: Facts): Pick<Facts, "rolling"> {
  const isRolling = engine === "stopped" && existsSync(underRoot(Paths.rollingTurn));
  return isRolling ? { rolling: { node, stopped: false, reason: "" } } : {};
}

/** The SBD disks as the nodes that are up see them. */
async function readSbdDisks({ nodes }: Facts): Promise<NonNullable<Facts["fencing"]["sbd"]>> {
  const answer = await callEngine(
    "attributeQuery",
    { name: SBD_ATTRIBUTE, allNodes: true },
    PATIENT,
  );
  const values = answer.ok ? answer.value.values : [];
  return nodes.flatMap(({ name, state }) => {
    const value = values.find(({ node }) => node === name)?.value;
    if (!value || state === "offline" || state === "unclean") return [];
    return { node: name, disks: readSbdAttribute(value) };
  });
}

async function readFacts(node: string): Promise<Facts> {
  const cib = await readCib();
  if (!cib.ok) return noFacts(cib.error, node);
  const working = unpackStatus(cib.value, now());
  return withDueStarts(factsOf(working, node), working);
}
