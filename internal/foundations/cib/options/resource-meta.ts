import { type KnownOption, OptionTypes } from "./types.ts";

const { yes, no, score, duration } = OptionTypes;

export const PRIMITIVE_META: readonly KnownOption[] = [
  {
    name: "priority",
    ...score("0"),
    short: "Priority of the resource when not all resources can run",
    long: "Where not all can run, those of lower priority are stopped.",
  },
  {
    name: "critical",
    ...yes,
    short:
      "Default for the option 'influence' of this resource's colocations: if true, its failures can move the resources that it is colocated with",
    long: "Also applies to the implicit colocations between the members of a group.",
  },
  {
    name: "target-role",
    type: "select",
    default: "Started",
    values: ["Stopped", "Started", "Unpromoted", "Promoted"],
    short: "State to keep the resource in",
    long: '"Unpromoted" lets it run without being promoted; "Promoted" is the same as "Started".',
  },
  {
    name: "is-managed",
    ...yes,
    short: "The cluster may start and stop the resource",
    long: "Recurring monitors run either way. The maintenance setting overrides this one.",
  },
  {
    name: "maintenance",
    ...no,
    short: "Leave the resource alone",
    long: "The cluster does not start or stop it, and pauses its monitors except those for the role Stopped.",
  },
  {
    name: "resource-stickiness",
    type: "score",
    short: "How much a running resource prefers to stay",
    long: "1 for clone instances and 0 for everything else unless it is set.",
  },
  {
    name: "requires",
    type: "select",
    values: ["nothing", "quorum", "fencing", "unfencing"],
    short: "Conditions for starting the resource",
    long:
      "nothing: no condition. quorum: only with quorum. fencing: also only after lost nodes are fenced. unfencing: also only on an unfenced node. By default, fence devices " +
      "require quorum, and other resources unfencing or fencing if the cluster uses that.",
  },
  {
    name: "migration-threshold",
    ...score("INFINITY"),
    short: "Failures after which a node may no longer run the resource",
    long: "0 switches this off. A failed start counts at once if start-failure-is-fatal is true.",
  },
  {
    name: "failure-timeout",
    ...duration("0"),
    short: "Time after which a failure expires",
    long: "With 0, failures never expire.",
  },
  {
    name: "multiple-active",
    type: "select",
    default: "stop_start",
    values: ["block", "stop_only", "stop_start", "stop_unexpected"],
    short: "What to do when the resource runs in more places than it should",
    long:
      "block leaves it alone; stop_only stops it everywhere; stop_start then starts it on one " +
      "node; stop_unexpected stops it only where it should not run.",
  },
  {
    name: "allow-migrate",
    type: "boolean",
    short: "Move by live migration",
    long: "True for ocf:pacemaker:remote, else false, unless it is set.",
  },
  {
    name: "allow-unhealthy-nodes",
    ...no,
    short: "May run on a node whose health would forbid it",
  },
  {
    name: "container-attribute-target",
    type: "string",
    short: "Which node's attributes a resource in a container uses",
    long: '"host" means those of the machine the container runs on.',
  },
  {
    name: "remote-node",
    type: "string",
    short: "Name of the guest node that the resource is",
    long: "Must differ from the id of every resource and node.",
  },
  {
    name: "remote-addr",
    type: "string",
    short: "Address of the guest node",
    long: "The value of remote-node unless it is set.",
  },
  {
    name: "remote-port",
    type: "port",
    default: "3121",
    short: "Port of the guest node",
    long: "Where its Pacemaker Remote daemon listens.",
  },
  {
    name: "remote-connect-timeout",
    type: "timeout",
    default: "60s",
    short: "Time to connect to the guest node",
  },
  {
    name: "remote-allow-migrate",
    ...yes,
    short:
      "Whether the connection to the guest node may move to another cluster node without being restarted",
  },
];
