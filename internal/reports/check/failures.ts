/** What the scheduler would do after each single failure. */

import { NETWORK_NOTICE_MS } from "../../engine/health/mod.ts";
import { disksToWrite } from "../../engine/sbd/mod.ts";
import type { Node, WorkingSet } from "../../engine/scheduler/mod.ts";
import { tieVotes, votesNeeded } from "../../foundations/base/mod.ts";
import { expectedVotesOf } from "../../foundations/corosync-conf/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import {
  ClusterCopy,
  type Forecast,
  type ForecastWarning,
  forecastOf,
  membersCanFence,
  type PartitionVotes,
  type Supposition,
  suppose,
  type Timers,
  timersOf,
} from "../forecast/mod.ts";
import {
  addressesOnLink,
  endsOf,
  isEquipment,
  loseNetwork,
  predictSplit,
  spareLinks,
  stranded,
} from "../status/mod.ts";
import { type Cluster, namesOf } from "./cluster.ts";
import { dyingWithDevice, failedRun, unanswered, unfenceableWithout } from "./device-answers.ts";
import { refusalsIn } from "./refusals.ts";
import { sbdTimeoutsOf } from "./report.ts";
import { listed } from "./text.ts";

export interface SingleFailure {
  kind: "node" | "link" | "fence-device" | "arbitrator" | "sbd-disk";
  /** The node, device or disk. For a link, the node that loses it, or the link's number. */
  subject: string;
  /** Services that would be interrupted, and come back. */
  interrupted: string[];
  /** The longest of these interruptions; 0 without any. */
  outageMs: number;
  /** Services that would stay down. */
  lost: string[];
  /** Services that would run on both sides of a split. */
  twice: string[];
  remarks: string[];
}

/** A failure, with the CIB as the cluster would leave it. */
export interface Simulated {
  failure: SingleFailure;
  after: Element | null;
  warnings: ForecastWarning[];
  /** A database would be left with commits that wait for good. */
  leavesCommitsWaiting?: boolean;
}

type Outcome = Omit<SingleFailure, "kind" | "subject">;
type Prediction = Pick<Forecast, "placement" | "warnings"> & {
  outages: Forecast["outages"];
  twice?: string[] | undefined;
};

const NOTHING: Outcome = { interrupted: [], outageMs: 0, lost: [], twice: [], remarks: [] };

export function timersFor(cluster: Cluster): Timers {
  return {
    ...timersOf(cluster.conf, cluster.members.length, sbdTimeoutsOf(cluster)),
    failedRun: (device, target) => failedRun(cluster, device, target),
  };
}

/** One failure at a time, so that a large cluster's copies need not all be in memory. */
export function* singleFailures(
  cluster: Cluster,
  simulator: Simulator = new Simulator(cluster),
): Generator<Simulated> {
  const deaths = new Map<Node, Forecast>();
  const exposed = dyingWithDevice(cluster);
  for (const node of cluster.working.nodes.filter((each) => each.online && !each.isBundle)) {
    const copy = simulator.copy({ kind: "node-dies", node: node.name });
    const forecast = simulator.forecast(copy);
    deaths.set(node, { ...forecast, steps: forecast.steps.filter(({ resource }) => !resource) });
    const failure = {
      kind: "node",
      subject: node.name,
      ...simulator.outcome(forecast),
    } satisfies SingleFailure;
    if (exposed.includes(node.name))
      failure.remarks = [
        ...failure.remarks,
        "If its fence device dies with it, nothing fails over.",
      ];
    const leavesCommitsWaiting = forecast.outages.some(waitsForGood);
    yield { failure, after: copy.cib, warnings: forecast.coded, leavesCommitsWaiting };
  }
  const others = [
    linkFailures(cluster, simulator, deaths),
    deviceFailures(cluster, simulator),
    arbitratorFailure(cluster, simulator),
    diskFailures(cluster),
  ];
  for (const ofKind of others)
    for (const failure of ofKind) yield { failure, after: null, warnings: [] };
}

/** Makes copies of one cluster, and compares what becomes of them with that cluster at rest. */
export class Simulator {
  readonly #cluster: Cluster;
  readonly #untouched: ClusterCopy;
  readonly #before: Forecast["placement"];
  /** Neither fence devices nor the connections to remote nodes. */
  readonly #applications: Set<string>;
  readonly #unfenceable: string[];
  readonly #unfit: ReturnType<typeof unfitPlaces>;
  #unpacked: WorkingSet | undefined;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    const helpers = cluster.state.resources.filter(
      ({ agent, ofReplica }) => isEquipment(agent) || ofReplica,
    );
    this.#applications = new Set(cluster.state.resources.map(({ id }) => id));
    for (const { id } of helpers) this.#applications.delete(id);
    this.#unfenceable = unanswered(cluster);
    this.#unfit = unfitPlaces(cluster);
    this.#untouched = this.copy();
    this.#before = forecastOf(this.#untouched, undefined, this.#untouched).placement;
  }

  copy(supposed?: Supposition): ClusterCopy {
    const cluster = this.#cluster;
    const { working, options } = cluster;
    const canFence = (cib: Element, node: string): boolean =>
      !this.#unfenceable.includes(node) && membersCanFence(cib, node, options);
    const votes = options.votes ?? configuredVotes(cluster);
    const copy = new ClusterCopy(working.cib, { ...options, votes, canFence }, this.#unpacked);
    this.#unpacked = copy.original;
    if (supposed === undefined) return copy;
    for (const { resource, node } of this.#unfit) ban(copy, resource, node);
    suppose(copy, supposed, timersFor(cluster));
    return copy;
  }

  isApplication(name: string): boolean {
    return this.#applications.has(name.replace(/:\d+$/, ""));
  }

  forecast(copy: ClusterCopy): Forecast {
    return forecastOf(copy, undefined, this.#untouched);
  }

  outcome({ placement, outages, warnings, twice = [] }: Prediction): Outcome {
    const after = new Map(placement.map((each) => [each.resource, each]));
    const ends = new Set(outages.filter(({ to }) => to === null).map(({ resource }) => resource));
    const lost = this.#before
      .filter(({ resource, nodes, promoted }) => {
        const left = after.get(resource);
        if (!this.isApplication(resource) || !ends.has(resource)) return false;
        if (outages.some((each) => each.resource === resource && waitsForGood(each))) return true;
        return promoted.length > 0
          ? !left?.promoted.length
          : nodes.length > 0 && !left?.nodes.length;
      })
      .map(({ resource }) => resource);
    const back = outages.filter(
      ({ resource, part, duration }) =>
        this.isApplication(resource) && part !== "instance" && duration !== null,
    );
    const returns = new Set(back.map(({ resource }) => resource));
    return {
      interrupted: this.#before.map(({ resource }) => resource).filter((name) => returns.has(name)),
      outageMs: Math.max(0, ...back.map(({ duration }) => duration!.expectedMs)),
      lost,
      twice,
      remarks: warnings,
    };
  }
}

function waitsForGood({ commitsWait, to }: Forecast["outages"][number]): boolean {
  return commitsWait === true && to === null;
}

/** Where a start would fail, by what the nodes have reported. */
export function unfitPlaces(cluster: Cluster): { resource: string; node: string }[] {
  const { reports, primitives } = cluster;
  const proofs = refusalsIn(cluster).filter(({ isProof }) => isProof);
  return reports.flatMap(({ node, brokenConfigs, agents }) => {
    const invalid = proofs.filter((each) => each.node === node);
    const refused = new Set([...invalid, ...brokenConfigs].map(({ resource }) => resource));
    return primitives
      .filter(
        ({ id, agent, activeOn }) =>
          (refused.has(id) || agents[agent]?.problem) && !namesOf(activeOn).includes(node),
      )
      .map(({ id, resource }) => ({
        resource: resource.top().isClone ? resource.top().id : id,
        node,
      }));
  });
}

function ban({ cib }: ClusterCopy, rsc: string, node: string): void {
  const attributes = { id: `${rsc}-fails-on-${node}`, rsc, node, score: "-INFINITY" };
  cib.first("configuration")!.ensure("constraints").append(new Element("rsc_location", attributes));
}

/** Null without corosync.conf: the copy then takes the votes that pcs would have set up. */
function configuredVotes({ conf, members }: Cluster): PartitionVotes | null {
  if (conf === null || !conf.quorum.enabled) return null;
  const { nodes, quorum } = conf;
  const expected = expectedVotesOf(quorum, nodes);
  const present = members
    .filter(({ online }) => online)
    .map(({ id, name }) => ({
      name,
      votes: nodes.find(({ nodeId }) => String(nodeId) === id)?.votes ?? 1,
    }));
  return {
    total: present.reduce((sum, { votes }) => sum + votes, quorum.device?.votes ?? 0),
    needed: votesNeeded(expected, quorum.twoNode),
    members: present,
    ...(quorum.autoTieBreaker && { tie: tieVotes(expected), tieRule: quorum.autoTieBreakerNode }),
  };
}

/** A link that every node can do without, or else each node's last link. */
function* linkFailures(
  cluster: Cluster,
  simulator: Simulator,
  deaths: ReadonlyMap<Node, Forecast>,
): Generator<SingleFailure> {
  const { conf, state, working } = cluster;
  const online = cluster.members.filter((node) => node.online);
  if (conf === null || online.length < 2) return;
  const cutOff = new Set<Node>();
  for (const { link } of conf.links) {
    const isLast = ({ name }: Node): boolean =>
      state.ring === null
        ? conf.links.length === 1
        : spareLinks(state.ring, name, link).every((spare) => spare.link === undefined);
    const depending = online.filter(isLast);
    for (const node of depending) cutOff.add(node);
    if (depending.length === 0)
      yield { kind: "link", subject: String(link), ...spareLinkLoss(cluster, simulator, link) };
  }
  // In a larger cluster, a node that is alone loses the quorum and does nothing of its own.
  const policy = working.properties.get("no-quorum-policy");
  const goesOn = online.length === 2 || policy === "ignore" || policy === "freeze";
  for (const node of cutOff) {
    const theirs = deaths.get(node)!;
    const peers = namesOf(online.filter((other) => other !== node));
    const own =
      goesOn && simulator.forecast(simulator.copy({ kind: "peers-die", node: node.name }));
    const sides = {
      node: node.name,
      peers,
      theirs,
      hasArbitrator: conf.quorum.device != null,
      tieBreaker: conf.quorum.device?.tieBreaker,
    };
    const split = own ? predictSplit(working, { ...sides, own }) : theirs;
    yield { kind: "link", subject: node.name, ...simulator.outcome(split) };
  }
}

/** The node stays a member, but the clients no longer reach its addresses in the network of that link. */
function spareLinkLoss({ conf, state }: Cluster, simulator: Simulator, link: number): Outcome {
  const live = state.ring?.links.find((each) => each.link === link);
  const ends = live
    ? endsOf(live)
    : conf!.nodes.flatMap(({ addresses }) => addresses.get(link) ?? []);
  const addresses = addressesOnLink(state.resources, ends);
  const outcome = { ...NOTHING };
  for (const [node, held] of Map.groupBy(addresses, ({ instances }) => instances[0]!.node)) {
    const copy = simulator.copy();
    loseNetwork(copy, node, held);
    const forecast = simulator.forecast(copy);
    const { interrupted, outageMs } = simulator.outcome(forecast);
    outcome.lost = [...outcome.lost, ...stranded(forecast, node, held)];
    outcome.interrupted = [...new Set([...outcome.interrupted, ...interrupted])];
    if (interrupted.length > 0)
      outcome.outageMs = Math.max(outcome.outageMs, NETWORK_NOTICE_MS + outageMs);
  }
  if (addresses.some(({ address }) => !address!.followsNetwork))
    outcome.remarks = [
      "An address leaves a node that has lost its network only with the meta attribute follow-network=true.",
    ];
  return outcome;
}

function* deviceFailures(cluster: Cluster, simulator: Simulator): Generator<SingleFailure> {
  for (const { id } of cluster.fencing.clusterDevices) {
    const copy = simulator.copy();
    for (const { name } of cluster.members) ban(copy, id, name);
    const outcome = simulator.outcome(simulator.forecast(copy));
    const bare = unfenceableWithout(cluster, (device) => device === id);
    const nodes = listed(bare);
    const remarks = bare.length === 0 ? [] : [`Until it is repaired, ${nodes} cannot be fenced.`];
    yield { kind: "fence-device", subject: id, ...outcome, remarks };
  }
}

function* arbitratorFailure({ conf }: Cluster, simulator: Simulator): Generator<SingleFailure> {
  const device = conf?.quorum.device;
  if (!device) return;
  const copy = simulator.copy();
  copy.changeDevice(device.votes, 0);
  copy.recount();
  const outcome = simulator.outcome(simulator.forecast(copy));
  const remarks = [...outcome.remarks, "Until it is back, the loss of a node can cost the quorum."];
  yield { kind: "arbitrator", subject: "", ...outcome, remarks };
}

/** A node that has quorum outlives its disks, so the scheduler has nothing to decide. */
function diskFailures({ reports }: Cluster): SingleFailure[] {
  const disks = reports.map(({ sbd }) => sbd.disks).find((each) => each.length > 0) ?? [];
  const remarks =
    disks.length - 1 < disksToWrite(disks.length)
      ? ["Until it is repaired, no node can be fenced through SBD."]
      : [];
  return disks.map((subject) => ({ kind: "sbd-disk", subject, ...NOTHING, remarks }));
}
