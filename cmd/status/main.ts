import { NotStarted } from "../../internal/administration/daily/mod.ts";
import { PATIENT, showingProgress } from "../../internal/command-support/cluster/mod.ts";
import {
  complainAs,
  form,
  type Given,
  out,
  ownCommand,
  printJson,
  REPORT_OPTIONS,
  UsageError,
  waitOption,
} from "../../internal/command-support/program/mod.ts";
import { sandboxHint } from "../../internal/command-support/sandbox/mod.ts";
import { printable } from "../../internal/foundations/base/mod.ts";
import { callEngine, shutOut } from "../../internal/host/clients/mod.ts";
import { takePriority } from "../../internal/host/os/mod.ts";
import { lastLines } from "../../internal/operations/service-output/mod.ts";
import {
  readCheckedOverview,
  screenLines,
  withRecent,
} from "../../internal/operations/status/mod.ts";
import { type Overview, VERDICT_CODES, verdictOf } from "../../internal/reports/status/mod.ts";

import { nagiosLines } from "./nagios.ts";

const OPTIONS = {
  ...REPORT_OPTIONS,
  nagios: {
    type: "boolean",
    description:
      "for Nagios, Icinga and the like: the verdict in the first line, then the findings",
  },
  ...waitOption("600", "first wait until all is well, at most this long (600)"),
} as const;

const POLL_MS = 1_000;

export const main = ownCommand({
  forms: {
    "": form({
      args: "[SERVICE]",
      about: `Shows whether all is well, what to do if not, what happened in the last 24 hours, and where each service
runs. With SERVICE, it shows and judges only that one, with its parts. Root also sees the last lines of services that have failed. It changes nothing. Its JSON has
the form of the API's /api/v1/cluster.`,
      options: OPTIONS,
      document: async () => (await import("../../internal/reports/status/mod.ts")).Overview,
      run: showStatus,
    }),
  },
  examples: {
    "muster status": "see whether all is well",
    "muster status shop": "see one service with its parts",
    "muster status --wait 300 --quiet": "in a script, go on only when all is well",
  },
  exitCodes: {
    0: "all is well",
    1: "a warning",
    2: "critical; also if the cluster is stopped on this node",
    3: "unknown, or a wrong command line",
  },
  usageCode: VERDICT_CODES.unknown,
  refusal: (error) => (error instanceof NotStarted ? error.message : null),
});

/** The overview as soon as all is well and nothing is under way, or as it is when the time is up. */
async function whenWell(seconds: number, narrow: Narrow, awaitsAll: boolean): Promise<Overview> {
  for (const endMs = performance.now() + 1000 * seconds; ; await Bun.sleep(POLL_MS)) {
    const isIdle = !awaitsAll || (await callEngine("waitIdle", { timeoutMs: POLL_MS }, PATIENT)).ok;
    const overview = await readCheckedOverview();
    if ((isIdle && verdictOf((await narrow(overview))[0]) === "ok") || performance.now() >= endMs)
      return overview;
  }
}

type Narrow = (overview: Overview) => Promise<[Overview, details: string[]]>;

async function showStatus({
  json,
  nagios,
  wait,
  _: [name],
}: Given<typeof OPTIONS>): Promise<number> {
  takePriority("status");
  const narrow: Narrow = async (whole) =>
    name === undefined ? [whole, []] : (await import("./service.ts")).ofService(whole, name);
  if (!/^\d{1,7}$/.test(wait ?? "0")) throw new UsageError("--wait takes a number of seconds");
  if (json && nagios) throw new UsageError("--json does not go with --nagios; see --help");
  const info = await callEngine("info", {}, PATIENT);
  if (!info.ok && shutOut(info.error)) {
    const why = "permission denied; run it as root or a member of haclient";
    if (nagios) out(`UNKNOWN - ${why}\n`);
    else complainAs("status", why);
    return VERDICT_CODES.unknown;
  }
  const hint = info.ok || json || nagios ? null : sandboxHint("muster status");
  if (hint !== null) {
    out(hint);
    return VERDICT_CODES.unknown;
  }
  const current = await (wait === undefined
    ? readCheckedOverview()
    : showingProgress(whenWell(Number(wait), narrow, name === undefined)));
  const [overview, details] = await narrow(nagios ? current : await withRecent(current));
  if (nagios) out(`${nagiosLines(overview).join("\n")}\n`);
  else if (json) printJson(overview);
  else {
    const lines = screenLines(overview, Infinity, name ? ["services", "resources"] : ["services"]);
    if (details.length > 0) lines.push("", ...details.map((line) => printable(line)));
    out(`${lines.join("\n")}\n`);
    out(await lastLines(overview.failures));
  }
  return VERDICT_CODES[verdictOf(overview)];
}
