import { SimulatedCluster } from "../cluster.ts";
import { meta } from "../configuration.ts";
import type { Machine } from "../machine.ts";
import type { Deed } from "../world.ts";
import { GUESTS, MEMBERS, PROMOTABLE, REMOTES, remoteCib, SERVICES } from "./configuration.ts";
import { DIALECTS } from "./connection.ts";
import { RemoteMachine } from "./machine.ts";
import { Wiring } from "./wiring.ts";

const REBOOT_MS = 20_000;

type Guest = (typeof GUESTS)[number];

/** Three members with the remote nodes, guests and containers around them. */
export class Site extends SimulatedCluster {
  readonly remotes = REMOTES.map((name) => this.#build(name));
  readonly guests: (Guest & { machine: RemoteMachine })[];
  /** The node of each promoted instance. */
  readonly promoted = new Set<string>();
  /** Else the result of a fencing may be lost with a member, and it is rightly done again. */
  membersWell = true;
  /** Nothing has happened for which the guest, or a service on it or on a remote node, may be stopped. */
  undisturbed = false;
  /** Has been told to stop. A migration to it is given up half-way, as by the original. */
  leaving: Machine | null = null;
  /** Whether the transition is aborted while this operation is on its way. */
  interrupts: (operationKey: string) => boolean = () => false;
  /** Told when a fence device has switched off a remote node. */
  onRemoteFenced: (name: string) => void = () => {};
  readonly #hosts = new Map<RemoteMachine, Machine | RemoteMachine>();
  readonly #wiring = new Wiring(this, (host) => {
    const name = this.guests.find(({ address }) => address === host)?.name ?? host;
    return this.outposts.find((each) => each.name === name);
  });

  constructor(
    seed: number,
    cib = remoteCib(MEMBERS, seed % 4 === 0 ? "30s" : "0"),
    watchdogMs: number | null = null,
    guests: readonly Guest[] = GUESTS,
  ) {
    super({ nodes: MEMBERS.length, seed, rebootMs: REBOOT_MS, cib, watchdogMs });
    this.guests = guests.map((guest) => ({ ...guest, machine: this.#build(guest.name) }));
    this.world.clones.add(PROMOTABLE);
    this.world.listeners.push((deed) => this.#done(deed));
    this.queue.afterEach = () => this.#followMembers();
    for (const remote of this.remotes) {
      this.devices.others.set(remote.name, () => this.#fence(remote));
      remote.powerOn();
    }
    this.powerOn();
  }

  get outposts(): RemoteMachine[] {
    return [...this.remotes, ...this.guests.map(({ machine }) => machine)];
  }

  override note(who: string, kind: string, text: string): void {
    super.note(who, kind, text);
    const key = /^Initiating \w+ operation (\S+)/.exec(text)?.[1];
    if (key === undefined || !this.interrupts(key)) return;
    const set = `<rsc_defaults>${meta("news", { news: String(this.log.length) })}</rsc_defaults>`;
    const change = { operation: "modify", scope: "configuration", input: set, allowCreate: true };
    this.queue.after(0, () => this.machine(who).request("cib", change, () => {}));
  }

  #build(name: string): RemoteMachine {
    return new RemoteMachine(this, name, this.random.pick(DIALECTS));
  }

  #fence(remote: RemoteMachine): void {
    if (!remote.hurt) this.wrong(`${remote.name} was fenced although it was well`);
    this.onRemoteFenced(remote.name);
    remote.powerOff();
    this.queue.after(REBOOT_MS, () => {
      // What was done to it before is no reason for a second fencing.
      if (!remote.powered && this.membersWell) remote.hurt = remote.cut;
      remote.powerOn();
    });
  }

  #done(deed: Deed): void {
    const { node, resource, action, rc } = deed;
    if (rc === null) return;
    if (resource === PROMOTABLE && action !== "stop" && (rc === 0 || rc === 8)) {
      const replica = this.outposts.find(({ name }) => name === node);
      replica?.setAttribute(`master-${PROMOTABLE}`, "10");
      if (rc === 8) this.promoted.add(node);
    }
    if (action === "stop" && SERVICES.some(({ id }) => id === resource)) this.#stopped(resource);
    const guest = this.guests.find(({ container }) => container === resource)?.machine;
    if (guest === undefined || rc !== 0) return;
    if (action === "migrate_to") {
      // As with libvirt, the machine runs on its target from now on.
      const target = this.#host(deed.meta("migrate_target")!);
      this.#hosts.set(guest, target);
      if (target === this.leaving) this.undisturbed = false;
      if (target.powered) this.world.arrive(target.name, resource, deed.atMs);
    } else if (action === "start" || action === "migrate_from") {
      this.#hosts.set(guest, this.#host(node));
      guest.powerOn();
    } else if (action === "stop" && this.#hosts.get(guest)?.name === node) {
      if (resource === "vm") this.#stopped("the guest");
      guest.powerOff();
    }
  }

  #host(node: string): Machine | RemoteMachine {
    return this.outposts.find(({ name }) => name === node) ?? this.machine(node);
  }

  #stopped(what: string): void {
    if (this.undisturbed) this.wrong(`${what} was stopped although it was well`);
  }

  /** Guests go with their host's power, and connections with their engine. */
  #followMembers(): void {
    for (const [guest, host] of this.#hosts) if (guest.powered && !host.powered) guest.powerOff();
    this.#wiring.followMembers();
  }
}
