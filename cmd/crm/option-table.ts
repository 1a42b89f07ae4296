import { CLUSTER_OPTIONS, type KnownOption, OptionTypes } from "../../internal/cib/mod.ts";

export interface OptionList {
  /** Name of the list in XML. */
  id: string;
  title: string;
  about: string;
  options: readonly KnownOption[];
}

const { yes, no, integer, score, duration } = OptionTypes;

const PRIMITIVE: readonly KnownOption[] = [
  {
    name: "priority",
    ...score("0"),
    short: "Which resources give way first",
    long: "Where not all can run, those of lower priority are stopped.",
  },
  {
    name: "critical",
    ...yes,
    short: "Default of influence in colocations of this resource",
    long: "Also for the place of a resource in its group.",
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
    long: "Recurring monitors go on either way; maintenance stands above it.",
  },
  {
    name: "maintenance",
    ...no,
    short: "Leave the resource alone",
    long: "Neither starts, stops nor recurring monitors, but those of role Stopped.",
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
    short: "What must hold before the resource may start",
    long:
      "Nothing; quorum; quorum and lost nodes fenced; or that and an unfenced node. Fence devices " +
      "need quorum; other resources unfencing or fencing where that is in use.",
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
    short: "Time after which a failure is forgotten",
    long: "0 never forgets.",
  },
  {
    name: "multiple-active",
    type: "select",
    default: "stop_start",
    values: ["block", "stop_only", "stop_start", "stop_unexpected"],
    short: "What to do when the resource runs in more places than it should",
    long:
      "Leave it alone; stop it everywhere; stop it everywhere and start it once; or stop it only " +
      "where it should not be.",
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
    short: "Whose node attributes count in a container",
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
  { name: "remote-allow-migrate", ...yes, short: "The guest's connection may migrate with it" },
];

const FENCE_ACTIONS = ["reboot", "off", "on", "list", "monitor", "status"];

const FENCING: readonly KnownOption[] = [
  {
    name: "pcmk_host_argument",
    type: "string",
    advanced: true,
    short: "Parameter of the agent that names the node",
    long: 'Is "port" or "plug" where the agent has it; "none" passes no name.',
  },
  {
    name: "pcmk_host_map",
    type: "string",
    short: "What the device calls the nodes",
    long: 'Such as "node1:1;node2:2,3".',
  },
  {
    name: "pcmk_host_list",
    type: "string",
    short: "Nodes that the device can fence",
    long: 'Separated by commas. Needed, or pcmk_host_map, if pcmk_host_check is "static-list".',
  },
  {
    name: "pcmk_host_check",
    type: "select",
    values: ["dynamic-list", "static-list", "status", "none"],
    short: "How to know which nodes the device can fence",
    long: "Ask the device for a list, use pcmk_host_list, ask for the node's status, or take all.",
  },
  {
    name: "pcmk_delay_max",
    ...duration("0s"),
    short: "Longest random delay before fencing",
    long: "Together with pcmk_delay_base the delay stays below it.",
  },
  {
    name: "pcmk_delay_base",
    type: "string",
    default: "0s",
    short: "Fixed delay before fencing",
    long: 'For all nodes, or by node such as "node1:1s;node2:5": keeps two from fencing each other.',
  },
  {
    name: "pcmk_action_limit",
    ...integer("1"),
    short: "Actions at a time on the device",
    long: "-1 means no limit.",
  },
  ...FENCE_ACTIONS.flatMap((action): KnownOption[] => [
    {
      name: `pcmk_${action}_action`,
      type: "string",
      default: action,
      advanced: true,
      short: `Command to use instead of '${action}'`,
      long: "For devices that call it otherwise.",
    },
    {
      name: `pcmk_${action}_timeout`,
      type: "timeout",
      default: "60s",
      advanced: true,
      short: `Time for '${action}' instead of stonith-timeout`,
      long: "For devices that take much longer, or less long.",
    },
    {
      name: `pcmk_${action}_retries`,
      ...integer("2"),
      advanced: true,
      short: `Attempts at '${action}' within its time`,
      long: "For devices that refuse while they are busy.",
    },
  ]),
];

export const OPTION_LISTS: Record<string, OptionList> = {
  cluster: {
    id: "cluster-options",
    title: "Pacemaker cluster options",
    about: "Properties of the whole cluster, set in cluster_property_set within crm_config.",
    options: CLUSTER_OPTIONS,
  },
  primitive: {
    id: "primitive-meta",
    title: "Primitive meta-attributes",
    about: "Meta-attributes of primitive resources",
    options: PRIMITIVE,
  },
  fencing: {
    id: "fence-attributes",
    title: "Fencing resource common parameters",
    about: "Parameters that every fence device has, whatever its agent: the cluster reads them.",
    options: FENCING,
  },
};
