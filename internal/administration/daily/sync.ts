/** The order of `muster sync`: that of a reload or a restart, in which each node gets the files just before its turn. */
import type { Service } from "../../foundations/cib/mod.ts";
import { partsOf, serviceState } from "../../reports/status/mod.ts";
import type { Snapshot } from "../work/mod.ts";
import { nounFor } from "./names.ts";
import type { DailySite, Order, Sentence, Stage } from "./order.ts";
import { runCommandOf } from "./preview.ts";
import { reloadOrder, restartOrder } from "./restart.ts";
import { AGENT_MS } from "./trial.ts";

/** The files on the nodes. Each call resolves to why it has failed, or to null. */
export interface Copier {
  /** Has the node's programs test their settings, if they have a command for that. */
  test(node: string): Promise<string | null>;
  copy(node: string): Promise<string | null>;
  /** Gives up the way back. Until then, a further sync tries that node's files again. */
  keep(node: string): Promise<string | null>;
  /** Resolves to whether the node has got any file back, and says so. */
  putBack(node: string): Promise<boolean>;
  /** No node keeps the new files. */
  giveUp(): Promise<void>;
}

export interface SyncWish {
  service: Service;
  /** The nodes that get files. */
  targets: string[];
  /** Those that could not be asked. */
  missed: string[];
  /** A sentence for each file that stays different. */
  left: string[];
  /** How the running copies come to use the files. `start` is for a service that has failed. */
  then: "reload" | "restart" | "start" | null;
  /** The nodes get their former files. */
  isBack: boolean;
  waitS: number;
}

export function syncOrder(now: Snapshot, wish: SyncWish, copier: Copier): Order {
  const { service, targets, missed, left, then, waitS } = wish;
  const { name } = service;
  const about = (): Sentence[] =>
    [
      ...left,
      ...missed.map(
        (node) =>
          `${node} has NOT been synced, for the reason above. When that is mended, repeat 'muster sync ${name}'${wish.isBack ? " with --back" : ""}.`,
      ),
    ].map((text) => [text, false]);
  const wrap = (inner: Order | null): Order => ({
    ...inner,
    verb: "sync",
    pcs: [],
    names: [name],
    stages:
      targets.length === 0 && inner === null
        ? []
        : new Stages(now, wish, copier).around(inner?.stages ?? []),
    about,
    givenUp: () =>
      `Only some nodes may have the new files. To go on, repeat 'muster sync ${name}'${wish.isBack ? " with --back" : ""}.`,
    otherwise() {
      const other = inner?.otherwise?.();
      return other ? wrap(other) : null;
    },
  });
  if (then === null) return wrap(null);
  if (then === "start") {
    const stages = new Stages(now, wish, copier).ofRepair();
    return { ...wrap(null), stages, isMet: ({ state }) => state === "running" };
  }
  return wrap((then === "reload" ? reloadOrder : restartOrder)(now, { args: [name], waitS }));
}

class Stages {
  readonly #now: Snapshot;
  readonly #wish: SyncWish;
  readonly #copier: Copier;
  readonly #running: string[];
  readonly #copied = new Set<string>();

  constructor(now: Snapshot, wish: SyncWish, copier: Copier) {
    this.#now = now;
    this.#wish = wish;
    this.#copier = copier;
    this.#running = serviceState(now.facts, wish.service).nodes;
  }

  /** The idle nodes come last, because only a running copy can show that the files work. */
  around(given: readonly Stage[]): Stage[] {
    const { targets, missed, then } = this.#wish;
    const self = this.#now.facts.seenFrom;
    const inner = given.filter(({ node }) => then !== "reload" || !missed.includes(node!));
    const active = targets.filter((node) => this.#running.includes(node));
    // A stage without a node, as in the restart of a single copy, is about all nodes that have no turn of their own.
    const first = active.filter((node) => !inner.some((stage) => stage.node === node));
    const stages = [
      ...(this.#running.includes(self) ? this.#ownTest() : []),
      ...first.map((node) => this.#copy(node)),
    ];
    for (const [at, stage] of inner.entries()) {
      const nodes = active.filter((node) => node === stage.node);
      if (inner.findIndex(({ node }) => node === stage.node) === at)
        stages.push(
          ...nodes.map((node) => ({ ...this.#copy(node), bans: inner[at - 1]?.bans ?? [] })),
        );
      const blamed = stage.node === undefined ? first : nodes;
      stages.push({ ...stage, takeBack: (site) => this.#takeBack(site, blamed, true) });
    }
    const idle = targets.filter((node) => !active.includes(node));
    return [...stages, ...idle.map((node) => this.#copy(node)), { act: () => this.#keep() }];
  }

  /** No copy runs that could try the files, and the service may start on any node. It is held down meanwhile, so that no old failure counts. */
  ofRepair(): Stage[] {
    const { service, targets } = this.#wish;
    const { name, main } = service;
    const bans = [{ resource: main, except: [] }];
    const takeBack = (site: DailySite): Promise<void> =>
      this.#takeBack(site, [...this.#copied], true);
    const stateOf = ({ facts }: Snapshot) => serviceState(facts, service);
    return [
      ...this.#ownTest(),
      ...targets.map((node) => ({ ...this.#copy(node), bans, takeBack })),
      {
        title: `Starting ${name} again`,
        bans,
        command: ["pcs", nounFor(this.#now.facts, service), "cleanup", main],
        lacks: (now) => (stateOf(now).nodes.length === 0 ? null : `${name} has not stopped`),
        takeBack,
      },
      {
        lacks: (now) => (stateOf(now).state === "running" ? null : `${name} does not serve`),
        watched: name,
        ...(service.kind === "replicated" && { patienceMs: AGENT_MS }),
        takeBack,
      },
      { act: () => this.#keep() },
    ];
  }

  /** Before the others get this node's files. On the way back, it gets others itself. */
  #ownTest(): Stage[] {
    const node = this.#now.facts.seenFrom;
    const stage = {
      node,
      act: () => this.#copier.test(node),
      takeBack: () => this.#copier.giveUp(),
    };
    return this.#wish.isBack ? [] : [stage];
  }

  #copy(node: string): Stage {
    return {
      title: `${this.#wish.isBack ? "Restoring the files on" : "Copying the files to"} ${node}`,
      node,
      act: async () => {
        this.#copied.add(node);
        return (await this.#copier.copy(node)) ?? this.#copier.test(node);
      },
      takeBack: (site) => this.#takeBack(site, [node], false),
    };
  }

  async #keep(): Promise<string | null> {
    const failures = await Promise.all([...this.#copied].map((node) => this.#copier.keep(node)));
    return failures.find((why) => why !== null) ?? null;
  }

  /** The nodes before these have tried the files, and keep them. */
  async #takeBack(site: DailySite, nodes: readonly string[], isInUse: boolean): Promise<void> {
    for (const node of nodes) {
      this.#copied.delete(node);
      if ((await this.#copier.putBack(node)) && isInUse) await this.#revive(site, node);
    }
    await (this.#copied.size === 0 ? this.#copier.giveUp() : this.#keep());
  }

  /** Has the service on this node use its former files again. */
  async #revive(site: DailySite, node: string): Promise<void> {
    const { service, then } = this.#wish;
    const { facts } = (await site.look()) ?? this.#now;
    const isDown = partsOf(facts, service.programs).some(
      ({ instances, failCounts }) =>
        failCounts[node] &&
        !instances.some((each) => each.node === node && each.state !== "failed"),
    );
    if (then === "start" && !isDown) return;
    const cleanup = ["pcs", nounFor(facts, service), "cleanup", service.main, `node=${node}`];
    const why = isDown
      ? await runCommandOf({ command: cleanup }, site.env)
      : then === "reload"
        ? await site.reload(node, service.programs)
        : "it has started with the new ones";
    if (why !== null)
      site.print(
        `${service.name} may not use its former files on ${node} until 'muster restart': ${why}`,
      );
  }
}
