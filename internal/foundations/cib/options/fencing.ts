import { type KnownOption, OptionTypes } from "./types.ts";

const { integer, duration } = OptionTypes;

const FENCE_ACTIONS = ["reboot", "off", "on", "list", "monitor", "status"];

/** The parameters that every fence device has. */
export const FENCING_OPTIONS: readonly KnownOption[] = [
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
    short: "Maps node names to the device's ports or plugs",
    long: 'Such as "node1:1;node2:2,3".',
  },
  {
    name: "pcmk_host_list",
    type: "string",
    short: "Nodes that the device can fence",
    long: 'Separated by commas. If pcmk_host_check is "static-list", either this or pcmk_host_map must be set.',
  },
  {
    name: "pcmk_host_check",
    type: "select",
    values: ["dynamic-list", "static-list", "status", "none"],
    short: "How to know which nodes the device can fence",
    long: "Ask the device for a list, use pcmk_host_list, ask for the node's status, or assume that it can fence all.",
  },
  {
    name: "pcmk_delay_max",
    ...duration("0s"),
    short: "Longest random delay before fencing",
    long: "The total delay, including pcmk_delay_base, stays below this value.",
  },
  {
    name: "pcmk_delay_base",
    type: "string",
    default: "0s",
    short: "Fixed delay before fencing",
    long: 'For all nodes, or by node such as "node1:1s;node2:5": keeps two nodes from fencing each other.',
  },
  {
    name: "pcmk_action_limit",
    ...integer("1"),
    short: "How many actions the device can run at the same time",
    long: "-1 means no limit.",
  },
  ...FENCE_ACTIONS.flatMap((action): KnownOption[] => [
    {
      name: `pcmk_${action}_action`,
      type: "string",
      default: action,
      advanced: true,
      short: `Command to use instead of '${action}'`,
      long: "For devices that have another name for this action.",
    },
    {
      name: `pcmk_${action}_timeout`,
      type: "timeout",
      default: "60s",
      advanced: true,
      short: `Time for '${action}' instead of stonith-timeout`,
      long: "For devices that need much more or much less time.",
    },
    {
      name: `pcmk_${action}_retries`,
      ...integer("2"),
      advanced: true,
      short: `How many times '${action}' is tried within its timeout`,
      long: "For devices that refuse while they are busy.",
    },
  ]),
];
