import type { NodeMode } from "./administrator.ts";
import { crowd } from "./configuration.ts";
import type { Machine } from "./machine.ts";
import { SBD_TIMEOUTS } from "./sbd.ts";
import { type Command, machines, nothing, type Stage, setting } from "./stage.ts";

/** How often pcs looks whether the engines have stopped. */
const POLL_MS = 500;
/** The news of a fencing may take so long to reach a node. */
const NEWS_MS = 15_000;

function ban({ admin }: Stage, [resource = "", node = ""]: readonly string[]) {
  const id = `ban-${resource}-${node}`;
  const rule = `<rsc_location id="${id}" rsc="${resource}" node="${node}" score="-INFINITY"/>`;
  const place = `//rsc_location[@id="${id}"]`;
  admin.modify("constraints", `<constraints>${rule}</constraints>`, place);
  return () => admin.delete(place);
}

function metaAttribute(
  { admin }: Stage,
  [resource = "", name = "", value = ""]: readonly string[],
) {
  const set = (to: string): void => admin.setMeta(resource, name, to);
  set(value);
  return () => admin.delete(`//nvpair[@id="${resource}-meta-${name}"]`);
}

function property({ admin }: Stage, [name = "", value = ""]: readonly string[]) {
  admin.setOption(name, value);
  return () => admin.delete(`//nvpair[@id="option-${name}"]`);
}

function parameter({ admin }: Stage, [id = "", name = "", value = ""]: readonly string[]) {
  const pair = `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`;
  const set = `<instance_attributes id="${id}-parameters">${pair}</instance_attributes>`;
  const place = `//nvpair[@id="${id}-${name}"]`;
  admin.modify("resources", `<primitive id="${id}">${set}</primitive>`, place);
  return () => admin.delete(place);
}

function services({ admin }: Stage, [count, node = ""]: readonly string[]): () => void {
  const place = '/cib/configuration/*/*[starts-with(@id, "w")]';
  admin.modify(
    "configuration",
    `<configuration>${crowd(Number(count), node)}</configuration>`,
    place,
  );
  return () => admin.delete(place, "delete_all");
}

/** As `pcs cluster stop`: first all engines, then their rings. */
function stopCluster(stage: Stage, names: readonly string[]): () => void {
  const reached = machines(stage, names).filter((machine) => machine.powered && !machine.paused);
  let cancel = nothing;
  const stopRings = (): void => {
    if (reached.some((machine) => machine.engine !== null || machine.paused)) {
      cancel = stage.cluster.queue.after(POLL_MS, stopRings);
    } else for (const machine of reached) machine.stopRing();
  };
  for (const machine of reached) machine.shutDown();
  stopRings();
  return () => {
    cancel();
    for (const machine of reached) machine.startAgain();
  };
}

/** A command about one node that is given on another; not at all when there is no such pair. */
function fromPeer(
  act: (stage: Stage, target: Machine, peer: Machine, words: readonly string[]) => () => void,
): Command {
  return (stage, [name = "", ...words]) => {
    const [target] = machines(stage, [name]);
    const peer = stage.cluster.machines.findLast(
      (each) => each !== target && each.node?.synced && !each.engine?.paused,
    );
    return target === undefined || peer === undefined ? nothing : act(stage, target, peer, words);
  };
}

/** Whoever is told "fenced" goes on to write to shared data: it must be true. */
const fence = fromPeer(({ cluster }, target, peer, words) => {
  const { name } = target;
  const toleranceS = setting(words, "tolerance") ?? 0;
  // The request may join a fencing whose poison pill has been obeyed, and that still waits.
  const waitedMs = cluster.sbd === null ? 0 : 1000 * SBD_TIMEOUTS.msgwait;
  const sinceMs = cluster.queue.nowMs - toleranceS * 1000 - NEWS_MS - waitedMs;
  cluster.world.condemned.add(name);
  peer.request("fence", { node: name, action: "reboot", toleranceS }, ({ ok }) => {
    cluster.note(peer.name, "admin", `fence ${name}: ${ok ? "done" : "failed"}`);
    // Since its last boot, SBD has not let the cluster start there.
    const keptOut = target.sbd?.status?.phase === "starting";
    const isLie = (): boolean =>
      cluster.world.undead.has(name) &&
      cluster.excuseGrave("an injected lie", "a fencing was reported, and has not happened");
    const down = keptOut || !target.powered || target.offMs >= sinceMs;
    // With leases, a node that runs nothing may live on; watchFencings judges that.
    if (!ok || down || cluster.isOfInit || isLie()) return;
    const isLate =
      target.cleanStartMs > sinceMs &&
      cluster.sbd?.lacksDisks(name) &&
      cluster.world.activeOn(name).length === 0;
    if (isLate)
      cluster.knownLimits.push(
        `L92, ${name} was restarted without its disks, and is reset late; it runs nothing`,
      );
    else cluster.wrong(`${peer.name} says that ${name} was fenced, and nobody did it`);
  });
  return nothing;
});

/** Says that a node is off without having looked; who sees the mistake reboots it. */
const confirm = fromPeer(({ cluster }, target, peer) => {
  const { name } = target;
  if (target.powered) cluster.world.undead.add(name);
  for (const tell of cluster.onConfirmed) tell(name, "off");
  peer.request("fenceConfirm", { node: name }, nothing);
  return () => {
    if (!cluster.world.undead.has(name)) return;
    target.powerOff();
    for (const tell of cluster.onConfirmed) tell(name, "off");
    target.powerOn();
  };
});

/** This completes the removal of a node that corosync.conf no longer lists, which vouches that it is off (L5). */
const erase: Command = ({ admin, cluster }) => {
  const { nodes } = cluster.ring.files.plan;
  for (const { name } of cluster.machines.filter(({ nodeId }) => !nodes.includes(nodeId)))
    for (const tell of cluster.onConfirmed) tell(name, "off");
  return admin.erase();
};

function nodeMode(mode: NodeMode): Command {
  return (stage, [name = "", value]) => {
    const [machine] = machines(stage, [name]);
    if (machine === undefined) return nothing;
    const { nodeId } = machine;
    stage.admin.nodeMode(mode, machine.name, nodeId, value !== "off");
    return () => stage.admin.nodeMode(mode, machine.name, nodeId, false);
  };
}

/** The commands of scripts that stand for what an administrator does. */
export const ADMINISTRATION: Readonly<Record<string, Command>> = {
  standby: nodeMode("standby"),
  maintenance: nodeMode("maintenance"),
  cleanup: (stage, [resource = "", ...names]) => {
    for (const { name } of machines(stage, names)) stage.admin.cleanup(resource, name);
    return nothing;
  },
  ban,
  meta: metaAttribute,
  option: property,
  parameter,
  "set-property": ({ admin }) => {
    admin.setProperty();
    return nothing;
  },
  "push-configuration": ({ admin }) => {
    admin.pushConfiguration();
    return nothing;
  },
  modify: ({ admin }, [scope = "", ...xml]) => {
    admin.modify(scope, xml.join(" "));
    return nothing;
  },
  delete: ({ admin }, words) => {
    admin.delete(words.join(" "));
    return nothing;
  },
  refresh: (stage, names) => {
    for (const { name } of machines(stage, names)) stage.admin.refresh(name);
    return nothing;
  },
  remove: ({ admin }, [resource = ""]) => admin.remove(resource),
  erase,
  services,
  "stop-cluster": stopCluster,
  fence,
  confirm,
};
