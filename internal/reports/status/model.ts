/** The cluster's state as plain data. These schemas are also the API's documentation. */

import { z } from "zod";
import { REACH_STATES, SPARED, STATES } from "../../engine/health/mod.ts";
import { DiskStatus } from "../../engine/sbd/mod.ts";
import { TIE_KINDS } from "../../engine/scheduler/mod.ts";
import { MISSES } from "../../foundations/events/mod.ts";
import type { Message } from "../../foundations/messages/mod.ts";
import { SURVIVES } from "../../ring/qdevice/mod.ts";
import { HINDRANCES } from "../forecast/mod.ts";
import type { CheckedKind, FindingKind } from "./kinds.ts";

const names = z.array(z.string());
export const Moment = z.number().describe("Milliseconds since 1970");

export const Coded = z
  .object({ code: z.string(), values: z.record(z.string(), z.unknown()) })
  .describe(
    "A sentence as a code that never changes, with its values: text, numbers, further messages, or lists of these",
  )
  .meta({ id: "Message" }) as unknown as z.ZodType<Message>;

export const NodeState = z
  .object({
    name: z.string(),
    type: z.enum(["member", "remote", "guest", "bundle"]),
    state: z.enum(["online", "standby", "maintenance", "joining", "leaving", "offline", "unclean"]),
    spared: z
      .boolean()
      .optional()
      .describe("Unclean, and the cluster is not allowed to fence it now"),
    standby: z.boolean(),
    standbyUntil: z
      .enum(["reboot", "cleanup"])
      .optional()
      .describe("What ends a standby that `pcs node unstandby` cannot end: a reboot or a cleanup"),
    healthy: z.boolean().describe("False if node-health-strategy counts a yellow or red attribute"),
    connectivity: names.optional().describe("The problems that the node's ping resources report"),
    maintenance: z.boolean(),
    attributes: z.record(z.string(), z.string()),
  })
  .meta({ id: "Node" });
export type NodeState = z.infer<typeof NodeState>;

/** The node is in the cluster, even if it is still joining or already leaving. */
export function isPresent({ state }: NodeState): boolean {
  return state !== "offline" && state !== "unclean";
}

/** It has joined. A node in standby or maintenance counts as online, and so does one that is leaving. */
export function isOnline(node: NodeState): boolean {
  return isPresent(node) && node.state !== "joining";
}

/** It has joined, and is neither leaving nor in maintenance. Planned work needs that. */
export function isOnlineAndManaged({ state }: NodeState): boolean {
  return state === "online" || state === "standby";
}

const ACTIVE_STATES = [
  "started",
  "promoted",
  "unpromoted",
  "starting",
  "stopping",
  "promoting",
  "demoting",
  "migrating",
  "failed",
  "blocked",
  "lost",
] as const;

const Instance = z.object({
  node: z.string(),
  state: z.enum(ACTIVE_STATES).describe("lost: its node is unclean"),
});
export type Instance = z.infer<typeof Instance>;

export const ResourceState = z
  .object({
    id: z.string(),
    agent: z.string(),
    description: z.string(),
    parents: names.describe("Its group, clone or bundle, outermost first"),
    cloned: z.boolean(),
    promotable: z.boolean(),
    managed: z.boolean(),
    leftAlone: z
      .boolean()
      .optional()
      .describe(
        "An administrator has made it unmanaged, or has put it, its node or the cluster in maintenance",
      ),
    endMaintenance: names
      .optional()
      .describe(
        "For a resource in maintenance: the arguments of the pcs command that ends the maintenance",
      ),
    endUnmanagedDefault: names
      .optional()
      .describe(
        "For a resource that a default makes unmanaged: the arguments of the pcs command that removes the default",
      ),
    unwatched: z.boolean().optional().describe("It has monitors, and all are disabled"),
    unwatchedAs: names
      .optional()
      .describe("The roles in which the resource runs without a monitor"),
    addMonitor: names
      .optional()
      .describe(
        "The arguments of the pcs command that adds a monitor for the first role in `unwatchedAs`",
      ),
    disabled: z.boolean(),
    disabledBy: z
      .string()
      .optional()
      .describe("The resource itself, or its parent, that has to be enabled"),
    keptUnpromoted: z.boolean().optional().describe("Only its promotion is disabled"),
    orphaned: z.boolean().optional().describe("Active, and no longer in the configuration"),
    failureIgnored: z
      .boolean()
      .optional()
      .describe("It failed under on-fail=ignore, and may be down"),
    multiplyActive: z.boolean().optional().describe("One instance is active on several nodes"),
    cloneMax: z.number().optional(),
    keptOff: names.optional().describe("The nodes on which this clone is not even probed"),
    places: z.number().optional().describe("How many copies the other nodes have room for"),
    cloneNodeMax: z.number().optional(),
    promotedMax: z.number().optional(),
    ofReplica: z
      .boolean()
      .describe("True for a container, address or connection that a bundle creates implicitly"),
    serving: z
      .boolean()
      .describe(
        "An instance is started; of a promotable clone, promoted unless promoted-max is 0. False while it fails its health check or has lost its network",
      ),
    commitsWait: z
      .boolean()
      .optional()
      .describe(
        "Its primary runs, but has no standby to acknowledge a commit. Its service is then down",
      ),
    diskFull: z
      .boolean()
      .optional()
      .describe("Its primary runs, but one of its disks is full. Its service is then down"),
    instances: z.array(Instance),
    heldUpBy: z
      .object({
        resource: z.string(),
        task: z.string(),
        node: z.string(),
        ties: z
          .array(z.object({ kind: z.enum(TIE_KINDS), id: z.string() }))
          .nullable()
          .describe(
            "The constraints and other ties that lead to that resource. Empty within a group, clone or bundle. Null if the property independent-recovery is off and nothing ties them",
          ),
      })
      .optional()
      .describe("While it is out of service: an operation under way that has to end first"),
    jobs: z
      .array(
        z.object({
          node: z.string(),
          unit: z.string(),
          isRunning: z.boolean(),
          hasFailed: z.boolean().describe("Its last run that has ended"),
        }),
      )
      .optional()
      .describe(
        "Of a timer, a socket or a path unit: the unit that it starts, on each of its nodes",
      ),
    dueOn: names
      .optional()
      .describe(
        "While it is out of service: the nodes on which the cluster is about to start or promote it",
      ),
    oldFailures: z
      .enum(["repaired", "barring"])
      .optional()
      .describe("It has failed, but not lately. barring: those failures still keep it off a node"),
    waitsFor: names
      .optional()
      .describe("The resources that it needs, and that are out of service too"),
    replicas: z
      .array(
        z.object({
          node: z.string(),
          state: z
            .enum(["in-sync", "connected", "behind", "unknown"])
            .describe("`connected`: the agent does not measure the lag"),
          evidence: z.string(),
          lagBytes: z.number().optional().describe("Rounded down to mebibytes"),
          hindrance: z
            .object({
              step: z.enum(HINDRANCES),
              percent: z.number().optional(),
              task: z.string().optional(),
              error: z.string().optional(),
              timeline: z.string().optional(),
              commits: z.number().optional(),
              needed: z.array(z.string()).optional(),
              slots: z.array(z.string()).optional(),
            })
            .optional()
            .describe("Why it does not replicate, if its agent says so"),
        }),
      )
      .optional()
      .describe("What the agent shows of the replication to each unpromoted instance"),
    checks: z
      .array(
        z.object({
          check: z.enum(["service", "network"]),
          node: z.string(),
          state: z.enum(STATES),
          miss: z.object({ code: z.enum(MISSES), detail: z.string() }).optional(),
          unable: z.boolean().optional().describe("This remote node cannot make checks"),
          spared: z.enum(SPARED).optional().describe("Why a service that fails is not restarted"),
          restart: z
            .object({ missedForS: z.number(), inS: z.number() })
            .optional()
            .describe("When it will be restarted, unless it recovers"),
        }),
      )
      .optional()
      .describe(
        "Each node's result of `health-check` or `follow-check` (service) and of `follow-network` (network)",
      ),
    reach: z
      .object({
        state: z
          .enum(REACH_STATES)
          .describe("'muster help clouds' explains them. With `lost`, its service is down"),
        node: z.string().describe("The node that has the address"),
        ip: z.string(),
        port: z.number().nullable().describe("Null if only the route is tried"),
        from: names.describe("The nodes that have tried it"),
        answer: z.enum(["silent", "refused", "accepted"]).optional(),
      })
      .optional()
      .describe(
        "Whether other nodes reach a floating address, while its service passes its own checks",
      ),
    address: z
      .object({ ip: z.string(), prefixLength: z.number(), followsNetwork: z.boolean() })
      .optional()
      .describe(
        "For a floating address. Without `cidr_netmask`, the length is taken to be 24 or 64",
      ),
    failCounts: z
      .record(z.string(), z.number())
      .describe("The fail count on each node; 1000000 means INFINITY"),
  })
  .meta({ id: "Resource" });
export type ResourceState = z.infer<typeof ResourceState>;

export const ServiceState = z
  .object({
    name: z.string(),
    kind: z
      .enum(["single", "cloned", "replicated"])
      .describe("It runs on one node, on several alike, or has one promoted copy"),
    state: z
      .enum(["running", "stopped", "down"])
      .describe("running: it serves. stopped is on purpose, and down is not"),
    nodes: names.describe("Where its resource, group or clone is active"),
    promoted: names,
    servesOn: names.describe("Where its clients arrive: at its addresses, or its promoted copy"),
    addresses: z.array(z.object({ id: z.string(), ip: z.string().nullable(), nodes: names })),
    resources: names.describe("The ids of its parts"),
    programs: names.optional().describe("Those that are neither an address nor storage"),
    copies: z
      .object({
        running: z.number().describe("Without those that fail their health check"),
        configured: z.number(),
        inSync: z.number().optional().describe("The replicas that are known to be in sync"),
      })
      .optional(),
    needs: names.describe("The disabled resources without which a part of it cannot run"),
    managed: z.boolean().describe("False in maintenance"),
  })
  .meta({ id: "Service" });
export type ServiceState = z.infer<typeof ServiceState>;

export const Operation = z
  .object({
    resource: z.string(),
    node: z.string(),
    action: z.string(),
    intervalMs: z.number(),
    at: Moment,
    durationMs: z.number(),
    result: z.string(),
    reason: z.string().describe("The exit reason that the agent gave"),
  })
  .meta({ id: "Operation" });
export type Operation = z.infer<typeof Operation>;

export const Fencing = z
  .object({
    enabled: z.boolean(),
    stateless: z.boolean().optional().describe("It is off by choice, and nothing may have data"),
    watchdog: z.boolean().optional().describe("The property have-watchdog"),
    livesOnDisks: z
      .boolean()
      .optional()
      .describe(
        "True if a node that loses quorum is not reset as long as it can read its SBD disks",
      ),
    sbd: z
      .array(
        z.object({
          node: z.string(),
          disks: z.array(DiskStatus).nullable().describe("Null: its SBD watcher has ended"),
        }),
      )
      .optional()
      .describe("The SBD disks as each node sees them"),
    targets: z.array(
      z.object({
        node: z.string(),
        fenceable: z.enum(["yes", "no", "unknown"]).describe("unknown: only the device can tell"),
        devices: names,
      }),
    ),
    history: z
      .array(
        z.object({
          id: z.string(),
          target: z.string(),
          action: z.string(),
          state: z.enum(["pending", "success", "failed"]),
          client: z.string(),
          origin: z.string(),
          delegate: z.string().nullable(),
          completedMs: Moment.nullable(),
          exitReason: z.string().nullable(),
          cancelled: z.boolean().optional().describe("It has not failed, but was called off"),
        }),
      )
      .describe("Newest first"),
  })
  .meta({ id: "Fencing" });
export type Fencing = z.infer<typeof Fencing>;

const Spread = z.object({ medianMs: z.number(), p99Ms: z.number(), maxMs: z.number() });

export const Ring = z
  .object({
    id: z.string(),
    nodeId: z.number(),
    quorate: z.boolean(),
    votes: z.object({
      expected: z.number(),
      highestExpected: z.number(),
      total: z.number(),
      needed: z.number(),
    }),
    flags: names,
    isAlone: z.boolean().optional().describe("It goes on alone after `muster node lost`"),
    members: z.array(z.object({ nodeId: z.number(), name: z.string(), votes: z.number() })),
    links: z.array(
      z.object({
        link: z.number(),
        address: z.string(),
        peers: z.array(z.object({ node: z.string(), address: z.string(), connected: z.boolean() })),
      }),
    ),
    /** While corosync-qdevice runs on this node. `survives` is a sentence, and null without quorum. */
    device: z
      .object({ connected: z.boolean(), casts: z.boolean(), survives: z.enum(SURVIVES).nullable() })
      .optional(),
    timing: z.object({ tokenRotation: Spread, lateness: Spread }),
  })
  .meta({ id: "Ring" });
export type Ring = z.infer<typeof Ring>;

export const Finding = z
  .object({
    id: z.string().describe("`kind`, or `kind:subject`; it never changes"),
    // The type names the kinds that code may ask for. Any other passes, as from a newer node.
    kind: z.string().describe("'muster help checks' lists them") as z.ZodType<
      FindingKind | CheckedKind
    >,
    severity: z.enum(["critical", "warning", "notice"]),
    basis: z
      .enum(["observed", "computed", "guessed"])
      .optional()
      .describe(
        "observed: a node, agent or device has shown it; computed: it follows from the configuration by the cluster's own rules; guessed: it is inferred from names and parameters, and is always a notice",
      ),
    trait: z
      .enum(["outage", "incomplete", "unnoticed", "cannot-run", "one-failure", "incidental"])
      .optional()
      .describe(
        "outage: services are not running as they should; incomplete: the check could not see everything; unnoticed: a fault would go unreported; cannot-run: its resources would not start on its nodes; one-failure: it is about the loss of its subject; incidental: it is to be expected during planned work",
      ),
    subject: z.string().describe("A node, a resource, an agent, or empty"),
    nodes: names,
    resources: names,
    causes: names
      .optional()
      .describe("Codes that tell apart the causes of findings with the same id"),
    includes: names
      .optional()
      .describe("The ids of the findings that have the same cause, and are not listed separately"),
    text: z.string(),
    detail: z.string(),
    effect: z.string().describe("What would happen; empty where the text says it"),
    next: z.string(),
    messages: z
      .object({ text: Coded, effect: Coded, next: Coded, detail: Coded.optional() })
      .optional(),
    command: names.describe("Words after `pcs`; empty where no pcs command helps"),
    commands: z
      .array(names)
      .optional()
      .describe("The commands of `fix` as lists of words, where `command` cannot hold them"),
    fix: z.string().describe("A line for the shell; empty where no command helps"),
    lastResort: z
      .string()
      .optional()
      .describe("A line for the shell that can lose data. `next` says what it costs"),
  })
  .meta({ id: "Finding" });
export type Finding = z.infer<typeof Finding>;

export const Downtime = z.object({
  service: z.string(),
  fromMs: Moment,
  toMs: Moment.nullable(),
  before: z.string(),
  after: z.string().nullable(),
  neverRan: z
    .boolean()
    .optional()
    .describe("True if the service never ran; `before` is then the node where it failed to start"),
  deletedMs: Moment.optional().describe("When it was deleted, if it has not run since"),
  endUnseen: z
    .boolean()
    .optional()
    .describe(
      "True if it came back while this node was out; `toMs` is then when the node last knew it to be down",
    ),
  startUnseen: z
    .boolean()
    .optional()
    .describe("True if it began with a power cut that cannot be dated; `fromMs` is then the boot"),
  mayRun: z
    .boolean()
    .optional()
    .describe("True if the service's stop failed, so that it may still be running"),
});

const Absence = Downtime.extend({ times: z.number().describe("How often it went down") });

export const ServicesDown = z
  .array(Absence)
  .optional()
  .describe(
    "The outages by service, with the lengths of `muster availability`, which are the same on every node",
  );

const Incident = z.object({
  atMs: Moment,
  cause: z.string().describe("The first fault"),
  events: names.describe("Further faults and fencings, in order"),
  absences: z.array(Absence).describe("By resource or group, as this node's events date them"),
  services: ServicesDown,
  remedy: names,
  messages: z.object({ cause: Coded, events: z.array(Coded), remedy: z.array(Coded) }).optional(),
});

const Grade = z.enum(["ok", "warning", "critical"]);

const Answer = z.enum([...Grade.options, "unknown"]);

const Assessment = z.object({
  overall: Answer.describe("The verdict, as in the exit code of `muster status`"),
  services: Answer.describe("Do the services run?"),
  redundancy: Answer.describe("Would they survive the next failure?"),
  visibility: Answer.describe("Would a fault be noticed and reported?"),
});
export type Assessment = z.infer<typeof Assessment>;

export const Overview = z
  .object({
    name: z.string(),
    seenFrom: z.string().describe("The node that answers"),
    engine: z
      .enum(["running", "stopped", "silent", "hidden"])
      .describe(
        "silent: pacemakerd or corosync does not answer; hidden: the ACLs hide the state from the caller",
      ),
    cibVersion: z.string(),
    dc: z.string().nullable(),
    quorate: z.boolean(),
    maintenance: z.boolean(),
    stopAll: z.boolean().optional().describe("The property stop-all-resources"),
    rolling: z
      .object({ node: z.string(), stopped: z.boolean(), reason: z.string() })
      .optional()
      .describe("A run of `muster rolling` that has not ended, and the node whose turn it is"),
    job: z
      .object({ kind: z.string(), user: z.string(), node: z.string() })
      .optional()
      .describe("Any other command of muster that holds the lock for planned work"),
    unsaved: z.string().optional().describe("Why the node that answers cannot save its CIB"),
    unsavedElsewhere: z
      .array(z.object({ node: z.string(), reason: z.string() }))
      .optional()
      .describe("The same for the other nodes"),
    undelivered: z
      .array(z.object({ recipient: z.string(), reason: z.string() }))
      .optional()
      .describe("The recipients that the built-in alert cannot reach, by their ids"),
    machine: z
      .object({
        isBlank: z.boolean().optional().describe("It has no corosync.conf"),
        lastError: z.string().optional().describe("Of the daemon that has failed"),
        lacks: names.optional().describe("Its addresses in corosync.conf, if it has none of them"),
        has: names.optional().describe("Those that it has instead"),
      })
      .optional()
      .describe("What the machine that answers shows of why it is not in the cluster"),
    withheld: z
      .array(z.object({ id: z.string(), resource: z.string(), node: z.string() }))
      .optional()
      .describe("The constraints with which `muster node lost` keeps copies from being promoted"),
    discarded: z
      .array(z.object({ node: z.string(), checkpoint: z.string(), edits: z.string() }))
      .optional()
      .describe("The nodes whose own changes of the configuration were discarded when they joined"),
    readOnly: z.boolean().optional().describe("The ACLs let the caller change nothing"),
    health: Grade.describe("The verdict from the cluster's present state alone"),
    verdict: Grade.describe(
      "The verdict from all findings, including those of `muster check`; `warning` if it is unknown",
    ),
    assessment: Assessment,
    findings: z
      .array(Finding)
      .describe("The findings, the most severe first, without the acknowledged ones"),
    acknowledged: names.optional().describe("Ids and kinds of findings that are accepted"),
    acknowledgedFor: z
      .record(z.string(), names)
      .optional()
      .describe("By id: the causes, nodes and resources to which an acknowledgement is limited"),
    nodes: z.array(NodeState),
    services: z.array(ServiceState),
    resources: z.array(ResourceState),
    invalid: names.describe("Resources that are ignored, because their configuration is invalid"),
    moved: names.describe("Resources that still have the constraint of a move or ban"),
    failures: z.array(Operation),
    fencing: Fencing,
    ring: z.union([Ring, z.null()]),
    recent: z
      .array(Incident)
      .optional()
      .describe("The last 24 hours, newest first; absent if the caller may not read the logs"),
    recentLacks: names
      .optional()
      .describe(
        "The nodes that have not answered in time, so that `recent` may lack what they saw",
      ),
    days: z
      .record(
        z.string(),
        z.object({
          available: z.number().nullable(),
          recordedMs: z.number(),
          downMs: z.number(),
          states: z.string(),
        }),
      )
      .optional()
      .describe(
        "Only in the stream of events: each service's last 30 days, as far as this node knows. `states` has a letter for each day, oldest first: s serving, p planned outage, f fault, u unknown, - no record",
      ),
  })
  .meta({ id: "Cluster" });
export type Overview = z.infer<typeof Overview>;

/** An overview before it is judged. */
export type Facts = Omit<Overview, "health" | "verdict" | "assessment" | "findings">;
