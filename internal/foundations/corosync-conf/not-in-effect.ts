import { parseDscp } from "./dscp.ts";
import { interfaceSections } from "./read-links.ts";
import { readLogging } from "./read-logging.ts";
import { MTU_BOUNDS, readMtu } from "./read-mtu.ts";
import { type ConfSection, lastValue, optionValue, sectionsNamed } from "./tree.ts";

type Notice = [applies: boolean, key: string, result: string];

/** Options that do nothing with any value. */
const IDLE: [section: string, option: string, result: string][] = [
  ["resources", "watchdog_device", "corosync does not feed a watchdog in muster"],
  ["totem", "heartbeat_failures_allowed", "only the token timeout detects a lost node"],
  ["totem", "nodeid", "ids come from the nodelist"],
  ["totem", "rrp_mode", "'link_mode' says how several links are used"],
  ["totem", "knet_compression_model", "this node reads compressed packets but sends none"],
  ["logging", "fileline", "log lines name no source file"],
  ["logging", "function_name", "log lines name no function"],
];

/** What the file asks for and does not get, a line each: for the ring's log and `pcs status`. */
export function notInEffect(root: ConfSection): string[] {
  const has = (section: string, child: string, option: string): boolean =>
    sectionsNamed(root, section)
      .flatMap((parent) => sectionsNamed(parent, child))
      .some((found) => !isOff(optionValue(found, option)));
  const on = (section: string, option: string): boolean => !isOff(lastValue(root, section, option));
  const secauth = on("totem", "secauth") && lastValue(root, "totem", "secauth") !== "on";
  const all: Notice[] = [
    ...IDLE.map(
      ([section, option, result]): Notice => [on(section, option), `${section}.${option}`, result],
    ),
    [
      sectionsNamed(root, "resources").some((one) => one.sections.length > 0),
      "resources.system",
      "load and memory are not watched",
    ],
    [
      parseDscp(lastValue(root, "totem", "ip_dscp") ?? "0") === null,
      "totem.ip_dscp",
      "its value must be 0 to 63, cs0 to cs7, af11 to af43, or ef",
    ],
    [
      sectionsNamed(root, "uidgid").some((one) => one.sections.length > 0),
      "a section inside uidgid",
      "write 'uid' and 'gid' directly into 'uidgid'",
    ],
    [hasNamelessOption(root), "a line that begins with ':'", "an option needs a name"],
    [sectionsNamed(root, "nozzle").length > 0, "nozzle", "no network device is created"],
    [
      interfaceSections(root).some((one) => sectionsNamed(one, "member").length > 0),
      "totem.interface.member",
      "members come from the nodelist",
    ],
    [
      secauth && !on("totem", "crypto_hash"),
      "totem.secauth",
      "traffic is not encrypted unless the value is 'on'",
    ],
    [
      has("totem", "interface", "ringnumber"),
      "totem.interface.ringnumber",
      "a section without 'linknumber' is for link 0",
    ],
  ];
  return [...all, ...ofQuorum(root), ...ofValues(root)]
    .filter(([asked]) => asked)
    .map(([, key, result]) => `corosync.conf: ${key} is not in effect: ${result}`);
}

function hasNamelessOption({ options, sections }: ConfSection): boolean {
  return options.some(({ name }) => name === "") || sections.some(hasNamelessOption);
}

function* ofQuorum(root: ConfSection): Generator<Notice> {
  const value = (option: string): string | null => lastValue(root, "quorum", option);
  yield [
    Number(value("votes") ?? 1) !== 1,
    "quorum.votes",
    "set 'quorum_votes' for each node in the nodelist instead",
  ];
  yield [
    value("auto_tie_breaker_node") !== null && isOff(value("auto_tie_breaker")),
    "quorum.auto_tie_breaker_node",
    "it needs 'auto_tie_breaker: 1'",
  ];
}

function* ofValues(root: ConfSection): Generator<Notice> {
  for (const option of ["knet_mtu", "netmtu"] as const) {
    yield [
      readMtu(root, option) !== Number(lastValue(root, "totem", option)),
      `totem.${option}`,
      `it must be between ${MTU_BOUNDS[option].join(" and ")}`,
    ];
  }
  const logging = readLogging(root);
  const filed = [logging, ...logging.subsystems.values()].some((to) => to.logfile !== null);
  yield [
    !filed && !isOff(lastValue(root, "logging", "to_logfile")),
    "logging.to_logfile",
    "no 'logfile' is named",
  ];
  yield [
    !/^(max|min|[+-]?\d+)$/.test(lastValue(root, "system", "priority") ?? "0"),
    "system.priority",
    "it must be a number, 'max' or 'min'",
  ];
}

function isOff(value: string | null): boolean {
  return value === null || ["", "0", "no", "off", "none"].includes(value);
}
