import { type ConfSection, lastValue, optionValue, sectionsNamed } from "./tree.ts";

/** What the file asks for and does not get, a line each: for the ring's log and `pcs status`. */
export function notInEffect(root: ConfSection): string[] {
  const has = (section: string, child: string, option: string): boolean =>
    sectionsNamed(root, section)
      .flatMap((parent) => sectionsNamed(parent, child))
      .some((found) => !isOff(optionValue(found, option)));
  const on = (section: string, option: string): boolean => !isOff(lastValue(root, section, option));
  const secauth = on("totem", "secauth") && lastValue(root, "totem", "secauth") !== "on";
  const all: [boolean, string, string][] = [
    [has("quorum", "device", "model"), "quorum.device", "its votes are expected but never cast"],
    [on("resources", "watchdog_device"), "resources.watchdog_device", "the ring feeds no watchdog"],
    [
      sectionsNamed(root, "resources").some((one) => one.sections.length > 0),
      "resources.system",
      "load and memory are not watched",
    ],
    [sectionsNamed(root, "nozzle").length > 0, "nozzle", "no network device is made"],
    [
      on("totem", "heartbeat_failures_allowed"),
      "totem.heartbeat_failures_allowed",
      "only the token timeout detects a lost node",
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
  return all
    .filter(([asked]) => asked)
    .map(([, key, result]) => `corosync.conf: ${key} is not in effect: ${result}`);
}

function isOff(value: string | null): boolean {
  return value === null || ["", "0", "no", "off", "none"].includes(value);
}
