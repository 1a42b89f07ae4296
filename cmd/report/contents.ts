/** What `crm_report` puts into its archive. */

import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { ArchiveEntry } from "../../internal/administration/pcs/mod.ts";
import { fileErrorText, readUserFile } from "../../internal/command-support/program/mod.ts";
import { withFreeText } from "../../internal/foundations/messages/mod.ts";
import { HIDDEN, Sought, VALUE } from "../../internal/foundations/secrets/mod.ts";
import { parseXml, printXml } from "../../internal/foundations/xml/mod.ts";
import { Paths, underRoot } from "../../internal/host/os/mod.ts";
import {
  allParts,
  collectPart,
  compressed,
  IncidentError,
  type Missing,
  ownPart,
  type Part,
  type Period,
  packPart,
  saveIncident,
} from "../../internal/operations/incident/mod.ts";
import {
  eventLines,
  outageLines,
  timelineFactsOf,
  timelineOf,
} from "../../internal/reports/timeline/mod.ts";

export interface ReportRequest extends Period {
  singleNode: boolean;
  /** Only these nodes besides this one; all when empty. */
  nodes: readonly string[];
  /** Further files of this node to include. */
  logFiles: readonly string[];
  /** Further names of parameters whose values are removed. */
  secretNames: readonly RegExp[];
}

const INCIDENT_FILE = "incident.json.zst";

/** The files of a report, and what to tell the user. `scratch` is an empty folder. */
export async function reportContents(
  request: ReportRequest,
  scratch: string,
): Promise<{ entries: ArchiveEntry[]; remarks: string[] }> {
  const own = await ownPart(undefined, request.fromMs, request.toMs);
  const parts: Part[] = [];
  async function* collected(): AsyncGenerator<Part | Missing> {
    const { singleNode, nodes, secretNames } = request;
    for await (const part of singleNode ? [own] : allParts(own, nodes, request)) {
      if (!("why" in part)) parts.push(withoutValuesOf(secretNames, part));
      yield "why" in part ? part : parts.at(-1)!;
    }
  }
  const incident = join(scratch, INCIDENT_FILE);
  const [, ...remarks] = await saveIncident(incident, collected());
  const nowMs = Date.now();
  const timeline = timelineOf(timelineFactsOf(parts, nowMs), request.fromMs);
  timeline.events = timeline.events.filter(({ atMs }) => atMs <= request.toMs);
  const file = (name: string, lines: readonly string[]): ArchiveEntry => ({
    name,
    content: Buffer.from(`${lines.join("\n")}\n`),
  });
  const folderOf = (part: Part): string => part.node.replace(/^\.|\//g, "_");
  const entries = [
    { name: INCIDENT_FILE, content: readFileSync(incident) },
    file("report.txt", [
      `Nodes: ${parts.map(({ node }) => node).join(" ")}`,
      ...remarks,
      `Run 'muster incident replay ${INCIDENT_FILE}' to see every decision with its reasons.`,
      "",
      ...outageLines(timeline, nowMs),
      "",
      "Timeline",
      ...eventLines(timeline),
    ]),
    ...parts.flatMap((part) => [
      file(`${folderOf(part)}/cluster-log.txt`, part.log),
      ...(part.cib === null ? [] : [file(`${folderOf(part)}/cib.xml`, [part.cib])]),
    ]),
  ];
  for (const [name, lines] of await ownFiles(request)) {
    entries.push(file(`${folderOf(own)}/${name}`, lines));
  }
  return { entries, remarks };
}

/** corosync.conf and the files that the user named, without secrets. */
async function ownFiles({ logFiles, secretNames }: ReportRequest): Promise<Map<string, string[]>> {
  const files = new Map<string, string[]>();
  const { cib } = await collectPart(Date.now());
  const conf = underRoot(Paths.corosyncConf);
  for (const path of [conf, ...logFiles]) {
    let lines: string[];
    try {
      lines = readUserFile(path).toString().trimEnd().split("\n");
    } catch (error) {
      // A remote node has no corosync.conf.
      if (path === conf) continue;
      throw new IncidentError(`cannot read ${path}: ${fileErrorText(error)}`);
    }
    // The rule for logs would take `token: 3000` for a secret.
    if (path === conf) files.set(basename(path), lines.map(withoutCorosyncKey));
    else {
      const part = await packPart({ node: "", cib, history: [], inputs: [], log: lines });
      files.set(`log-${files.size}-${basename(path)}`, withoutValuesOf(secretNames, part).log);
    }
  }
  return files;
}

/** The key may stand in the file itself, and a heuristic's command may hold a password. */
function withoutCorosyncKey(line: string): string {
  return line.replace(/^([\s#]*(?:key|exec_[\w-]*)\s*:).*/, `$1 ${HIDDEN}`);
}

/** A part without the values of the parameters whose names match. */
function withoutValuesOf(names: readonly RegExp[], part: Part): Part {
  if (names.length === 0) return part;
  const isSecret = (name: string): boolean => names.some((pattern) => pattern.test(name));
  const values = new Sought();
  const document = (xml: string): string => {
    const cib = parseXml(xml);
    if (!cib.ok) return "";
    for (const pair of cib.value.descendants("nvpair")) {
      const value = pair.get("value");
      if (value === null || !isSecret(pair.get("name") ?? "")) continue;
      values.add(value);
      pair.set("value", HIDDEN);
    }
    for (const operation of cib.value.descendants("lrm_rsc_op")) {
      const reason = operation.get("exit-reason");
      if (reason !== null) operation.set("exit-reason", values.hide(reason));
    }
    return printXml(cib.value);
  };
  const pair = new RegExp(`([\\w-]+)=${VALUE}`, "g");
  const saved = (each: Part["inputs"][number]): Part["inputs"][number] =>
    compressed(each, document(each.xml), each.variants);
  const hide = (line: string): string =>
    values
      .hide(line)
      .replace(pair, (whole, name: string) => (isSecret(name) ? `${name}=${HIDDEN}` : whole));
  return {
    ...part,
    cib: part.cib === null ? null : document(part.cib),
    history: part.history.map(saved),
    inputs: part.inputs.map(saved),
    // After the documents, which tell the values.
    log: part.log.map(hide),
    ...(part.events && { events: withFreeText(part.events, hide) }),
  };
}
