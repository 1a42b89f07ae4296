/** `muster sync`: finds the differences, shows them, and gives the order to the runner of the daily commands. */

import {
  NotStarted,
  requireService,
  type SyncWish,
  syncOrder,
} from "../../internal/administration/daily/mod.ts";
import type { Snapshot } from "../../internal/administration/work/mod.ts";
import { mayCheck } from "../../internal/command-support/cluster/mod.ts";
import {
  addToResult,
  confirm,
  errOut,
  form,
  type Given,
  ownCommand,
  type Schema,
} from "../../internal/command-support/program/mod.ts";
import { printable } from "../../internal/foundations/base/mod.ts";
import { type Service, servicesOf } from "../../internal/foundations/cib/mod.ts";
import { recheck } from "../../internal/operations/check/mod.ts";
import {
  clusterNow,
  DECLARED,
  OPTIONS,
  print,
  reloadable,
  result,
  runOrder,
  waitSeconds,
} from "../../internal/operations/daily/mod.ts";
import { noteMissed } from "../../internal/operations/settings/mod.ts";
import {
  changesOn,
  type NodeChanges,
  ownSettings,
  SyncError,
  SyncNodes,
  wasSynced,
  withoutPersonal,
} from "../../internal/operations/sync/mod.ts";
import { acknowledgedFiles, clusterOf, listed } from "../../internal/reports/check/mod.ts";
import { serviceState } from "../../internal/reports/status/mod.ts";
import { changeLines, objectionsTo, placesLine } from "./text.ts";

const SYNC_OPTIONS = {
  restart: { type: "boolean", description: "restart the service, although it can reload" },
  "no-reload": {
    type: "boolean",
    description: "only copy; nothing then shows whether the files work",
  },
  ...OPTIONS,
  force: {
    type: "boolean",
    description: "also overwrite what another node has changed later, or sync from a new node",
  },
} as const;

const syncResult: Schema = async (z) => {
  const file = { path: z.string() };
  const change = z.object({
    ...file,
    action: z.enum(["add", "replace", "access", "remove"]),
    isLater: z.boolean().describe("The other node has changed it later"),
    lines: z.array(z.string()).optional().describe("What goes and comes, without secrets"),
  });
  const spared = z.object({ ...file, reason: z.enum(["acknowledged", "personal"]) });
  return z.object({
    ...((await result(z)) as ReturnType<typeof z.object>).shape,
    nodes: z.array(
      z.object({ node: z.string(), changes: z.array(change), spared: z.array(spared) }),
    ),
    missed: z.array(z.object({ node: z.string(), reason: z.string() })),
  });
};

export const main = ownCommand({
  forms: {
    "": form({
      args: "SERVICE",
      about: `Makes the settings of a service on the other nodes equal to this node's. It shows the differences and asks.
The nodes that run the service come first: each gets the files, and reloads or else restarts it. At the first failure,
that node gets its files back, and no further one is touched. It needs root. See 'muster help own-application'.`,
      options: SYNC_OPTIONS,
      result: syncResult,
      run: sync,
    }),
  },
  examples: {
    "muster sync postfix --dry-run": "see which files differ",
    "muster sync postfix --yes": "in the hook of a renewed certificate",
  },
  ...DECLARED,
  exitCodes: { ...DECLARED.exitCodes, 1: "failed, or a node could not be reached" },
  refusal: (error) => (error instanceof SyncError ? error.message : DECLARED.refusal(error)),
});

async function sync(given: Given<typeof SYNC_OPTIONS>): Promise<number> {
  if (!mayCheck()) throw new NotStarted("only root may read and copy a service's settings");
  if (given.restart && given["no-reload"]) throw new NotStarted("choose --restart or --no-reload");
  const [waitS, now] = [waitSeconds(given), await clusterNow()];
  const service = wholeService(now, given._[0]!);
  const nodes = new SyncNodes(service.name, now.facts.seenFrom);
  const { found, missed } = await compare(now, service, nodes);
  if (given.force) for (const [node, each] of found) found.set(node, withoutPersonal(each));
  show(found, missed);
  const running = serviceState(now.facts, service).nodes;
  const sender = { node: now.facts.seenFrom, wasSynced: wasSynced(service.name) };
  const objections = objectionsTo(found, { ...service, running }, sender, given.force === true);
  for (const text of objections) errOut(`${printable(text)}\n`);
  addToResult({ objections });
  if (objections.length > 0) throw new NotStarted("not started, and no file has been copied");
  const targets = [...found].filter(([, { changes, isOpen }]) => changes.length > 0 || isOpen);
  const wish: SyncWish = {
    service,
    targets: targets.map(([node]) => node),
    missed: [...missed.keys()],
    then: await wayToUse(now, service, [...missed.keys()], targets.length > 0, given),
    waitS,
  };
  const copier = nodes.copier(found, print);
  const agree = async (): Promise<boolean> => {
    const asks = !given.yes && (targets.length > 0 || wish.then === "restart");
    const then = wish.then === null ? "" : `, and ${wish.then} ${service.name}`;
    const refusal = asks ? confirm(`Copy the files${then}? [y/N] `) : null;
    if (refusal !== null) throw new NotStarted(`not started: ${refusal}`);
    noteMissed(service.name, wish.missed);
    // Equal files prove nothing for a new node while the node with the real ones may be silent.
    const isVouched = sender.wasSynced || targets.length > 0 || missed.size === 0;
    // The targets join when they keep their new files. A node that cannot note it is only doubted again.
    for (const node of isVouched ? [sender.node, ...found.keys()] : [])
      if (!wish.targets.includes(node)) await nodes.ask(node, { step: "join" });
    return asks;
  };
  const code = await runOrder((later) => syncOrder(later, wish, copier), given, { agree });
  // No change of the CIB tells the status that its findings are out of date.
  if (!given["dry-run"]) await recheck();
  return code;
}

/** The parts of a service can share files, such as a certificate, so the name of one selects all. */
function wholeService(now: Snapshot, name: string): Service {
  const [part] = requireService(now, name).resources;
  const service = servicesOf(now.cib).find(({ resources }) => resources.includes(part!));
  if (service === undefined) throw new NotStarted(`${name} is no service, and has no settings`);
  return service;
}

/** Asks the other nodes that may run the service. `missed` has the reason for each that does not answer. */
async function compare(
  now: Snapshot,
  service: Service,
  nodes: SyncNodes,
): Promise<{ found: Map<string, NodeChanges>; missed: Map<string, string> }> {
  const { name, programs, resources } = service;
  const self = now.facts.seenFrom;
  const cluster = clusterOf({ cib: now.cib, conf: null, options: now.time });
  const possible = new Set(
    cluster.primitives.flatMap(({ id, possible }) => (programs.includes(id) ? possible : [])),
  );
  const own = await ownSettings(cluster, service, self);
  if (own.files.size === 0)
    throw new NotStarted(
      `muster knows no settings of ${name} on ${self}; name them with 'pcs resource meta ${programs[0]} settings-files=PATH'`,
    );
  if (![...possible].some((node) => node.name === self))
    throw new NotStarted(`${name} may not run on ${self}, so run this on one of its nodes`);
  if (own.leftOut.length > 0)
    errOut(`Warning: ${printable(listed(own.leftOut))} cannot be copied; see 'muster check'\n`);
  const acknowledged = acknowledgedFiles(now.facts.acknowledged ?? [], resources);
  const [found, missed] = [new Map<string, NodeChanges>(), new Map<string, string>()];
  for (const { name: node, online } of possible) {
    if (node === self) continue;
    const silence = await nodes.silenceOf(node, online);
    const changes =
      silence ?? (await changesOn(own, acknowledged, (step) => nodes.ask(node, step)));
    if (typeof changes === "string") missed.set(node, `${node} does not answer: ${changes}`);
    else if (changes.ok) found.set(node, changes.value);
    else missed.set(node, changes.error);
  }
  // Whoever has just edited a file that muster does not know must not take "the same" for done.
  if ([...found.values()].every(({ changes }) => changes.length === 0))
    print(placesLine(own, service));
  return { found, missed };
}

function show(found: ReadonlyMap<string, NodeChanges>, missed: ReadonlyMap<string, string>): void {
  for (const line of changeLines(found)) print(line);
  for (const reason of missed.values()) errOut(`Warning: ${printable(reason)}\n`);
  addToResult({
    nodes: [...found].map(([node, { changes, spared }]) => ({
      node,
      changes: changes.map(({ path, action, isLater, lines }) => ({
        path,
        action,
        isLater,
        lines,
      })),
      spared,
    })),
    missed: [...missed].map(([node, reason]) => ({ node, reason })),
  });
}

/**
 * Says so where that is not a plain reload. Equal files are reloaded too, because the sync of another service may have
 * brought them, as with a certificate that two services share.
 */
async function wayToUse(
  { facts, working }: Snapshot,
  service: Service,
  missed: readonly string[],
  hasFiles: boolean,
  given: Given<typeof SYNC_OPTIONS>,
): Promise<SyncWish["then"]> {
  const { name, programs } = service;
  const { nodes, managed, state } = serviceState(facts, service);
  if (given["no-reload"]) return null;
  if (!managed || nodes.length === 0 || state === "stopped") {
    if (hasFiles)
      print(`The cluster does not run ${name} now, so nothing shows whether the files work.`);
    return null;
  }
  if (nodes.every((node) => missed.includes(node))) {
    if (!hasFiles) return null;
    throw new NotStarted(
      `not started: no node that runs ${name} can try the files; to copy them all the same, add --no-reload`,
    );
  }
  if (given.restart) return "restart";
  const able = await reloadable(working, programs);
  const unable = listed(programs.filter((id) => !able.includes(id)));
  if (able.length === 0 && !hasFiles) {
    print(`${name} cannot reload; if it has yet to read its files, add --restart.`);
    return null;
  }
  if (able.length === 0)
    print(`${name} cannot reload, so it will be restarted; --no-reload only copies.`);
  else if (able.length < programs.length)
    print(
      `${unable} cannot reload, and will read the files at the next start; --restart does that now.`,
    );
  return able.length === 0 ? "restart" : "reload";
}
