import { survivableLosses } from "../../../ring/qdevice/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, error, LibraryError } from "../frame/report.ts";
import { formatList } from "../frame/text.ts";
import { refuseStillRunning } from "../nodes/still-running.ts";
import { HEURISTICS_FAIL, localDeviceStatus, usesDevice } from "../qdevice/service.ts";
import { absentNodes, localVotes, parseVotes, type Votes } from "./votes.ts";

/** The exit code of `corosync-quorumtool -s` when it has printed the votes of a side without quorum. */
const NOT_QUORATE = 2;

/** `quorum status`: what corosync-quorumtool says. */
export async function quorumStatus(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly([]);
  if (argv.length > 0) throw new CommandLineError();
  const result = await context.env.tool(["corosync-quorumtool", "-s", "-p"]);
  if ((result.code !== 0 && result.code !== NOT_QUORATE) || result.stderr.trim() !== "") {
    throw new LibraryError(error(`Unable to get quorum status: ${result.stderr.trim()}`));
  }
  context.print(result.stdout);
  const votes = parseVotes(result.stdout);
  if (votes !== null && (await usesDevice(context))) await describeDevice(context, votes);
}

async function describeDevice(context: PcsContext, votes: Votes): Promise<void> {
  if (votes.quorate) context.print(survivableLosses(votes));
  const lacking = votes.members
    .filter(({ hasDeviceVote }) => !hasDeviceVote)
    .map(({ name }) => name);
  const here = await localDeviceStatus(context);
  if (here.heuristicsFail) context.report.warning(HEURISTICS_FAIL);
  if (lacking.length === 0) return;
  const { problem } = here;
  context.report.warning(
    problem === undefined
      ? `The quorum device does not vote on ${formatList(lacking)}: see 'pcs quorum device status --full' there`
      : `The arbitrator is unreachable from this node: ${problem}`,
  );
}

/**
 * `quorum expected-votes N [--force]`. Fewer votes can give both sides of a split quorum. With fencing by watchdog,
 * each then counts the other as fenced after a wait, so this is as good as a confirmation of all absent nodes.
 */
export async function expectedVotes(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--force"]);
  const votes = argv[0];
  if (votes === undefined || argv.length > 1) throw new CommandLineError();
  if (!/^\s*\+?\d+\s*$/.test(votes) || Number(votes) < 1) {
    throw new LibraryError(
      error(`'${votes}' is not a valid expected votes value, use positive integer`),
    );
  }
  const now = await localVotes(context);
  if (now !== null && Number(votes) < now.expected) {
    const absent = (await absentNodes(context, now)).flatMap(({ name }) => name ?? []);
    await refuseStillRunning(context, absent, options.force);
  }
  const result = await context.env.tool(["corosync-quorumtool", "-e", String(Number(votes))]);
  if (result.code !== 0) {
    const reason = (result.stderr || result.stdout).trim();
    throw new LibraryError(error(`Unable to set expected votes: ${reason}`));
  }
}

/** `quorum device status [--full]`. */
export async function deviceStatus(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--full"]);
  if (argv.length > 0) throw new CommandLineError();
  const verbose = options.has("--full") ? ["-v"] : [];
  const result = await context.env.tool(["corosync-qdevice-tool", "-s", ...verbose]);
  if (result.code !== 0) {
    const reason = (result.stderr || result.stdout).trim();
    throw new LibraryError(error(`Unable to get quorum status: ${reason}`));
  }
  context.print(result.stdout);
}
