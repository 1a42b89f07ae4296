import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import type { ArchiveEntry } from "../../internal/administration/pcs/mod.ts";
import {
  flagOption,
  isGiven,
  lastValue,
  namedOption,
  type ParsedOptions,
  runTool,
  ToolError,
  type ToolInfo,
  type ToolRun,
} from "../../internal/command-support/crm/mod.ts";
import { archive } from "../../internal/command-support/pcs/mod.ts";
import { fileErrorText } from "../../internal/command-support/program/mod.ts";
import { PACEMAKER_VERSION } from "../../internal/foundations/base/mod.ts";
import { localOffset } from "../../internal/host/os/mod.ts";
import { IncidentError } from "../../internal/operations/incident/mod.ts";
import { type ReportRequest, reportContents } from "./contents.ts";

const FAILED = 1;
const REPORT = "Report";
const IGNORED =
  "Accepted, but ignored (other nodes are reached through pcsd, and the logs' paths are known)";

const TOOL: ToolInfo = {
  name: "crm_report",
  summary: "Packs the logs and the configuration of all nodes, without secrets, into DEST.tar.bz2",
  operands: "[DEST]",
  options: [
    namedOption(
      "from",
      "f",
      "TIME",
      'A time before the problem began, as "YYYY-M-D H:M:S"',
      REPORT,
    ),
    namedOption("to", "t", "TIME", "A time after the problem ended (default: now)", REPORT),
    namedOption("nodes", "n", "NODES", "Only these nodes besides this one", REPORT),
    flagOption("single-node", "S", "Only this node", REPORT),
    namedOption("logfile", "l", "FILE", "A further log of this node to include", REPORT),
    namedOption("mask", "p", "PATTERN", "Further parameters whose values are removed", REPORT),
    flagOption("as-directory", "d", "Leave a folder instead of an archive", REPORT),
    namedOption("dest", "", "DEST", "The same as DEST", REPORT),
    flagOption("features", "", "Show what this version can do", REPORT),
    { long: "version", short: "v" },
    namedOption("user", "u", "USER", "The user for ssh", IGNORED),
    namedOption("rsh", "e", "COMMAND", "The command for ssh", IGNORED),
    namedOption("max-depth", "D", "N", "How deep to search for files", IGNORED),
    namedOption("cluster", "c", "TYPE", "The type of the cluster", IGNORED),
    namedOption("analyze", "L", "PATTERN", "Further lines to list", IGNORED),
    flagOption("corosync", "C", "The cluster uses Corosync", IGNORED),
    flagOption("no-search", "M", "Do not search for logs", IGNORED),
    flagOption("sos-mode", "", "Called by sos", IGNORED),
    // Azure's tests for SAP give -yes, which the original reads as an unknown -y and -e s.
    { long: "yes", short: "y" },
    { long: "cts", short: "T", value: "text" },
    { long: "cts-log", value: "text" },
  ],
};

export function main(argv: string[]): Promise<number> {
  return runTool(TOOL, argv, ["text"], run);
}

async function run({ options, output }: ToolRun): Promise<number> {
  if (isGiven(options, "features")) {
    output.info(`${PACEMAKER_VERSION} (muster)`);
    return 0;
  }
  const request = readRequest(options);
  const named = lastValue(options, "dest") ?? options.rest[0];
  const place = resolve(named ?? join(homedir(), `pcmk-${new Date().toISOString().slice(0, 10)}`));
  const scratch = mkdtempSync(join(tmpdir(), "muster-report-"));
  try {
    const { entries, remarks } = await reportContents(request, scratch);
    const write = isGiven(options, "as-directory") ? writeFolder : writeArchive;
    const path = await write(entries, place);
    for (const line of remarks) output.info(line);
    output.info(`Collected results are available in ${path}`);
    return 0;
  } catch (error) {
    throw error instanceof IncidentError ? new ToolError(FAILED, error.message) : error;
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

function readRequest(options: ParsedOptions): ReportRequest {
  if (isGiven(options, "cts") || isGiven(options, "cts-log")) {
    throw new ToolError(FAILED, "muster does not run Pacemaker's test suite: use --from and --to");
  }
  if (options.rest.length > 1) {
    throw new ToolError(FAILED, `'${options.rest[1]}' is one word too many: put a time in quotes`);
  }
  const all = (name: string): string[] =>
    options.given.flatMap((option) => (option.name === name ? (option.value ?? []) : []));
  const [from, to] = [all("from").at(-1), all("to").at(-1)];
  if (from === undefined) {
    throw new ToolError(FAILED, 'give the start time of the report: --from "YYYY-M-D H:M:S"');
  }
  const [fromMs, toMs] = [localTime(from), to === undefined ? Date.now() : localTime(to)];
  if (fromMs > toMs)
    throw new ToolError(
      FAILED,
      `the start time '${from}' is later than the end time '${to ?? "now"}'`,
    );
  return {
    fromMs,
    toMs,
    singleNode: isGiven(options, "single-node"),
    nodes: all("nodes").flatMap((names) => names.split(/[\s,]+/).filter(Boolean)),
    logFiles: all("logfile"),
    secretNames: all("mask").map(wholeName),
  };
}

/** `YYYY-M-D[ H:M[:S]]`, also with slashes, or `H:M[:S]` of today; in this machine's time zone. */
function localTime(text: string): number {
  const today = new Date(Date.now() + localOffset(Date.now() / 1000) * 1000)
    .toISOString()
    .slice(0, 10);
  const whole = text.trim().replace(/^(?=\d\d?:)/, `${today} `);
  const match = /^(\d{4})[-/](\d\d?)[-/](\d\d?)(?:[ T]+(\d\d?):(\d\d?)(?::(\d\d?))?)?$/.exec(whole);
  const [year, month, day, hour, minute, second] = [1, 2, 3, 4, 5, 6].map((i) =>
    (match?.[i] ?? "0").padStart(2, "0"),
  );
  const asUtc = Date.parse(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`);
  if (match === null || Number.isNaN(asUtc)) {
    throw new ToolError(FAILED, `'${text}' is not a time: write it as "YYYY-M-D H:M:S"`);
  }
  return asUtc - localOffset(asUtc / 1000 - localOffset(asUtc / 1000)) * 1000;
}

function wholeName(pattern: string): RegExp {
  try {
    return new RegExp(`^(?:${pattern})$`);
  } catch {
    throw new ToolError(FAILED, `-p '${pattern}' is not a regular expression`);
  }
}

async function writeArchive(entries: ArchiveEntry[], place: string): Promise<string> {
  const inFolder = entries.map((entry) => ({ ...entry, name: join(basename(place), entry.name) }));
  const path = `${place}.tar.bz2`;
  const packed = await archive.pack(inFolder, path);
  if (!packed.ok) throw new ToolError(FAILED, `cannot write ${path}: ${packed.error}`);
  return path;
}

/** The folder must be new: in one that exists, others may read along or have planted links. */
function writeFolder(entries: ArchiveEntry[], place: string): string {
  try {
    mkdirSync(place, { mode: 0o700 });
    for (const { name, content } of entries) {
      mkdirSync(dirname(join(place, name)), { recursive: true });
      writeFileSync(join(place, name), content);
    }
    return place;
  } catch (error) {
    throw new ToolError(FAILED, `cannot write ${place}: ${fileErrorText(error)}`);
  }
}
