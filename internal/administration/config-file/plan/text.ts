/** A plan and its messages, for a terminal. */
import { forecastParagraphs, paragraph } from "../../../reports/forecast/mod.ts";
import { type Data, entriesOf, isMapping } from "../format/data.ts";
import type { Message } from "../format/load.ts";
import { printYaml } from "../format/yaml.ts";
import type { Change } from "../mapping/place.ts";
import type { LiftedBan } from "./bans.ts";
import type { Plan } from "./plan.ts";

/** In the form that editors and CI systems turn into a link: `FILE:LINE: error: …`. */
export function messageText(
  name: string,
  { file = name, severity, line, key, message }: Message,
): string {
  return `${file}${line === null ? "" : `:${line}`}: ${severity}: ${key === "" ? "" : `${key}: `}${message}`;
}

export function planText(plan: Plan): string {
  const { cluster, changes, kept, stopsFirst, forecast, unknowns } = plan;
  const where = cluster === null ? "the cluster" : `cluster '${cluster}'`;
  const keys = (prunable: boolean): string[] =>
    kept.filter((each) => each.prunable === prunable).map(({ key }) => key);
  const parts = [
    changes.length === 0
      ? [`No changes: ${where} already has everything that is in the file.`]
      : paragraph(`Changes to ${where} (version ${plan.version}):`, linesOf(changes)),
    paragraph("Not in the file, and kept (--prune deletes them):", keys(true)),
    paragraph(
      "Not in the file, and kept because an agent may have written them ('pcs node attribute' deletes them):",
      keys(false),
    ),
    paragraph("Nodes that lose their fencing:", plan.unfenced),
    paragraph("Bans that are lifted:", plan.liftedBans.map(banLine)),
    paragraph("Stopped first, and deleted or renamed once they have stopped:", stopsFirst),
    ...(forecast === null ? [] : forecastParagraphs(forecast)),
    paragraph("What cannot be predicted:", unknowns),
  ];
  return `${parts.flatMap((lines) => (lines.length === 0 ? [] : lines.join("\n"))).join("\n\n")}\n`;
}

function banLine({ id, resource, where, promoted, needsConsent }: LiftedBan): string {
  const caution = needsConsent
    ? ". No applied file has listed this ban, and it may guard data"
    : "";
  return `${id}: ${resource} could then ${promoted ? "be promoted" : "run"} ${where}${caution}`;
}

/** In a longer list of changes, each addition takes one line. */
const SPELLED_OUT = 100;

export function linesOf(changes: readonly Change[]): string[] {
  return changes.flatMap((change) => changeLines(change, changes.length > SPELLED_OUT));
}

function changeLines({ action, key, before = "", after = "" }: Change, isBrief: boolean): string[] {
  if (action === "remove") return [`- ${key}`];
  if (action === "move") return [`> ${key}: moved here from ${before}`];
  if (action === "change") return [`~ ${key}: ${oneLine(before)} -> ${oneLine(after)}`];
  if (isMapping(after) && Object.keys(after).length === 0) return [`+ ${key}`];
  if (isBrief || !isMapping(after)) return [`+ ${key}: ${oneLine(after)}`];
  const lines = printYaml(after).trimEnd().split("\n");
  return [`+ ${key}:`, ...lines.map((line) => `+     ${line}`)];
}

function oneLine(data: Data): string {
  if (Array.isArray(data)) return `[${data.map(oneLine).join(", ")}]`;
  if (typeof data === "string") return /^[\w./:@()+-]+$/.test(data) ? data : JSON.stringify(data);
  const entries = entriesOf(data).map(([key, value]) => `${key}: ${oneLine(value)}`);
  return `{${entries.join(", ")}}`;
}
