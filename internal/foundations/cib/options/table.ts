import { type KnownOption, type OptionType, OptionTypes, positive } from "./types.ts";

export interface ClusterOption extends KnownOption, OptionType<unknown> {
  /** Its name since Pacemaker 3.0.2. If both are set, this one is used. */
  newName?: string;
  /** A spelling that still counts when the name is absent. */
  oldName?: string;
  /** A wrong value is no error of the configuration. */
  unchecked?: boolean;
  /** Why setting it changes nothing. */
  noEffect?: string;
  /** Pacemaker lacks it, so the lists that imitate Pacemaker's leave it out. */
  own?: boolean;
}

const { yes, no, text, integer, score, percentage, duration, timeout, select } = OptionTypes;

const BUG = "You should not need to change this; if you do, please report it as a bug.";
const HEALTH = 'Used when node-health-strategy is "progressive" or "custom".';

const fenceAction = select("reboot", "off");

/** Every cluster option, in the order in which the tools list them. */
export const CLUSTER_OPTIONS = [
  {
    name: "dc-version",
    ...text,
    type: "version",
    generated: true,
    short: "Version that the designated controller runs",
    long: "Includes an identifier of the build.",
  },
  {
    name: "cluster-infrastructure",
    ...text,
    generated: true,
    short: "The messaging layer of the cluster",
    long: "For information.",
  },
  {
    name: "cluster-name",
    ...text,
    short: "Name of the cluster",
    long: "Free to choose; rules can test it as #cluster-name, and agents may use it.",
  },
  {
    name: "dc-deadtime",
    ...duration("20s"),
    short: "How long a starting node waits to hear from others",
    long: "Depends on how fast the network and the machines are.",
  },
  {
    name: "cluster-recheck-interval",
    ...duration("15min"),
    short: "How often the scheduler runs when nothing happens",
    long: "Rules with dates are evaluated then at the latest. 0 switches this off.",
  },
  {
    name: "fence-reaction",
    newName: "fencing-reaction",
    ...select("stop", "panic"),
    unchecked: true,
    short: "What a node does when it learns that it was fenced itself",
    long: '"stop" stops the cluster there, "panic" reboots the machine at once.',
  },
  {
    name: "election-timeout",
    noEffect: "all nodes compute the same DC without an election",
    ...duration("2min"),
    advanced: true,
    short: `Time after which an undecided election has failed. ${BUG}`,
  },
  {
    name: "shutdown-escalation",
    ...duration("20min"),
    advanced: true,
    short: `How long a node's shutdown may take before pacemakerd exits without waiting for its resources. ${BUG}`,
  },
  {
    name: "join-integration-timeout",
    ...duration("3min"),
    advanced: true,
    short: `Time for nodes to answer an offer to join. ${BUG}`,
  },
  {
    name: "join-finalization-timeout",
    noEffect: "nodes join in one step, which join-integration-timeout limits",
    ...duration("30min"),
    advanced: true,
    short: `Time for joining nodes to finish. ${BUG}`,
  },
  {
    name: "transition-delay",
    ...duration("0s"),
    advanced: true,
    short: "Wait before recovery; slows down every recovery",
    long: "Lets further events arrive first, such as changes of a ping attribute.",
  },
  {
    name: "no-quorum-policy",
    oldName: "no_quorum_policy",
    ...select("stop", "freeze", "ignore", "demote", "fence", "suicide"),
    short: "What to do without quorum",
  },
  {
    name: "shutdown-lock",
    ...no,
    short:
      "When a node is shut down cleanly, keep its resources stopped instead of moving them to other nodes",
    long: "They stay stopped until the node is back, or until shutdown-lock-limit has passed.",
  },
  {
    name: "shutdown-lock-limit",
    ...duration("0"),
    short: "Longest time that resources are kept for a node that was shut down",
    long: "Counted from the start of the shutdown; 0 means without limit.",
  },
  { name: "enable-acl", ...no, short: "Use access control lists for the configuration" },
  {
    name: "symmetric-cluster",
    oldName: "symmetric_cluster",
    ...yes,
    short: "Resources may run on every node by default",
  },
  {
    name: "maintenance-mode",
    ...no,
    short: "Leave all resources alone: no start, stop or monitor",
  },
  {
    name: "start-failure-is-fatal",
    ...yes,
    short: "A failed start keeps the resource away from that node",
    long: "If false, the failure counts towards migration-threshold like any other.",
  },
  {
    name: "enable-startup-probes",
    ...yes,
    short: "Probe for running resources when a node joins",
  },
  {
    name: "stonith-enabled",
    newName: "fencing-enabled",
    oldName: "stonith_enabled",
    ...yes,
    advanced: true,
    short: "Nodes may be fenced in recovery",
    long: "If false, lost nodes are assumed to run nothing; data can be lost if they still do.",
  },
  {
    name: "stateless",
    ...no,
    own: true,
    short: "The cluster runs nothing that has data",
    long:
      "It has an effect only while stonith-enabled is false, or with watchdog-lease. Without fencing, if a service runs twice after a " +
      "split, the copy that has served the clients goes on, and only the other one is stopped. Pacemaker lacks this option.",
  },
  {
    name: "stonith-action",
    newName: "fencing-action",
    oldName: "stonith_action",
    ...fenceAction,
    read: (word: string) => fenceAction.read(word.replace(/^poweroff$/i, "off")),
    short: "What to do to a node to fence it",
  },
  {
    name: "stonith-timeout",
    newName: "fencing-timeout",
    ...duration("60s"),
    short: "Time for an on, off or reboot of a fence device, by default",
  },
  {
    name: "have-watchdog",
    ...no,
    generated: true,
    short: "Whether a watchdog guards the nodes",
    long: "The cluster sets this according to whether SBD is in use. A value that you set is ignored.",
  },
  {
    name: "stonith-watchdog-timeout",
    newName: "fencing-watchdog-timeout",
    ...timeout("0"),
    unchecked: true,
    short: "Time after which a lost node's watchdog has surely fenced it",
    long:
      "0 turns watchdog fencing off; a negative value means twice SBD_WATCHDOG_TIMEOUT. It must be " +
      "longer than SBD_WATCHDOG_TIMEOUT on every node.",
  },
  {
    name: "watchdog-lease",
    ...no,
    own: true,
    short: "Let a node that has stopped its services outlive the loss of quorum",
    long:
      "For fencing by watchdog alone. The wait for a watchdog that was proven is then derived from its " +
      "measured time, and stonith-watchdog-timeout applies to the others. Pacemaker lacks this option.",
  },
  {
    name: "independent-recovery",
    ...no,
    own: true,
    short: "Recover a service without waiting for the slow operations of unrelated ones",
    long:
      "Resources that a group, a clone or a constraint ties together still wait for each other. " +
      "Pacemaker lacks this option.",
  },
  {
    name: "stonith-max-attempts",
    newName: "fencing-max-attempts",
    ...positive(score("10")),
    short: "How many times fencing a node may fail before the cluster stops retrying immediately",
  },
  { name: "concurrent-fencing", ...yes, deprecated: true, short: "Fence several nodes at a time" },
  {
    name: "startup-fencing",
    ...yes,
    advanced: true,
    short: "Fence nodes that were never seen since the start",
    long: "If false, such nodes may run resources unnoticed, and data can be lost.",
  },
  {
    name: "priority-fencing-delay",
    ...duration("0"),
    short: "Delay before fencing the nodes whose resources have the highest priority",
    long:
      "Lets the more important side win in a split without majority. Should be twice the longest " +
      "pcmk_delay_base or pcmk_delay_max, which are added to it.",
  },
  {
    name: "node-pending-timeout",
    ...duration("0"),
    short: "How long a corosync member may take to start pacemakerd and join",
    long: "A node that takes longer is fenced; 0 waits without limit.",
  },
  {
    name: "cluster-delay",
    oldName: "transition_idle_timeout",
    ...duration("60s"),
    short: "Longest time for messages between nodes",
    long: "Added to an action's own timeout before the action counts as lost.",
  },
  {
    name: "load-threshold",
    ...percentage("80%"),
    short: "Load that the cluster may put on nodes",
    long: "Recovery slows down as a node's load comes near it.",
  },
  {
    name: "node-action-limit",
    ...integer("0"),
    short: "Actions at a time on one node (0: twice its cores)",
  },
  {
    name: "batch-limit",
    ...integer("0"),
    short: "Actions at a time on all nodes together",
    long: "0 limits them only while a node's load is high.",
  },
  {
    name: "migration-limit",
    ...integer("-1"),
    short: "Live migrations at a time on one node (-1: no limit)",
  },
  {
    name: "cluster-ipc-limit",
    noEffect: "Pacemaker's daemons are one process in muster",
    ...positive(integer("500")),
    type: "nonnegative_integer",
    short: "How many messages may be queued for a daemon before that daemon is disconnected",
    long: "Resources times nodes is a good value for a large cluster.",
  },
  { name: "stop-all-resources", ...no, short: "Stop everything" },
  {
    name: "stop-orphan-resources",
    newName: "stop-removed-resources",
    oldName: "stop_orphan_resources",
    ...yes,
    short: "Stop resources that are no longer configured",
  },
  {
    name: "stop-orphan-actions",
    newName: "cancel-removed-actions",
    oldName: "stop_orphan_actions",
    ...yes,
    short: "Cancel recurring operations that are no longer configured",
  },
  {
    name: "pe-error-series-max",
    ...integer("-1"),
    short: "Scheduler inputs with errors to keep",
    long: "0 keeps none, -1 all.",
  },
  {
    name: "pe-warn-series-max",
    noEffect: "inputs with warnings are kept with the others, under pe-input-series-max",
    ...integer("5000"),
    short: "Scheduler inputs with warnings to keep",
    long: "0 keeps none, -1 all.",
  },
  {
    name: "pe-input-series-max",
    ...integer("4000"),
    short: "Other scheduler inputs to keep",
    long: "0 keeps none, -1 all.",
  },
  {
    name: "node-health-strategy",
    ...select("none", "migrate-on-red", "only-green", "progressive", "custom"),
    short: "What node health attributes mean",
    long: "Attributes whose names begin with #health- hold red, yellow, green or a score.",
  },
  {
    name: "node-health-base",
    ...score("0"),
    short: "Base health score of each node",
    long: 'Used when node-health-strategy is "progressive".',
  },
  {
    name: "node-health-green",
    ...score("0"),
    short: 'Score that "green" stands for',
    long: HEALTH,
  },
  {
    name: "node-health-yellow",
    ...score("0"),
    short: 'Score that "yellow" stands for',
    long: HEALTH,
  },
  {
    name: "node-health-red",
    ...score("-INFINITY"),
    short: 'Score that "red" stands for',
    long: HEALTH,
  },
  {
    name: "placement-strategy",
    ...select("default", "utilization", "minimal", "balanced"),
    short: "How resources are spread over the nodes",
  },
] as const satisfies readonly ClusterOption[];

/** The options that Pacemaker 3.0.2 renamed, once more under their new names. */
export const RENAMED_OPTIONS: readonly ClusterOption[] = CLUSTER_OPTIONS.flatMap(
  (option: ClusterOption) => {
    if (option.newName === undefined) return [];
    const long = `Another name for ${option.name}. If both are set, this one is used.`;
    return { ...option, name: option.newName, long, advanced: true };
  },
);

export const OWN_OPTION_NAMES: readonly string[] = CLUSTER_OPTIONS.flatMap(
  (option: ClusterOption) => (option.own ? option.name : []),
);

/** Valid, but left out of the lists that imitate those of Pacemaker 3.0.0. */
export const UNLISTED_OPTIONS: readonly ClusterOption[] = [
  ...RENAMED_OPTIONS,
  ...CLUSTER_OPTIONS.filter((option: ClusterOption) => option.own),
];
