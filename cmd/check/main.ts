/** `muster check`: changes nothing, and ends with the exit code of a monitoring plugin. */

import { mayCheck } from "../../internal/command-support/cluster/mod.ts";
import {
  complainAs,
  form,
  type Given,
  JSON_OPTION,
  out,
  ownCommand,
  printJson,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { err, ok, printable, type Result } from "../../internal/foundations/base/mod.ts";
import {
  acknowledgedIn,
  acknowledgementOf,
  acknowledgements,
  VERDICT_CODES,
} from "../../internal/reports/status/mod.ts";
import { checkTakeOver } from "./take-over.ts";
import { type Report, reportText } from "./text.ts";

const OPTIONS = {
  ...JSON_OPTION,
  quiet: { type: "boolean", description: "print nothing if there are no findings" },
  timeout: {
    type: "string",
    valueHint: "SECONDS",
    description: "how long a node may take to answer (15, and more for many resources)",
  },
  file: {
    type: "string",
    valueHint: "CIB",
    description: "check this file and ask no node; the variable CIB_file does the same",
  },
  "corosync-conf": {
    type: "string",
    valueHint: "FILE",
    description: "the corosync.conf that belongs to that file",
  },
  "take-over": {
    type: "boolean",
    description: "only read this node's files, and name what muster cannot do",
  },
  acknowledge: {
    type: "string",
    valueHint: "ID",
    description: "accept a finding, or all of one kind, for the whole cluster",
  },
  reason: { type: "string", valueHint: "TEXT", description: "why it is accepted" },
  unacknowledge: { type: "string", valueHint: "ID", description: "report the finding again" },
} as const;

const LONGEST_TIMEOUT_S = 600;

type Args = Given<typeof OPTIONS>;

export const main = ownCommand({
  forms: {
    "": form({
      about: `Says whether a failover would work. It asks every node, simulates every single failure, and
changes nothing. Run it as root. It also checks a running Pacemaker cluster, without installation.
'muster help check' is the guide, and 'muster help checks' lists every check.`,
      options: OPTIONS,
      ownsQuiet: true,
      document: async () => (await import("./schema.ts")).CheckResult,
      run: check,
    }),
  },
  examples: {
    "muster check": "find out what a failover lacks",
    "muster check --acknowledge no-alert --reason 'Nagios watches'": "accept a finding",
  },
  exitCodes: {
    0: "no findings, or only notices",
    1: "a warning",
    2: "a critical finding",
    3: "no check was possible, or a wrong command line",
  },
  usageCode: VERDICT_CODES.unknown,
});

async function check(args: Args): Promise<number> {
  const file = args.file ?? (args["take-over"] ? undefined : process.env["CIB_file"] || undefined);
  refuseMisfits(args, file);
  const id = args.acknowledge ?? args.unacknowledge;
  if (id !== undefined) {
    const reason = args.acknowledge === undefined ? null : (args.reason ?? "");
    const done = await (await import("./acknowledge.ts")).acknowledge(id, reason, file);
    if (done.ok) out(`${printable(done.value)}\n`);
    return done.ok ? 0 : fail(done.error, false);
  }
  const checked = args["take-over"] ? checkTakeOver() : await checkAll(args, file);
  if (!checked.ok) return fail(checked.error, args.json === true);
  const { report, text } = checked.value;
  if (args.json) printJson(report);
  else if (report.findings.length > 0 || !args.quiet) out(text);
  return VERDICT_CODES[report.verdict];
}

function refuseMisfits(args: Args, file: string | undefined): void {
  const refuse = (why: string): never => {
    throw new UsageError(`${why}; see --help`);
  };
  const jobs = (["take-over", "acknowledge", "unacknowledge"] as const).filter(
    (name) => args[name] !== undefined,
  );
  if (jobs.length > 1) refuse(`--${jobs[0]} does not go with --${jobs[1]}`);
  if (args["take-over"] && file !== undefined)
    refuse("--take-over reads this node's files, so it does not go with --file");
  if (args["corosync-conf"] !== undefined && file === undefined)
    refuse("--corosync-conf needs --file");
  if (args.reason !== undefined && args.acknowledge === undefined)
    refuse("--reason needs --acknowledge");
  const seconds = Number(args.timeout ?? 1);
  if (!(seconds >= 1 && seconds <= LONGEST_TIMEOUT_S))
    refuse(`--timeout takes a number of seconds from 1 to ${LONGEST_TIMEOUT_S}`);
}

async function checkAll(
  args: Args,
  file: string | undefined,
): Promise<Result<{ report: Report; text: string }>> {
  if (file === undefined && !mayCheck())
    return err("run it as root: it runs agents and compares the nodes' keys");
  const { fileSource, liveSource } = await import("../../internal/operations/check/mod.ts");
  const source = file === undefined ? await liveSource() : fileSource(file, args["corosync-conf"]);
  if (!source.ok) return source;
  const timeoutMs = args.timeout === undefined ? undefined : 1000 * Number(args.timeout);
  const { inspect } = await import("../../internal/operations/check/mod.ts");
  const {
    findings: all,
    failures,
    notValidated,
    assumptions,
  } = await inspect(source.value, { timeoutMs, triesAdvice: true, comparesExamples: true });
  const reasons = acknowledgements(source.value.cib);
  const accepted = acknowledgedIn(source.value.cib);
  const acknowledged = all.flatMap((each) => {
    const name = acknowledgementOf(each, accepted);
    return name === null ? [] : { ...each, reason: reasons.get(name)! };
  });
  const findings = all.filter((each) => acknowledgementOf(each, accepted) === null);
  const worst = findings[0]?.severity ?? "notice";
  const report = {
    verdict: worst === "notice" ? "ok" : worst,
    findings,
    acknowledged,
    unusedAcknowledgements: [...reasons.keys()].filter(
      (name) => !all.some(({ id, kind, includes = [] }) => [id, kind, ...includes].includes(name)),
    ),
    failures,
    notValidated,
    assumptions,
  } as const;
  return ok({ report, text: reportText(report, source.value.kind) });
}

function fail(why: string, asJson: boolean): number {
  if (asJson) printJson({ verdict: "unknown", error: why });
  complainAs("check", why);
  return VERDICT_CODES.unknown;
}
