import { BOOTSTRAP_SET, usualNvpairs } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";

/** `test`: a file below test/, without `.test.ts`, in which some decision depends on the correction. */
type Row = readonly [muster: string, pacemaker: string, test: string];

/**
 * Every way in which muster's scheduler decides differently from Pacemaker's. Code asks for one by its name:
 * `ws.corrects.bundleTickets`. The manual names only those that an administrator is likely to notice.
 */
export const CORRECTIONS = {
  // Resources that may still be running or promoted
  doubts: [
    "What ran on a node when its history was erased, or was migrating to it, counts as running there until a probe, a stop or a fencing shows otherwise. So does anything on a remote node or guest that has not been connected since the cluster started. Starts and promotions elsewhere wait for that proof. This includes the probe of a connection or guest's VM that is unmanaged or due to stop, and of a replica's container in a guest.",
    "It takes a resource without history for stopped. After a refresh it can start a second copy, or stop a guest's VM under its services.",
    "simulator/tests/remote/forgotten",
  ],
  strayCopies: [
    "When a node notices a second copy that somebody else has started, only that copy is stopped, unless `multiple-active` is set to another value than `stop_unexpected`.",
    "It notices the copy only at a refresh or with a monitor for the stopped role, and then restarts the first copy too.",
    "simulator/tests/operations/stray-copies",
  ],
  servingCopyGoesOn: [
    "With the property `stateless`, a service that runs twice after a split goes on where it has served the clients, and only the other copy is stopped.",
    "It ignores the property, stops both copies, and starts one again.",
    "simulator/tests/membership/stateless",
  ],
  avoidedNodes: [
    "With `health-check`, `follow-check`, `follow-network` or `move-after-failures`, a resource leaves a bad node only if every service still has a node afterwards.",
    "It ignores these meta attributes.",
    "simulator/tests/operations/health",
  ],
  barredNodeYields: [
    "In a pair, the graph names a node on which none of the running services is allowed, or that could not take over a promoted role. That node lets its peer win a split.",
    "Such a node can win the split, and the services then run nowhere.",
    "simulator/tests/qdevice/pair",
  ],
  promotionDoubts: [
    "An instance that may be promoted, and that the cluster cannot demote or stop, counts against `promoted-max`, also after a cleanup. Examples are a blocked stop after a failed demotion, a stop that maintenance or a blocked group member prevents, an instance beyond `clone-max`, and a group with an unmanaged promoted member.",
    "It promotes another instance beside it.",
    "simulator/tests/roles/blocked-promoted",
  ],
  promoteAfterProbes: [
    "A promotion waits for the probes of its clone, or of its bundle's containers. While a node is pending and no promoted instance is known, none is promoted.",
    "After a cleanup or a restart on a node in maintenance or standby, it can promote a second instance.",
    "unit/engine/scheduler/promote-after-probes",
  ],
  droppedReplicas: [
    "Lowering `replicas` makes no orphans of the services in the replicas that stay. A promotion waits for the stops of the dropped replicas. One that may be promoted and is not stopped, as in maintenance, counts against `promoted-max`.",
    "It may restart all replicas, or have two promoted.",
    "simulator/tests/bundle/fewer-replicas",
  ],
  operationsUnderWay: [
    "A stop, demotion or promotion that a former DC asked for is repeated, and what needs the resource waits for it. An instance counts as promoted until its demotion has ended.",
    "It goes by the result before. It can promote a second instance, or start a dependent resource that then fails and stays down until a cleanup.",
    "simulator/tests/operations/still-stopping",
  ],
  probeBeforeLeaving: [
    "A node shuts down, and a remote node's connection stops, only after the probes on that node.",
    "The node can leave with a running service that nobody knows of.",
    "unit/engine/scheduler/probe-before-leaving",
  ],
  probeBeforeFencing: [
    "A guest does not count as fenced before the probes of its VM have ended. A remote node is not fenced before the probes of its connection.",
    "It takes a VM or connection whose history was erased for stopped.",
    "simulator/tests/remote/unseen-services",
  ],
  unseenRemoteNames: [
    "Rules know the `#uname` and `#id` of a remote node or guest that has not been connected since the cluster started.",
    "A rule that keeps probes away from all other nodes also matches this one, so a service that still runs there starts a second time.",
    "simulator/tests/remote/unseen-remote",
  ],
  probeMachinesFirst: [
    "Only probes run while the VM or container of a connected guest has no history.",
    "It takes the guest for down, stops dependent services and tells other replicas of a demotion.",
    "simulator/tests/guest/reprobed",
  ],
  probeBeforeGuestMoves: [
    "A guest is probed before it migrates live, and before its connection stops. If its VM stops too, it is probed only for what ran there before a refresh.",
    "After a refresh it can start elsewhere what runs on in the guest.",
    "simulator/tests/guest/probes",
  ],
  historyOfUnmanagedRemote: [
    "Without fencing, services on a remote node or guest that is unmanaged, blocked or in maintenance still count as running while it is not connected.",
    "It takes the node for empty, and starts its services a second time.",
    "simulator/tests/remote/unseen-services",
  ],
  // Roles
  promoteAfterRestart: [
    "A promoted instance that an order or its container restarts is promoted again at once. What is ordered after its promotion stops first.",
    "It demotes the instance under those services, and the next monitor fails.",
    "simulator/tests/roles/restart-by-order",
  ],
  reloadKeepsRole: [
    "The reload of a promoted instance is recorded as a promotion, and a promotion waits for a reload.",
    "It records a start. Once the monitor is cancelled, as in maintenance, a second instance can be promoted.",
    "simulator/tests/roles/promoted-role",
  ],
  monitorAfterPromotion: [
    "An instance that is promoted again in place gets its monitor back at once.",
    "The instance has no monitor until the next decision.",
    "simulator/tests/fencing/under-way-after-split",
  ],
  cancelBeforeDemotion: [
    "A promoted instance is demoted even if it or its remote node's connection has no node left.",
    "It blocks the cancellation of the monitor, which the demotion waits for.",
    "simulator/tests/remote/inquorate",
  ],
  orderAlreadyMet: [
    "A stop or demotion that a one-way order puts after another resource's stop or demotion goes ahead if that resource is already stopped or demoted.",
    "With a clone as the first resource, it blocks the stop in every plan after the demotion. The node then never finishes its shutdown.",
    "unit/engine/scheduler/order-already-met",
  ],
  // Failures
  failureExpiry: [
    "A failed start, promotion, demotion or migration does not expire before its recovery, nor does an operation that is under way. A monitor or stop whose failure expired before anything was done about it is repeated. A failure without a fail count is dated by its operation's end.",
    "It can forget the failure, and leave the service down or run it twice.",
    "simulator/tests/operations/expired-unrecovered",
  ],
  recoveredFailure: [
    "A failure from which an instance has recovered causes no restart at its next demotion.",
    "It takes the demotion for the first step of a recovery, and stops and starts the instance.",
    "simulator/tests/roles/recovered-then-demoted",
  ],
  failureInSameSecond: [
    "If a monitor succeeds and fails within one second, the failure counts.",
    "It can take the success for the later result, and never recover the service.",
    "unit/engine/scheduler/same-second",
  ],
  failureInMaintenance: [
    "A failed service on a node in maintenance delays no other instance, and does not get that node fenced when it stops.",
    "Its plan waits for a start that it never makes.",
    "simulator/tests/roles/blocked-promoted",
  ],
  pendingMonitors: [
    "A monitor that has not given its first result counts as the newest entry of the history, and its parameters are not compared.",
    "The entry can upset the order of the others, and clear the fail count.",
    "simulator/tests/remote/unbegun-monitors",
  ],
  recordedOnFail: [
    "The `on-fail` of a stop still applies after its resource is deleted.",
    "It fences a node for a blocked service that is deleted.",
    "simulator/tests/operations/deleted",
  ],
  unstartableAgent: [
    "A resource whose agent cannot be executed, as with a parameter too long for its environment, is blocked.",
    "It fences the node for the failed stop, which repairs nothing.",
    "unit/engine/scheduler/unstartable",
  ],
  refusedStopBlocks: [
    "A deleted service on a remote node is blocked if its agent refuses a stop that lacked its parameters.",
    "It fences the healthy node.",
    "simulator/tests/remote/deleted",
  ],
  // Fencing
  remoteFencingNeedsQuorum: [
    "A partition without quorum asks for no fencing of a remote node, unless `no-quorum-policy` is `ignore`. A fencing that it had asked for may go on.",
    "It fences the node, on which the side with quorum may be running services.",
    "simulator/tests/remote/split",
  ],
  membersFencedFirst: [
    "A connection moves away from a cluster node that is to be fenced only after that fencing. Without a majority, lost cluster nodes are fenced before remote nodes.",
    "It takes the connections at once. Their former connection host reports them as lost, and can get healthy remote nodes fenced.",
    "simulator/tests/remote/even-split",
  ],
  fenceRemoteOnce: [
    "A remote node that was fenced or has left in order is not fenced because its connection cannot start. Nor is one whose daemon was stopped in maintenance.",
    "It fences the node during its reboot or upgrade.",
    "simulator/tests/remote/maintenance",
  ],
  idleStartupFencing: [
    "A cluster that starts with all cluster nodes in standby or maintenance fences no remote node, since nothing can start.",
    "It fences all remote nodes.",
    "simulator/tests/remote/unseen",
  ],
  guestFencingSparesOthers: [
    "A remote node's connection, and what it is ordered after, do not wait for the fencing of a guest or replica. What cannot run in a guest does not stop because that guest cannot be fenced.",
    "With a container on the remote node, each waits for the other. A blocked guest stops all fence devices and connections.",
    "simulator/tests/guest/blocked-guest",
  ],
  unreachableWithoutQuorum: [
    "Without quorum, nothing is planned on a remote node that can be neither fenced nor connected.",
    "It plans work there, and cluster nodes that wait for that work do not stop their own services.",
    "simulator/tests/remote/inquorate",
  ],
  fencingNotes: [
    "A fencing action in the graph tells its reason, and whether `priority-fencing-delay` decides the split.",
    "Its graph tells neither.",
    "simulator/tests/fencing/even-split",
  ],
  // Live migration
  finishMigration: [
    "A live migration that has begun is finished if the resource may run on its target. If it belongs elsewhere by then, it migrates again.",
    "It restarts the resource, for instance when `pcs resource clear` comes too early.",
    "simulator/tests/operations/half-migrated",
  ],
  abandonedMigration: [
    "If a migration is given up half-way, the resource stops on the target before it stops on the source.",
    "A transition that ends between the two stops can leave it running on the target, unknown.",
    "simulator/tests/operations/former-homes",
  ],
  unfitMigrationTarget: [
    'If `migrate_from` answers "not installed", the resource is blocked until a cleanup, because that node\'s agent cannot be trusted to stop it.',
    "It believes the stop there, and can start a second copy.",
    "simulator/tests/operations/failed-migration",
  ],
  commandedMigration: [
    "If `migrate_to` fails during `muster move` or `muster standby`, the resource is left running until the command has probed both nodes.",
    "It stops the resource on both nodes, and starts it again.",
    "simulator/tests/operations/failed-migration",
  ],
  migrationAge: [
    "What was done after a failed migration counts as newer if the same DC asked for it later.",
    "It compares two nodes' clocks in whole seconds, and may restart the recovered resource again.",
    "simulator/tests/operations/half-migrated",
  ],
  migrationTargetLeft: [
    "A cluster node that was stopped in maintenance half-way through a migration to it is fenced when maintenance ends, unless it is back.",
    "It starts the virtual machine a second time.",
    "simulator/tests/operations/migration-target-left",
  ],
  migrationToRemote: [
    "A failed or unfinished migration counts on a remote target as it does on a cluster node.",
    "It overlooks a service that has arrived there, and can start it a second time.",
    "simulator/tests/remote/midway",
  ],
  migrateFromLeavingRemote: [
    "A resource migrates live from a remote node that is being shut down or disabled.",
    "It restarts the resource, and its transition ends before the node is released.",
    "simulator/tests/remote/migration",
  ],
  moveOnlyToConnectedNode: [
    "Nothing migrates to a remote node or guest before that is connected. A running resource, a group and the promoted role stay where they are meanwhile, if they may.",
    "It sends a virtual machine there at once, which may then run twice. It stops or demotes dependent services at each attempt to connect.",
    "simulator/tests/remote/absent-promoted",
  ],
  migrationBecomesMove: [
    "A resource moves without migration if the connection to its source or target has to restart meanwhile.",
    "It may run `migrate_from` without `migrate_to`, or wait for ever.",
    "simulator/tests/remote/migration",
  ],
  migrateAfterGuestRestart: [
    "A service migrates into a guest only after that guest's VM, if it moves without `allow-migrate`, runs on its new host.",
    "It powers the guest off with the service in it.",
    "simulator/tests/remote/circles",
  ],
  optionalOrderBeforeMigration: [
    "A migration does not wait for an optional order whose first resource cannot start.",
    "It waits for a start that is not in the graph.",
    "simulator/tests/remote/migration",
  ],
  guestConnectionMigrates: [
    "A guest's connection migrates with its VM: `remote-allow-migrate` defaults to the VM's `allow-migrate`. The stop on the source leaves the connection alone.",
    "It restarts the connection, and any new decision during the migration restarts the guest.",
    "simulator/tests/remote/circles",
  ],
  // Remote nodes and guests
  absentRemoteNodes: [
    "A remote node that is known to be down stays offline while its connection is tried.",
    "It plans with the node at each attempt, which stops, demotes and delays services on healthy nodes.",
    "simulator/tests/remote/tries",
  ],
  connectionHandover: [
    "A remote node's connection whose migration lost its source or target is made anew. So is one whose target cannot reach the node, unless it has a `reconnect_interval`.",
    "It counts the connection as failed, and fences a healthy remote node.",
    "simulator/tests/remote/handover",
  ],
  connectionOnFail: [
    "`on-fail=ignore` does not cover the start or migration of a connection, nor `crm_resource --fail` on it. Nor does `on-fail=fence` or `standby` from the operation defaults, which apply to its monitor only.",
    "The node counts as online while no action reaches it, or each cluster node is fenced or emptied in turn.",
    "simulator/tests/remote/reconnect",
  ],
  reconnectRecheck: [
    "A connection is tried when its `reconnect_interval` ends, also after the cluster node that counted the failure has stopped.",
    "It waits for the next `cluster-recheck-interval`.",
    "simulator/tests/remote/reconnect",
  ],
  reconnectBeforeStop: [
    "Without fencing, a failed connection is made anew before anything is stopped on its remote node.",
    "The stop fails, and blocks the service.",
    "simulator/tests/remote/unreachable",
  ],
  probeBeforeConnectionMoves: [
    "A remote node or guest is probed before its working connection moves or restarts.",
    "The probe, the stops and the connection can wait for each other for ever.",
    "simulator/tests/remote/circles",
  ],
  noProbeInRestartingGuest: [
    "A guest that is restarted because its connection failed is not probed first. Starts elsewhere wait for the stop of its VM.",
    "They wait for its next connection, which may never come.",
    "simulator/tests/remote/interrupted",
  ],
  failedUnmanagedConnection: [
    "Nothing waits for a fenced node whose failed connection is unmanaged.",
    "It plans probes there, and starts elsewhere wait for them.",
    "simulator/tests/remote/unseen-services",
  ],
  unmanagedGuestMachine: [
    "A guest whose VM is blocked or unmanaged delays only its own services. A start of its connection that fails meanwhile counts as one failure.",
    "It plans stops in the guest that delay all else, and the failed start bans the VM from its host.",
    "simulator/tests/guest/reboot",
  ],
  unmanagedConnectionHost: [
    "The VM of a guest whose connection is unmanaged still runs only on cluster nodes.",
    "It may start the VM on a remote node, or in its own guest.",
    "simulator/tests/guest/reboot",
  ],
  guestStandby: [
    "A guest's standby and maintenance also apply to a service that may run nowhere else. So do a replica's maintenance and `on-fail=standby`.",
    "It starts the service there, or restarts it with each decision.",
    "simulator/tests/guest/pinned",
  ],
  guestPrerequisites: [
    "A service that a guest's VM is ordered after is neither placed nor probed in that guest.",
    "A failed probe there brings the cluster to a standstill.",
    "simulator/tests/guest/turns",
  ],
  removedGuests: [
    "A guest or remote node that has left the configuration is probed only for what ran there. It is not fenced if it was down.",
    "It probes everything there, and can wait for a fencing that no device can do.",
    "simulator/tests/remote/removed-remote",
  ],
  reusedNodeName: [
    "The history of a deleted remote node does not affect a new node with the same name, in whatever case.",
    "It shuts the new node down.",
    "simulator/tests/remote/respelled",
  ],
  remoteShutdownLock: [
    "A shutdown lock that has ended is erased while its remote node is down. With `shutdown-lock`, a remote node whose connection host was added to the cluster after it leaves in order.",
    "The lock comes back into force with a higher limit. It fences that node.",
    "simulator/tests/remote/shutdown-lock",
  ],
  blockedConnectionStays: [
    "A connection neither restarts nor moves without migration while a service on its remote node is blocked.",
    "It stops the node's other services.",
    "simulator/tests/remote/blocked-under-connection",
  ],
  unstartableInstances: [
    "Nothing is restarted for an instance whose remote node or guest cannot start.",
    "It restarts the clones and bundles that follow that instance, with each decision.",
    "simulator/tests/remote/stranded",
  ],
  orderCycles: [
    "A cycle of orders through a remote node, a guest or an unfencing is broken if that lets everything run.",
    "It stands still, and recovers nothing in the cycle.",
    "simulator/tests/remote/circles",
  ],
  // Bundles
  bundleColocations: [
    "A bundle's colocations with clones and other bundles compare hosts, and respect roles and negative scores.",
    "It never promotes a bundle with a promoted clone, stops an interleaved one's service, and lets two that are kept apart share a host.",
    "unit/engine/scheduler/bundle-constraints",
  ],
  bundleOrders: [
    "An order delays a bundle's promotion, unless it uses `clone-min` or `require-all=false`. What follows a bundle with `notify=true` waits for it.",
    "It does neither.",
    "unit/engine/scheduler/bundle-constraints",
  ],
  bundleTickets: [
    "A bundle is promoted only with the ticket that its promoted role needs.",
    "It promotes the bundle without the ticket, so two sites can both do so.",
    "simulator/tests/bundle/tickets",
  ],
  bundleFailureBans: [
    "What a bundle is colocated with leaves a host where a container or its address cannot start. As with a clone, no other replica starts there until a cleanup.",
    "That resource stays, and the replica stays down.",
    "simulator/tests/bundle/neighbours",
  ],
  replicaOnRemoteHost: [
    "A replica on a remote node keeps running while that node's connection is made anew.",
    "It can take the replica for one without a container, and restart it.",
    "simulator/tests/remote/host-restart",
  ],
} as const satisfies Record<string, Row>;

export type Rules = "muster" | "pacemaker";
export type Corrects = Readonly<Record<keyof typeof CORRECTIONS, boolean>>;

function allSetTo(value: boolean): Corrects {
  return Object.fromEntries(Object.keys(CORRECTIONS).map((name) => [name, value])) as Corrects;
}

export const CORRECTS: Record<Rules, Corrects> = {
  muster: allSetTo(true),
  pacemaker: allSetTo(false),
};

/** The rules of the cluster that a CIB comes from. muster's DC signs the property `dc-version`. */
export function rulesOf(cib: Element): Rules {
  const config = cib.first("configuration")?.first("crm_config");
  const version =
    config && usualNvpairs(config, "cluster_property_set", BOOTSTRAP_SET).get("dc-version");
  return version?.endsWith("-muster") ? "muster" : "pacemaker";
}
