import type { SimulatedCluster } from "../cluster.ts";
import type { Engine } from "../engine.ts";
import type { Machine, RemoteEffect } from "../machine.ts";
import { Connection, type Tell } from "./connection.ts";
import type { RemoteMachine } from "./machine.ts";

const REFUSAL_MS = 100;

/** The connections between the members and the machines with a remote daemon. */
export class Wiring {
  /** No packet passes between this member and any of them. */
  isCut: (member: Machine) => boolean = () => false;
  readonly #cluster: SimulatedCluster;
  readonly #find: (host: string) => RemoteMachine | undefined;
  readonly #links = new Map<Engine, { member: Machine; byId: Map<string, Connection> }>();

  constructor(cluster: SimulatedCluster, find: (host: string) => RemoteMachine | undefined) {
    this.#cluster = cluster;
    this.#find = find;
    cluster.onRemote = (member, effect) => this.#carry(member, effect);
  }

  /** Connections go with their engine. */
  followMembers(): void {
    for (const [engine, { member, byId }] of this.#links) {
      if (member.engine === engine) continue;
      this.#links.delete(engine);
      if (member.powered) for (const connection of byId.values()) connection.engineCloses();
    }
  }

  #carry(member: Machine, effect: RemoteEffect): void {
    const { queue } = this.#cluster;
    const engine = member.engine!;
    if (!this.#links.has(engine)) this.#links.set(engine, { member, byId: new Map() });
    const { byId } = this.#links.get(engine)!;
    const { link } = effect;
    if (effect.type === "remote-send") return byId.get(link)?.toDaemon(effect.payload);
    byId.get(link)?.engineCloses();
    byId.delete(link);
    if (effect.type === "remote-close") return;
    const remote = this.#find(effect.host);
    const tell: Tell = (event) => engine.step({ type: "remote", link, event });
    const refuse = (reason: string) =>
      queue.after(REFUSAL_MS, () => tell({ type: "closed", reason }));
    const isCut = (): boolean => this.isCut(member);
    if (remote?.listens !== true || isCut()) refuse("no answer");
    else if (remote.distrusted.has(member.name)) {
      queue.after(0, () => tell({ type: "opened", protocol: "lrmd" }));
      refuse("bad certificate");
    } else byId.set(link, new Connection(queue, remote, tell, isCut));
  }
}
