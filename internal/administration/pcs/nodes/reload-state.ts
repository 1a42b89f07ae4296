/** What came of a reload on each member. The ring tells it only to the node that asked. */
import { Limits } from "../../../foundations/base/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import { LibraryError } from "../frame/report.ts";
import { onlineNames } from "../status/names-online.ts";
import type { Target } from "./everywhere.ts";

const POLL_MS = 250;
const CS_OK = "1";
const RETRY = "then run 'pcs cluster reload corosync'";

interface ReloadState {
  name: string;
  /** Keys of the node's map as corosync-cmapctl prints them; empty when nothing is known. */
  keys: string;
}

/** The nodes have the new files, and not all of them run on these. */
export class ReloadIncomplete extends LibraryError {}

/** Ends the verb if one of the nodes has not taken the reload that was just asked for. */
export async function requireReloaded(
  context: PcsContext,
  nodes: readonly Target[],
): Promise<void> {
  const states = await Promise.all(nodes.map((node) => settledState(context, node)));
  for (const text of states.flatMap(waitingKey)) context.report.warning(text);
  const errors = states.flatMap((state) =>
    isBusy(state)
      ? [`${state.name}: Corosync has not finished the reload, see 'pcs status' later`]
      : refusal(state),
  );
  for (const text of errors) context.report.error(text);
  if (errors.length > 0) throw new ReloadIncomplete();
}

/** For `pcs status`, which asks no other node: whether this one runs on the files that it was told to read. */
export async function reloadWarnings(context: PcsContext): Promise<string[]> {
  const here = await ownState(context);
  return [...refusal(here), ...waitingKey(here)];
}

async function ownState(context: PcsContext): Promise<ReloadState> {
  const prefixes = ["config.reload_", "runtime.muster.", "runtime.members.", "nodelist."];
  const { stdout: keys } = await context.env.tool(["corosync-cmapctl", "-b", ...prefixes]);
  const position = valueIn(keys, "nodelist.local_node_pos");
  return { name: valueIn(keys, `nodelist.node.${position}.name`) ?? "This node", keys };
}

/** The other members of this node's ring, as far as pcs can ask them. */
export async function otherMembers(context: PcsContext): Promise<Target[]> {
  const here = await ownState(context);
  const names = onlineNames(here.keys, here.keys).filter((name) => name !== here.name);
  if (names.length === 0) return [];
  // A user who may not read the tokens may still reload.
  const known = await context.env.nodes.known().catch(() => null);
  return names.flatMap((name) => {
    const host = known?.get(name);
    return host === undefined ? [] : [{ name, host }];
  });
}

async function stateOf(context: PcsContext, { name, host }: Target): Promise<ReloadState> {
  const answer = await context.env.nodes.call(host, "remote/get_reload_state");
  return { name, keys: answer.ok ? answer.body : "" };
}

async function settledState(context: PcsContext, node: Target): Promise<ReloadState> {
  const { nodes } = context.env;
  const begun = nodes.elapsedMs();
  for (;;) {
    const state = await stateOf(context, node);
    // Every new key waits for a moment, until the last member has offered it.
    const keyMs = waitingKey(state).length > 0 ? Limits.newKeyMs : 0;
    if (nodes.elapsedMs() - begun >= (isBusy(state) ? Limits.reloadWaitMs : keyMs)) return state;
    await nodes.sleep(POLL_MS);
  }
}

function isBusy({ keys }: ReloadState): boolean {
  return valueIn(keys, "config.reload_in_progress") === "1";
}

function refusal({ name, keys }: ReloadState): string[] {
  if ((valueIn(keys, "config.reload_status") ?? CS_OK) === CS_OK) return [];
  const why = valueIn(keys, "runtime.muster.reload_error") ?? "see its log";
  return [
    `${name}: Corosync refused the last reload and runs on an older configuration (${why}). ` +
      `Remove the cause, ${RETRY}`,
  ];
}

function waitingKey({ name, keys }: ReloadState): string[] {
  const ids = valueIn(keys, "runtime.muster.key_awaits");
  if (ids === null) return [];
  return [
    `${name}: The new corosync key is not in use, and this node cannot rejoin if it is restarted. ` +
      `Copy the key to the nodes that lack it (id ${ids}), ${RETRY}`,
  ];
}

function valueIn(keys: string, key: string): string | null {
  const line = keys.split("\n").find((each) => each.startsWith(`${key} (`));
  return line === undefined ? null : line.slice(line.indexOf(" = ") + " = ".length);
}
