/** `muster sync`: finds the differences, shows them, and gives the order to the runner of the daily commands. */

import {
  NotStarted,
  requireService,
  type SyncWish,
  syncOrder,
} from "../../internal/administration/daily/mod.ts";
import type { Snapshot } from "../../internal/administration/work/mod.ts";
import { look, mayCheck } from "../../internal/command-support/cluster/mod.ts";
import {
  addToResult,
  atTerminal,
  confirm,
  errOut,
  form,
  type Given,
  ownCommand,
  type Schema,
} from "../../internal/command-support/program/mod.ts";
import { printable, shell } from "../../internal/foundations/base/mod.ts";
import { type Service, servicesOf } from "../../internal/foundations/cib/mod.ts";
import { recheck } from "../../internal/operations/check/mod.ts";
import {
  clusterNow,
  DECLARED,
  OPTIONS,
  print,
  result,
  runOrder,
  waitSeconds,
} from "../../internal/operations/daily/mod.ts";
import { noteMissed } from "../../internal/operations/settings/mod.ts";
import { begin, copierOf, SyncError, SyncNodes } from "../../internal/operations/sync/mod.ts";
import { listed } from "../../internal/reports/check/mod.ts";
import { Trial } from "../../internal/reports/settings/mod.ts";
import { serviceState } from "../../internal/reports/status/mod.ts";
import { type Prepared, prepareBack, prepareSync } from "./prepare.ts";
import { wayToUse } from "./way.ts";

const MOST_OBJECTIONS = 10;

const SYNC_OPTIONS = {
  restart: { type: "boolean", description: "restart the service, although it can reload" },
  "no-reload": {
    type: "boolean",
    description: "only copy and test; no reload or restart shows whether the files work",
  },
  back: { type: "boolean", description: "take the last sync back, on all nodes" },
  ...OPTIONS,
  force: {
    type: "boolean",
    description: "also overwrite what another node has changed, or sync from a new node",
  },
} as const;

const syncResult: Schema = async (z) => {
  const file = { path: z.string() };
  const change = z.object({
    ...file,
    action: z.enum(["add", "replace", "access", "remove"]),
    isLater: z.boolean().describe("The other node has changed it later"),
    isConflict: z.boolean().optional().describe("Both nodes have changed it since the last sync"),
    lines: z.array(z.string()).optional().describe("What goes and comes, without secrets"),
  });
  const spared = z.object({ ...file, reason: z.enum(["acknowledged", "personal", "newer"]) });
  const folders = z.array(z.string()).optional().describe("Their owner, mode or ACL differs");
  return z.object({
    ...((await result(z)) as ReturnType<typeof z.object>).shape,
    nodes: z.array(
      z.object({ node: z.string(), changes: z.array(change), spared: z.array(spared), folders }),
    ),
    missed: z.array(z.object({ node: z.string(), reason: z.string() })),
    untried: z
      .array(z.string())
      .describe("The idle nodes on which no start or test has shown that the files work"),
  });
};

export const main = ownCommand({
  forms: {
    "": form({
      args: "SERVICE",
      about: `Makes the settings of a service on the other nodes equal to this node's. It shows the differences and asks.
The nodes that run the service come first: each gets the files, tests them, and reloads or else restarts it. At the first
failure, that node gets its files back, and no further one is touched. A file that both nodes have changed is a conflict,
which --yes does not settle. It needs root. See 'muster help own-application'.`,
      options: SYNC_OPTIONS,
      result: syncResult,
      run: sync,
    }),
  },
  examples: {
    "muster sync postfix --dry-run": "see which files differ",
    "muster sync postfix --yes": "in the hook of a renewed certificate",
    "muster sync postfix --back": "give every node the files that it had before",
  },
  ...DECLARED,
  exitCodes: {
    ...DECLARED.exitCodes,
    1: "failed, or a node could not be reached, or has a newer file",
  },
  refusal: (error) => (error instanceof SyncError ? error.message : DECLARED.refusal(error)),
});

async function sync(given: Given<typeof SYNC_OPTIONS>): Promise<number> {
  if (!mayCheck()) throw new NotStarted("only root may read and copy a service's settings");
  if (given.restart && given["no-reload"]) throw new NotStarted("choose --restart or --no-reload");
  const [waitS, now] = [waitSeconds(given), await clusterNow()];
  const service = wholeService(now, given._[0]!);
  const remote = now.working.nodes.filter(({ isRemote }) => isRemote).map(({ name }) => name);
  const nodes = new SyncNodes(service.name, now.facts.seenFrom, remote);
  const prepare = given.back ? prepareBack : prepareSync;
  const prepared = await prepare(now, service, nodes, given.force === true);
  const { transfer, doubts, missed } = prepared;
  refuse(prepared, atTerminal() && !given.yes && !given.json && !given["dry-run"]);
  const wish: SyncWish = {
    service,
    targets: [...transfer.writes.keys()],
    missed,
    left: prepared.newer,
    then: await wayToUse(now, service, prepared, given),
    isBack: given.back === true,
    waitS,
  };
  const copier = copierOf(transfer, nodes.ask, now.facts.seenFrom, print);
  const agree = async (): Promise<boolean> => {
    const asks = !given.yes && (wish.targets.length + doubts.length > 0 || wish.then === "restart");
    const then = wish.then === null ? "" : `, and ${wish.then} ${service.name}`;
    const verb = `${given.back ? "Restore" : "Copy"} the files${doubts.length > 0 ? " all the same" : ""}`;
    for (const { fact } of doubts) errOut(`Warning: ${printable(fact)}\n`);
    const refusal = asks ? confirm(`${verb}${then}? [y/N] `) : null;
    if (refusal !== null) throw new NotStarted(`not started: ${refusal}`);
    if (!given.back || wish.targets.length > 0) noteMissed(service.name, missed);
    await begin(transfer, nodes.ask);
    return asks;
  };
  const code = await runOrder((later) => syncOrder(later, wish, copier), given, { agree });
  if (given["dry-run"]) return code;
  if (code === 0) await tellUntried(service, [...prepared.listings.keys()], nodes);
  // No change of the CIB tells the status that its findings are out of date.
  await recheck();
  return code;
}

/** Throws unless the sync can go on. Where only other nodes have changed files, it is the wrong node that syncs. */
function refuse({ refusals, doubts, newer, transfer }: Prepared, canAsk: boolean): void {
  const unsettled = canAsk && refusals.length === 0 ? [] : doubts;
  const all = [
    ...refusals,
    ...unsettled.map(({ fact, advice }) => `${fact} ${advice}`),
    ...(transfer.writes.size === 0 ? newer : []),
  ];
  const more = all.length - MOST_OBJECTIONS;
  const objections =
    more > 0 ? [...all.slice(0, MOST_OBJECTIONS), `There are ${more} more such files.`] : all;
  for (const text of objections) errOut(`${printable(text)}\n`);
  addToResult({ objections });
  if (objections.length > 0) throw new NotStarted("not started, and no file has been copied");
}

/** Equal files are not yet files that work. The nodes that have got none are tested too, since their files may have come by hand. */
async function tellUntried(service: Service, asked: string[], nodes: SyncNodes): Promise<void> {
  const now = await look();
  const running = now === null ? [] : serviceState(now.facts, service).nodes;
  const untried = new Map<string, string[]>();
  for (const node of asked.filter((each) => !running.includes(each)).sort()) {
    const answer = await nodes.ask(node, { step: "test" });
    const trial = answer.ok ? Trial.safeParse(answer.value).data : undefined;
    if (!answer.ok) errOut(`Warning: ${printable(answer.error)}\n`);
    for (const { resource, reason } of trial?.untried ?? [])
      if (reason !== undefined)
        print(`The test of ${resource} shows nothing on ${node}: ${reason}`);
    const ids = trial?.untried.map(({ resource }) => resource) ?? service.programs;
    if (ids.length > 0) untried.set(node, ids);
  }
  addToResult({ untried: [...untried.keys()] });
  if (untried.size === 0) return;
  const programs = listed([...new Set([...untried.values()].flat())]);
  print(
    `Still untried: ${listed([...untried.keys()])}. No start or test has shown that ${programs} can run there with these files; '${shell`muster drill ${service.name}`}' does.`,
  );
}

/** The parts of a service can share files, such as a certificate, so the name of one selects all. */
function wholeService(now: Snapshot, name: string): Service {
  const [part] = requireService(now, name).resources;
  const service = servicesOf(now.cib).find(({ resources }) => resources.includes(part!));
  if (service === undefined) throw new NotStarted(`${name} is no service, and has no settings`);
  return service;
}
