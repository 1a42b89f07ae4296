import { ClusterProperties, type DateTime, fromEpoch } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { CORRECTS, type Corrects, type Rules, rulesOf } from "../corrections.ts";
import type { PairSets } from "../unpack/pairs.ts";
import type { Action } from "./action.ts";
import { CaselessMap } from "./caseless-map.ts";
import type { QuorumPolicy } from "./constants.ts";
import type { Colocation, LocationConstraint, Ordering, Ticket } from "./constraint.ts";
import type { Node } from "./node.ts";
import { type Avoidance, type FailedOperation, ReasonBook, type ScoreReason } from "./reason.ts";
import type { Resource } from "./resource.ts";

/** What the caller may ask of {@link schedule} and {@link unpackStatus}. */
export interface ScheduleOptions {
  /** Effective time in milliseconds since the epoch. */
  nowMs: number;
  /** Seconds east of UTC in which date_spec fields are read; UTC when absent. */
  localOffset?: number;
  /** The same for dates that name no zone, where it differs. */
  machineOffset?: number;
  /** Collect the score lines of `crm_simulate -s`. */
  showScores?: boolean;
  /** Collect the utilization lines of `crm_simulate -U`. */
  showUtilization?: boolean;
  /** Whose rules to decide by. When absent, the input tells: see {@link rulesOf}. */
  rules?: Rules;
  /** Record the reason of every score. */
  explain?: boolean;
  /** The input may be stripped of private parameters: a change of those alone is passed over. */
  sanitized?: boolean;
  /** With the property `independent-recovery`, the graph names the tied sets. Only the DC needs them. */
  namesTiedSets?: boolean;
}

/** Something to be told about the configuration. `log`, `log-error`: what no error or warning of it is. */
export interface Message {
  level: "error" | "warning" | "log" | "log-error";
  text: string;
  /** For those two: where the original says it. */
  origin?: string;
}

export interface DeferredCheck {
  kind: "last-failure" | "active";
  xml: Element;
  resource: Resource;
  node: Node;
}

/** What a decision gives up, because an earlier one on the same input could not be carried out. */
export interface Concessions {
  /** Ids of the connections that cannot stop. They stay where they are, and nothing waits for their next start. */
  pinned: ReadonlySet<string>;
  /** Ids of the instances that cannot start, so that nothing is restarted for them. */
  unstartable: ReadonlySet<string>;
  /**
   * Orders that only spare needless work are left out. A stop waits neither for the connection to the service's
   * next node, nor for the probes of what it follows, nor for those of its followers on a node that is not connected.
   * A probe does not wait for a repeated unfencing.
   */
  fewerOrders: boolean;
  /** Ids of the resources that are stopped and started instead. */
  migrations: ReadonlySet<string>;
  /** The nodes that resources can leave without the loss of any service. */
  avoided: readonly Avoidance[];
}

/** Cluster options with their defaults applied. */
export interface ClusterOptions {
  noQuorumPolicy: QuorumPolicy;
  symmetric: boolean;
  fencingEnabled: boolean;
  /** Fencing is off by choice, and nothing may have data. */
  stateless: boolean;
  fencingAction: string;
  fencingTimeoutMs: number;
  startupFencing: boolean;
  concurrentFencing: boolean;
  startupProbes: boolean;
  stopOrphanResources: boolean;
  stopOrphanActions: boolean;
  startFailureFatal: boolean;
  maintenanceMode: boolean;
  stopAll: boolean;
  clusterDelay: string;
  batchLimit: string;
  migrationLimit: string;
  placementStrategy: string;
  healthStrategy: string;
  shutdownLock: boolean;
  shutdownLockMs: number;
  priorityFencingDelayMs: number;
  nodePendingTimeoutMs: number;
  haveWatchdog: boolean;
}

/** Everything read from one CIB, and everything decided from it. */
export class WorkingSet {
  readonly cib: Element;
  readonly options: ScheduleOptions;
  /** Which of our corrections of Pacemaker apply: all of them, or none. */
  readonly corrects: Corrects;
  properties = new ClusterProperties();
  config!: ClusterOptions;

  haveQuorum = false;
  dcNode: Node | null = null;
  /** Fence devices exist, or the watchdog may serve. */
  haveFencing = false;
  haveRemoteNodes = false;
  unfencingEnabled = false;

  /** -1 without bans; the earliest time the result may change, epoch seconds. */
  recheckBy = 0;
  /** Another transition has to follow, whatever the results of this one are. */
  interim = false;
  /** The nodes on which somebody else than the cluster has started a resource: see safety/strays.ts. */
  readonly strays = new Map<Resource, Node[]>();
  concessions: Concessions = {
    pinned: new Set(),
    unstartable: new Set(),
    fewerOrders: false,
    migrations: new Set(),
    avoided: [],
  };
  /** What remote nodes and guests wait for. Worked out only while one of them was never connected. */
  nodeNeeds = { needed: new Set<Resource | Action>(), waiting: new Set<Node>() };

  /** Sorted by name (numeric runs compared as numbers). */
  nodes: Node[] = [];
  nodesById = new Map<string, Node>();
  nodesByName = new CaselessMap<Node>();
  /** Two nodes have one name: it does not say which of them comes first. */
  sharedNames = false;
  /** By creation; `node.index` points here. */
  nodesByIndex: Node[] = [];

  /** Top-level resources in the order of evaluation. */
  resources: Resource[] = [];
  /** Every primitive-or-other by exact id, instances included. */
  resourcesById = new Map<string, Resource>();
  /** Two resources have one id: the first in the order of evaluation is found by it. */
  sharedIds = false;
  templates = new Map<string, string[]>();
  tags = new Map<string, string[]>();
  tickets = new Map<string, Ticket>();
  templateXml = new Map<string, Element>();

  locations: LocationConstraint[] = [];
  colocations: Colocation[] = [];
  orderings: Ordering[] = [];
  /** The order constraints, each with the orderings that it has given. */
  readonly orders: { id: string; orderings: Ordering[] }[] = [];

  /** Every action, oldest first. */
  actions: Action[] = [];

  nextActionId = 1;
  /** Actions of no resource that exist once per name. */
  singletons = new Map<string, Action>();

  /** lrm_rsc_op elements of failures, as `Failed Resource Actions` lists them. */
  failedOps: { xml: Element; node: string; resource: string; failed: FailedOperation }[] = [];
  /** Node and name of each of them. */
  readonly failedNames = new Set<string>();

  /** Lines of `crm_simulate -s` and `-U`, in order of printing. */
  scoreLines: string[] = [];
  /** Warnings and errors about the configuration, as logged by the original. */
  messages: Message[] = [];
  /** Remarks for standard output, each with the number of score lines that stand before it. */
  notices: { text: string; after: number }[] = [];
  /** Why the scores are what they are, when asked for. */
  reasons: ReasonBook | null;

  /** Gives the transition graph, once the decision has been made. */
  graph: (() => Element) | null = null;

  /** Name/value sets by element and set name, read once. */
  readonly pairSets = new Map<Element, PairSets[]>();
  /** Names of meta attributes as the graph has them; null: not handed on. */
  readonly metaFields = new Map<string, string | null>();
  /** rsc_defaults and op_defaults where no rule makes a difference. */
  readonly plainDefaults = new Map<string, ReadonlyMap<string, string>>();
  /** Connection primitives made for guest nodes. */
  readonly madeUpConnections: Element[] = [];
  /** What a replica cannot be called; null until the first one is named. */
  takenNames: ReadonlySet<string> | null = null;
  haveGuests = false;
  /** Effects of colocations may be kept: nothing but tables changes them while assigning. */
  effectsKept = false;
  /** The effective time for rules. */
  readonly now: DateTime;

  historyIndex: Map<string, Map<string, Element>> | null = null;
  resourcesByHistoryId = new Map<string, Resource>();
  /** Containers to be stopped once all of status is known. */
  readonly stopNeeded: Resource[] = [];
  /** Digest comparisons that must wait for assignment. Newest first. */
  readonly deferredChecks: DeferredCheck[] = [];
  /** Recurring operations whose failure expired: to be rescheduled. */
  readonly expiredRecurring = new Set<Element>();

  readonly #said = new Set<string>();

  constructor(cib: Element, options: ScheduleOptions) {
    this.cib = cib;
    this.options = options;
    this.corrects = CORRECTS[options.rules ?? rulesOf(cib)];
    this.now = fromEpoch(Math.floor(options.nowMs / 1000), options.localOffset ?? 0);
    this.now.machineOffset = options.machineOffset;
    this.reasons = options.explain === true ? new ReasonBook() : null;
  }

  /** Score tables need to know in which order nodes entered them. */
  get tablesKeepOrder(): boolean {
    return this.config.placementStrategy !== "default" || this.sharedNames;
  }

  /** Of two nodes that are equally good, that order may decide which is the better. */
  get tableOrderDecides(): boolean {
    return this.config.placementStrategy === "balanced" || this.sharedNames;
  }

  get nowSeconds(): number {
    return Math.floor(this.options.nowMs / 1000);
  }

  /** Says what is wrong with the configuration, once. */
  problem(level: "error" | "warning", text: string): void {
    if (this.#said.has(text)) return;
    this.#said.add(text);
    this.messages.push({ level, text });
  }

  /** A remark to the user ("Only 'private' parameters … changed"). */
  notice(text: string): void {
    this.notices.push({ text, after: this.scoreLines.length });
  }

  /** Notes why a score changed; a cheap branch unless `explain` was asked for. */
  recordScore(resource: Resource, node: Node, delta: number, reason: ScoreReason): void {
    this.reasons?.add(resource, node, delta, reason, false);
  }

  /** Notes that a score begins anew. */
  recordReplaced(resource: Resource, node: Node, score: number, reason: ScoreReason): void {
    this.reasons?.add(resource, node, score, reason, true);
  }

  /** The result may be another at that time (epoch seconds): the earliest one counts. */
  updateRecheck(seconds: number): void {
    if (seconds <= this.nowSeconds) return;
    if (this.recheckBy === 0 || seconds < this.recheckBy) this.recheckBy = seconds;
  }

  findNode(idOrName: string): Node | null {
    const key = idOrName.toLowerCase();
    return this.nodesById.get(key) ?? this.nodesByName.get(key) ?? null;
  }
}
