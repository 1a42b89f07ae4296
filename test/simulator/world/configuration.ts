import type { SeededRandom } from "./random.ts";
import { INIT_RESOURCE_DEFAULTS, initProperties, type Watchdogs } from "./watchdogs/init.ts";
import { NIGHT } from "./zones.ts";

export const monitor = (id: string, interval = "5s", role = ""): string =>
  `<op id="${id}-mon${role}" name="monitor" interval="${interval}"` +
  `${role === "" ? "" : ` role="${role}"`}/>`;
export const nvpair = (owner: string, name: string, value: string): string =>
  `<nvpair id="${owner}-${name}" name="${name}" value="${value}"/>`;
export const meta = (owner: string, values: Record<string, string>): string => {
  const pairs = Object.entries(values).map(([name, value]) => nvpair(owner, name, value));
  return pairs.length === 0
    ? ""
    : `<meta_attributes id="${owner}-meta0">${pairs.join("")}</meta_attributes>`;
};
export const primitive = (id: string, operations: string, inside = "", type = "Dummy"): string =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="${type}">${inside}` +
  `<operations>${operations}</operations></primitive>`;

const unit = (id: string): string =>
  `<primitive id="${id}" class="systemd" type="${id}"><operations>${monitor(id, "14s")}</operations></primitive>`;

/** Those that systemd runs. */
export const UNITS = ["u1", "u2"] as const;
/** Resources that run on one node each when all is well. */
export const SINGLE = ["d1", "d2", "d3", "g1", "g2", ...UNITS] as const;
export const CLONES = ["c", "p"] as const;
/** What takes part in faults and cleanups. */
export const RESOURCES: readonly string[] = [...SINGLE, ...CLONES];

/** Runs only in some hours of the night. */
export const NIGHTLY = "nightly";
/** When its stop fails it is blocked, and nobody is fenced. */
export const BLOCKING = "b";

/** The service of a cluster that `muster init` has built. It depends on nothing that can fail. */
export const APP = "app";

/** Another one, whose operations may take minutes. */
export const SLOW = "slow";

/** Services `w1`, `w2` … that all want one node: what goes into `<configuration>`. */
export function crowd(count: number, node: string): string {
  const services = Array.from({ length: count }, (_, index) => primitive(`w${index + 1}`, ""));
  const place = `<rsc_location id="w0" rsc-pattern="^w[0-9]" node="${node}" score="100"/>`;
  return `<resources>${services.join("")}</resources><constraints>${place}</constraints>`;
}

const NIGHT_RULE =
  `<rsc_location id="loc-night" rsc="${NIGHTLY}"><rule id="day" score="-INFINITY" boolean-op="or">` +
  [`0-${NIGHT.from - 1}`, `${NIGHT.to + 1}-23`]
    .map(
      (hours) =>
        `<date_expression id="day-${hours}" operation="date_spec">` +
        `<date_spec id="hours-${hours}" hours="${hours}"/></date_expression>`,
    )
    .join("") +
  "</rule></rsc_location>";
const BLOCK = `<op id="${BLOCKING}-stop" name="stop" interval="0s" on-fail="block"/>`;

const timeouts = (id: string, timeout: string): string =>
  ["start", "stop"]
    .map((name) => `<op id="${id}-${name}" name="${name}" interval="0s" timeout="${timeout}"/>`)
    .join("");
const STICKY = { "resource-stickiness": "100" };

const LIMITS = { "move-after-failures": "3", "failure-timeout": "10min" };
/** As `muster example service` prints it: an address that follows its network, and a service with a health check. */
const SITE =
  '<group id="site"><primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">' +
  `<instance_attributes id="ip">${nvpair("ip", "ip", "192.0.2.80")}</instance_attributes>` +
  `${meta("address", { "follow-network": "true", ...LIMITS })}</primitive>` +
  primitive(
    "web",
    monitor("web", "10s"),
    meta("web", { "health-check": "http://localhost/", ...LIMITS }),
  ) +
  "</group>";

/** The address of a service that runs on all nodes. It does not wait for fencing. */
export const FRONT = "front";

export function earlyAddress(id: string, ip: string): string {
  return (
    `<primitive id="${id}" class="ocf" provider="heartbeat" type="IPaddr2">` +
    `<instance_attributes id="${id}-ip">${nvpair(`${id}-ip`, "ip", ip)}</instance_attributes>` +
    `${meta(id, { "follow-network": "true", requires: "quorum" })}</primitive>`
  );
}

/** These stop nothing, but decide which operations may overlap. */
const WEAK_TIES = [
  '<rsc_order id="o4" first="p-clone" first-action="promote" then="u2" then-action="start" kind="Optional"/>',
  '<rsc_order id="o5" first="g" then="d1" kind="Optional"/>',
  '<rsc_order id="o6" first="u2" then="u1" kind="Serialize"/>',
  '<rsc_colocation id="c3" rsc="u1" with-rsc="d1" score="-20"/>',
];

export interface Configuration {
  resources: string;
  constraints: string;
  /** `<rsc_defaults>`, or nothing. */
  defaults: string;
  /** Cluster options. */
  options: Record<string, string>;
}

export function fenceDevices(nodes: string[], fenceAgent: string): string {
  const device =
    `<primitive id="fence" class="stonith" type="${fenceAgent}"><instance_attributes id="fence-ia">` +
    `${nvpair("fence", "pcmk_host_list", nodes.join(" "))}</instance_attributes></primitive>`;
  // Where the device is ready on both of two nodes, neither has a start in the race.
  return nodes.length === 2 ? `<clone id="fence-clone">${device}</clone>` : device;
}

/** The last node only votes, by one of the constraints that the examples and the manual use. */
function votingNode(random: SeededRandom, nodes: string[]): string {
  const voter = nodes.at(-1)!;
  const [discovery, score, operation] = random.pick([
    ["never", "-INFINITY", "eq"],
    ["exclusive", "0", "ne"],
  ]);
  return (
    `<rsc_location id="voter-${voter}" rsc-pattern="." resource-discovery="${discovery}">` +
    `<rule id="voter" score="${score}"><expression id="voter-name" attribute="#uname" ` +
    `operation="${operation}" value="${voter}"/></rule></rsc_location>`
  );
}

/** What a random cluster runs: primitives, a group, a clone, a promotable clone, and rules. */
export function randomConfiguration(
  random: SeededRandom,
  nodes: string[],
  {
    init,
    disks,
    independent,
  }: { init?: Watchdogs | undefined; disks?: number; independent?: boolean },
): Configuration {
  const sometimes = (): boolean => random.between(0, 2) === 0;
  const first =
    init === undefined
      ? fenceDevices(nodes, disks === undefined ? "fence_sim" : "fence_sbd")
      : primitive(APP, monitor(APP, "10s") + timeouts(APP, "60s"), meta(APP, STICKY)) +
        primitive(SLOW, monitor(SLOW) + timeouts(SLOW, "5min")) +
        SITE +
        earlyAddress(FRONT, "192.0.2.81");
  const patient: Record<string, string> = sometimes()
    ? { "migration-threshold": "2", "failure-timeout": "60s" }
    : {};
  const promotable =
    `<clone id="p-clone">${meta("p-clone", { promotable: "true", notify: String(sometimes() || independent === true) })}` +
    primitive(
      "p",
      monitor("p", "7s", "Promoted") + monitor("p", "11s", "Unpromoted"),
      "",
      "Stateful",
    ) +
    "</clone>";
  const rules = [
    NIGHT_RULE,
    '<rsc_location id="loc-p" rsc="p-clone"><rule id="loc-p-rule" role="Promoted" score="100">' +
      '<expression id="loc-p-expr" attribute="#uname" operation="defined"/></rule></rsc_location>',
  ];
  if (sometimes()) {
    rules.push('<rsc_order id="o1" first="d1" then="d2"/>');
    rules.push('<rsc_colocation id="c1" rsc="d2" with-rsc="d1" score="INFINITY"/>');
  }
  if (sometimes()) rules.push('<rsc_order id="o2" first="c-clone" then="g" kind="Mandatory"/>');
  if (sometimes()) {
    const node = nodes[random.between(0, nodes.length - 1)]!;
    rules.push(`<rsc_location id="loc-d3" rsc="d3" node="${node}" score="50"/>`);
  }
  if (sometimes()) {
    rules.push(
      '<rsc_colocation id="c2" rsc="g" with-rsc="p-clone" with-rsc-role="Promoted" score="200"/>',
    );
  }
  const options = init === undefined ? {} : initProperties(init);
  if (sometimes()) options["no-quorum-policy"] = "freeze";
  if (sometimes()) options["batch-limit"] = "2";
  // A resource that can migrate gets idle nodes reset, which would hide all other resets.
  const canMigrate = !sometimes() && (init === undefined || sometimes());
  const migrates = meta("d2", { "allow-migrate": String(canMigrate) });
  const stickiness = sometimes() ? STICKY : {};
  if (init !== undefined && sometimes()) rules.push('<rsc_order id="o3" first="u1" then="d3"/>');
  if (init !== undefined)
    rules.push(`<rsc_colocation id="c4" rsc="${FRONT}" with-rsc="c-clone" score="INFINITY"/>`);
  if (init !== undefined && nodes.length > 2 && sometimes()) rules.push(votingNode(random, nodes));
  if (independent === true) {
    if (init === undefined) options["independent-recovery"] = "true";
    rules.push(...WEAK_TIES.filter(sometimes));
  } else delete options["independent-recovery"];
  return {
    resources:
      `<resources>${first}${primitive("d1", monitor("d1"), meta("d1", stickiness))}` +
      `${primitive("d2", monitor("d2", "13s"), migrates)}${primitive("d3", "", meta("d3", patient))}` +
      `<group id="g">${primitive("g1", monitor("g1"))}${primitive("g2", monitor("g2", "17s"))}` +
      `</group><clone id="c-clone">${primitive("c", monitor("c", "10s"))}</clone>${promotable}` +
      `${primitive(NIGHTLY, "")}${primitive(BLOCKING, BLOCK)}${UNITS.map(unit).join("")}</resources>`,
    constraints: `<constraints>${rules.join("")}</constraints>`,
    defaults:
      init === undefined
        ? ""
        : `<rsc_defaults>${meta("defaults", INIT_RESOURCE_DEFAULTS)}</rsc_defaults>`,
    options,
  };
}
