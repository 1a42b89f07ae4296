/** The record of all nodes together. Every node gets the same, as long as the same nodes answer. */

import { servicesOf } from "../../foundations/cib/mod.ts";
import { parseXml } from "../../foundations/xml/mod.ts";
import {
  clip,
  type Lanes,
  merge,
  namesIn,
  printLanes,
  reportOf,
  settled,
} from "../../reports/availability/mod.ts";
import {
  type Availability,
  type AvailabilityRequest,
  type History,
  Problem,
} from "../../reports/status/mod.ts";
import { otherMembers } from "../incident/mod.ts";
import { askOthers, requireWholeView } from "./exchange.ts";
import { lanesIn, readMonths } from "./files.ts";
import { latestLanes, thoroughWitness } from "./own.ts";

const USUAL_MS = 30 * 86_400_000;
/** After many faults, a node needs a second of processor time, which a busy one gets slowly. */
const PEER_MS = 30_000;

/** The report has the services that are configured now, and then those that were deleted during or after the period. */
export async function readAvailability(
  request: AvailabilityRequest,
): Promise<{ report: Availability; lanes: Lanes }> {
  await requireWholeView();
  const toMs = Math.min(request.toMs ?? Infinity, Math.floor(Date.now() / 1000) * 1000);
  const period = { fromMs: request.fromMs ?? toMs - USUAL_MS, toMs };
  if (period.fromMs >= toMs)
    throw new Problem(
      400,
      "request",
      "The period has not begun, or ends before it begins",
      "Name an earlier beginning.",
    );
  const [{ lanes: others, unanswered }, witness] = await Promise.all([
    askOthers(period, { withLatest: true }, await otherMembers(PEER_MS)),
    thoroughWitness(),
  ]);
  const all = merge([latestLanes(witness), lanesIn(readMonths(period).values()), others]);
  const lanes = clip(settled(all), period);
  const cib = parseXml(witness.records.cib ?? "");
  const present = cib.ok ? servicesOf(cib.value).map(({ name }) => name) : [];
  const names = [...new Set([...present, ...namesIn(lanes, "service").sort()])];
  return { report: { ...reportOf(lanes, names, period), unanswered }, lanes };
}

export async function readHistory(request: AvailabilityRequest): Promise<History> {
  const { report, lanes } = await readAvailability(request);
  return { ...report, lanes: printLanes(lanes) };
}
