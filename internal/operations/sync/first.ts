/** A new service can start on any node, so `muster apply` offers the first sync before it makes the change. */
import { now } from "../../command-support/cluster/mod.ts";
import { confirm, errOut, out } from "../../command-support/program/mod.ts";
import { printable } from "../../foundations/base/mod.ts";
import { type Service, servicesOf } from "../../foundations/cib/mod.ts";
import { type Element, printXml } from "../../foundations/xml/mod.ts";
import { type Cluster, clusterOf } from "../../reports/check/mod.ts";
import { begin, copierOf, transferOf } from "./copier.ts";
import { decide } from "./doubts.ts";
import { SyncNodes } from "./nodes.ts";
import { ownSettings, SyncError } from "./own.ts";
import { changesOn, type NodeChanges } from "./plan.ts";
import { listingOf } from "./receive.ts";
import { changeLines } from "./text.ts";

const print = (line: string): void => out(`${printable(line)}\n`);
const warn = (line: string): void => errOut(`Warning: ${printable(line)}\n`);

/** `planned` is the CIB after the change. Whatever comes of a sync, the change can go ahead as it would have without. */
export async function offerFirstSyncs(
  stored: Element,
  planned: Element,
  self: string,
): Promise<void> {
  const fresh = servicesOf(planned).filter(({ programs }) =>
    programs.every((id) => stored.first("configuration")?.byId(id, "primitive") == null),
  );
  if (fresh.length === 0) return;
  const cluster = clusterOf({ cib: planned, conf: null, options: now() });
  const draft = planned.clone();
  for (const state of draft.ensure("status").elements()) state.remove();
  const remote = cluster.working.nodes.filter(({ isRemote }) => isRemote).map(({ name }) => name);
  for (const service of fresh)
    try {
      await offer(
        cluster,
        service,
        self,
        new SyncNodes(service.name, self, remote, printXml(draft)),
      );
    } catch (error) {
      if (!(error instanceof SyncError)) throw error;
      warn(error.message);
    }
}

async function offer(
  cluster: Cluster,
  service: Service,
  self: string,
  nodes: SyncNodes,
): Promise<void> {
  const possible = cluster.primitives.flatMap((each) =>
    service.programs.includes(each.id) ? each.possible : [],
  );
  const own = await ownSettings(cluster, service, self);
  if (own.files.size === 0 || !possible.some(({ name }) => name === self)) return;
  const sender = { node: self, own, listing: listingOf(own, service.name, self) };
  const others = [...new Set(possible)].filter(({ name }) => name !== self);
  const found = new Map<string, NodeChanges>();
  for (const { name } of others.filter(({ online }) => online)) {
    const changes = await changesOn(sender, new Map(), (step) => nodes.ask(name, step));
    if (changes.ok) found.set(name, changes.value);
    else warn(`the settings of ${service.name} were not compared: ${changes.error}`);
  }
  const { byNode, refusals, doubts } = decide(
    found,
    { ...service, running: [self] },
    sender,
    false,
  );
  const transfer = transferOf(sender, byNode, found.size < others.length);
  if (transfer.writes.size === 0) return;
  out("\n");
  print(`${service.name} may start on another node, whose settings differ. A sync would do this:`);
  for (const line of changeLines(byNode)) print(line);
  for (const text of [...refusals, ...doubts.map(({ fact }) => fact)]) warn(text);
  if (refusals.length > 0 || confirm(`Copy the files of ${self} first? [y/N] `) !== null) return;
  const copier = copierOf(transfer, nodes.ask, self, print);
  await begin(transfer, nodes.ask);
  for (const node of transfer.writes.keys()) {
    const why = (await copier.copy(node)) ?? (await copier.test(node)) ?? (await copier.keep(node));
    if (why === null) continue;
    warn(`${why}; correct that, and run 'muster sync ${service.name}'`);
    await copier.putBack(node);
    return copier.giveUp();
  }
}
