import type { Instant, TimeZone } from "../../foundations/base/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { AbsentPeers } from "./absent-peers.ts";
import { AttributesAdapter } from "./adapters/attributes.ts";
import { ControllerAdapter } from "./adapters/controller.ts";
import { ExecutorAdapter } from "./adapters/executor.ts";
import { FencerAdapter } from "./adapters/fencer.ts";
import { HealthAdapter } from "./adapters/health.ts";
import { RemoteHealth } from "./adapters/remote-health.ts";
import { remoteLinks } from "./adapters/remotes.ts";
import { Takeovers } from "./adapters/takeovers.ts";
import { Alerts } from "./alerts/alerts.ts";
import { IncidentAlerts } from "./alerts/incidents.ts";
import { Complaints } from "./complaints.ts";
import { DcClock } from "./dc-clock.ts";
import { DiskTrouble } from "./disk-trouble.ts";
import { Effects } from "./effects.ts";
import { Changes } from "./group/changes.ts";
import { Group } from "./group/group.ts";
import { Inbox } from "./group/inbox.ts";
import { IdleNote } from "./idle-note.ts";
import { JobLimits } from "./job-limits.ts";
import { Journal } from "./journal.ts";
import { Leadership } from "./leadership.ts";
import { Leaving } from "./leaving.ts";
import { Membership } from "./membership.ts";
import { NodeNames } from "./names.ts";
import type { RemoteLinks } from "./remote/links.ts";
import { SbdAttribute } from "./sbd-attribute.ts";
import { SharedCheck } from "./shared-check.ts";
import { StatusDates } from "./status-dates.ts";
import { Requests } from "./tools/requests.ts";
import { Searches } from "./tools/searches.ts";
import { Waiting } from "./tools/waiting.ts";
import { Watchers } from "./tools/watchers.ts";
import type { NodeEffect, NodeOptions } from "./types.ts";
import { LeftRunningMarks } from "./watchdog/disarmed.ts";
import { Emptying } from "./watchdog/emptying.ts";
import { Watchdog, type WatchedCluster } from "./watchdog/feeder.ts";
import { LastVotes } from "./watchdog/last-votes.ts";
import { Lease } from "./watchdog/lease.ts";
import { RemoteLeases } from "./watchdog/remote-leases.ts";
import { RemotePromises } from "./watchdog/remote-promises.ts";
import { ResetWaits } from "./watchdog/wait.ts";

/** What a node is put together from: its parts find each other, and the queue of effects, here. */
export class Parts {
  readonly options: NodeOptions;
  /** Of this step. */
  now: Instant;
  readonly effects = new Effects();
  readonly names: NodeNames;
  readonly journal: Journal;

  readonly group: Group;
  readonly changes: Changes;
  readonly statusDates = new StatusDates();
  readonly inbox = new Inbox(this);

  readonly membership = new Membership(this);
  readonly leadership = new Leadership(this);
  readonly absentPeers: AbsentPeers;
  readonly idleNote: IdleNote;
  readonly leaving: Leaving;
  readonly jobLimits: JobLimits;

  readonly controller: ControllerAdapter;
  readonly executor: ExecutorAdapter;
  readonly fencer: FencerAdapter;
  readonly attributes: AttributesAdapter;
  readonly health = new HealthAdapter(this);
  readonly remoteHealth = new RemoteHealth(this);
  readonly takeovers = new Takeovers(this);
  readonly remotes: RemoteLinks;
  readonly alerts: Alerts;
  readonly sharedCheck = new SharedCheck(this);
  readonly incidents = new IncidentAlerts(this);
  readonly watchdog: Watchdog | null;
  readonly lease = new Lease(this);
  readonly emptying = new Emptying(this);
  readonly leftRunningMarks = new LeftRunningMarks(this);
  readonly remoteLeases = new RemoteLeases(this);
  readonly remotePromises = new RemotePromises(this);
  readonly resetWaits = new ResetWaits(this);
  readonly dcClock = new DcClock(this);
  readonly lastVotes = new LastVotes(this);
  readonly diskTrouble = new DiskTrouble(this);
  readonly sbdAttribute = new SbdAttribute(this);

  readonly requests = new Requests(this);
  readonly watchers = new Watchers(this);
  readonly waiting = new Waiting(this);
  readonly searches = new Searches(this);

  readonly #drops = new Complaints((message) => this.effects.log("warning", message));
  readonly #defects = new Complaints((message) =>
    this.effects.emit({ type: "log", level: "error", message, defect: true }),
  );

  constructor(options: NodeOptions) {
    this.options = options;
    this.now = options.startedAt;
    this.names = new NodeNames(options.nodes);
    const emit = (effect: NodeEffect): void => this.effects.emit(effect);
    this.journal = new Journal(options.journal, emit);
    this.absentPeers = new AbsentPeers(this);
    this.idleNote = new IdleNote(this);
    this.group = new Group(this);
    this.changes = new Changes(this);
    this.leaving = new Leaving(this);
    this.jobLimits = new JobLimits(this);
    this.controller = new ControllerAdapter(this);
    this.executor = new ExecutorAdapter(this);
    this.fencer = new FencerAdapter(this);
    this.attributes = new AttributesAdapter(this);
    this.remotes = remoteLinks(this);
    const { timeZone, watchdog, lastEngineLeftServices } = options;
    this.alerts = new Alerts({ timeZone, emit, nowMs: () => this.nowMs });
    this.alerts.configure(options.cib);
    const setTimer = (delayMs: number): void => this.effects.setTimer("node:watchdog", delayMs);
    const cluster = (): WatchedCluster => ({
      isBeingFenced: this.fencer.isFencing(options.nodeName),
      countsOnWatchdog: this.fencer.watchdogWaitMs(options.nodeName) !== null,
      consensusMs: this.membership.consensusMs ?? 0,
      deviceSyncMs: this.membership.deviceSyncMs,
    });
    const lease = (): Lease | null => (this.lease.isInEffect ? this.lease : null);
    const context = { emit, setTimer, cluster, lease };
    this.watchdog = watchdog && new Watchdog(watchdog, lastEngineLeftServices, context);
  }

  /** The wall clock: for dates, never for durations. */
  get nowMs(): number {
    return this.now.wallMs;
  }

  get timeZone(): TimeZone {
    return this.options.timeZone;
  }

  get uptimeMs(): number {
    return this.now.monotonicMs - this.options.startedAt.monotonicMs;
  }

  dropped(what: string, why: string): void {
    this.#drops.tell(`Dropped ${what}: ${why}`, this.now.monotonicMs);
  }

  /** A message passed its check and met a defect of ours. */
  tripped(error: unknown): void {
    const why = error instanceof Error ? (error.stack ?? error.message) : String(error);
    this.#defects.tell(
      `Internal error: a message from another node could not be processed: ${why}`,
      this.now.monotonicMs,
    );
  }

  /** The CIB held; read only. */
  get cib(): Element {
    return this.group.replica.cib;
  }
}
