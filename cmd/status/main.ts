import { PATIENT } from "../../internal/command-support/cluster/mod.ts";
import {
  asksForHelp,
  errOut,
  out,
  parseWords,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { sandboxHint } from "../../internal/command-support/sandbox/mod.ts";
import { lastLines } from "../../internal/command-support/service-output/mod.ts";
import {
  readCheckedOverview,
  screenLines,
  withRecent,
} from "../../internal/command-support/status/mod.ts";
import { callEngine, shutOut } from "../../internal/host/clients/mod.ts";
import { VERDICT_CODES, verdictOf } from "../../internal/status/mod.ts";

import { nagiosLines } from "./nagios.ts";

const USAGE = `Usage: muster status [--json | --nagios]

Shows whether all is well, what to do if not, what happened in the last 24 hours, and what runs
where. Root also sees the last lines of services that have failed. It changes nothing.

  --json     the same as data, in the form of the API's /api/v1/cluster
  --nagios   for Nagios, Icinga and the like: the verdict in the first line, then the findings

Exit code: 0 all is well, 1 a warning, 2 critical, 3 unknown.
`;

export async function main(argv: string[]): Promise<number> {
  if (asksForHelp(argv)) {
    out(USAGE);
    return 0;
  }
  const {
    json,
    nagios,
    _: stray,
  } = parseWords(argv, { json: { type: "boolean" }, nagios: { type: "boolean" } });
  if (stray.length > 0) throw new UsageError(`unknown argument '${stray[0]}'; see --help`);
  if (json && nagios) throw new UsageError("--json does not go with --nagios; see --help");
  const info = await callEngine("info", {}, PATIENT);
  if (!info.ok && shutOut(info.error)) {
    const why = "permission denied; run it as root or a member of haclient\n";
    if (nagios) out(`UNKNOWN - ${why}`);
    else errOut(`muster status: ${why}`);
    return VERDICT_CODES.unknown;
  }
  const hint = info.ok || json || nagios ? null : sandboxHint("muster status");
  if (hint !== null) {
    out(hint);
    return VERDICT_CODES.unknown;
  }
  const current = await readCheckedOverview();
  if (nagios) {
    out(`${nagiosLines(current).join("\n")}\n`);
    return VERDICT_CODES[verdictOf(current)];
  }
  const overview = await withRecent(current);
  out(`${json ? JSON.stringify(overview) : screenLines(overview, Infinity).join("\n")}\n`);
  if (!json) out(await lastLines(overview.failures));
  return VERDICT_CODES[verdictOf(overview)];
}
