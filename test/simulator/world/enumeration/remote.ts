import { withoutInstance } from "../../../../internal/foundations/base/mod.ts";
import type { SimulatedCluster } from "../cluster.ts";
import { RemoteMachine } from "../remote/machine.ts";
import { Wiring } from "../remote/wiring.ts";
import { INIT_WATCHDOG_MS } from "../watchdogs/init.ts";
import { REMOTE } from "./clusters.ts";
import type { Network } from "./network.ts";

/**
 * The remote node of a cluster, with the checks of what happens on it: nothing starts there that runs elsewhere,
 * and it runs nothing when it counts as fenced. The members' checkers see to the starts on members.
 */
export class Remote {
  readonly machine: RemoteMachine;
  /** How often its watchdog has reset it. */
  resets = 0;
  /** It stays off. */
  isUnplugged = false;

  constructor(cluster: SimulatedCluster, network: Network, rebootMs: number) {
    const { queue, world } = cluster;
    const machine = new RemoteMachine(cluster, REMOTE, "own");
    this.machine = machine;
    const wiring = new Wiring(cluster, () => machine);
    wiring.isCut = ({ name, paused }) =>
      paused || [name, REMOTE].some((each) => network.isCut(each, "replication"));
    const before = queue.afterEach;
    queue.afterEach = () => {
      before?.();
      wiring.followMembers();
    };
    machine.onReset = () => {
      this.resets += 1;
      cluster.note(REMOTE, "watchdog", "was not fed: reset");
      queue.after(rebootMs, () => this.boot());
    };
    // A member forgets that its start of the connection has failed when the daemon answers again.
    cluster.onNote.push((who, text) => {
      if (/answers again|^Giving up the connection|has taken over the connection/.test(text))
        cluster.onCleanup?.(REMOTE, who);
    });
    const starting = new Set<string>();
    world.apart.set(REMOTE, (deed) => {
      const { resource, action, rc } = deed;
      world.clients.noteDeed(deed);
      if (rc !== null && !["monitor", "meta-data"].includes(action))
        cluster.note(REMOTE, "agent", `${action} ${resource} rc=${rc}`);
      if (action !== "start") return;
      if (rc !== null) return void starting.delete(resource);
      starting.add(resource);
      if (world.clones.has(withoutInstance(resource)) || world.earlyAddresses.has(resource)) return;
      for (const other of world.where(resource).filter((node) => node !== REMOTE))
        if (world.deceived.has(resource) || world.undead.has(other))
          cluster.excuseGrave("an injected lie", "a second copy on the remote node");
        else cluster.wrong(`${resource} starts on ${REMOTE}, is active on ${other}`);
    });
    cluster.onEvent.push((event) => {
      if (event.kind !== "fencing-ended" || !event.succeeded || event.node !== REMOTE) return;
      if (!machine.isBusy) starting.clear();
      const running = [...world.activeOn(REMOTE), ...starting];
      if (running.length > 0) cluster.wrong(`${REMOTE} counts as fenced, and runs ${running}`);
    });
    machine.addWatcher(INIT_WATCHDOG_MS);
  }

  /** Also starts a daemon that has ended. */
  boot(): void {
    if (!this.isUnplugged) this.machine.powerOn();
  }
}
