/** Services of every kind around a remote node and a guest, with orders, places and options drawn at random. */
import { meta, monitor, nvpair, primitive } from "../configuration.ts";
import type { SeededRandom } from "../random.ts";
import { MEMBERS, PROMOTABLE, parameter, place } from "./configuration.ts";

export const OUTPOSTS = ["far1", "guest"];
/** The resources that make those nodes. */
const MAKERS = ["far1", "vm"];
const SINGLES = ["a", "b", "c"];
export const MOVABLE = [...MAKERS, ...SINGLES, "group"];
export const CLONED = ["mount", "state"];
const WITH_ROLES = ["states", "box"];
export const PRIMITIVES = ["vm", ...SINGLES, "first", "second", ...CLONED];

export interface Layout {
  cib: string;
  /** Where a resource may run. */
  nodesOf(id: string): string[];
  /** Whether something is ordered after a resource. */
  isFollowed(id: string): boolean;
}

export function drawLayout(random: SeededRandom): Layout {
  const bundled = random.between(0, 1) === 0;
  const ids = [...MOVABLE, "mounts", "states", ...(bundled ? ["box"] : [])];
  const orders = drawOrders(random, ids);
  const precedes = (first: string, then: string): boolean =>
    orders.some(([a, b]) => a === first && (b === then || precedes(b, then)));
  // The manual asks for these bans: no node is ordered against what runs on it.
  const banned = ids.filter(
    (id) =>
      id === "box" ||
      MAKERS.some((maker) => id === maker || precedes(id, maker) || precedes(maker, id)),
  );
  const nodesOf = (id: string): string[] =>
    banned.includes(id) ? MEMBERS : [...MEMBERS, ...OUTPOSTS];
  const constraints = [
    ...orders.map(([first, then], at) => order(random, at, first, then)),
    ...banned.flatMap((id) => OUTPOSTS.map((node) => ban(id, node))),
    ...MOVABLE.map((id) => place(id, random.pick(nodesOf(id)))),
    ...Array.from({ length: random.between(0, 2) }, (_, at) => colocation(random, at, ids)),
  ];
  const symmetric = random.between(0, 2) > 0;
  if (!symmetric)
    constraints.push(...["fence", ...ids].flatMap((id) => nodesOf(id).map((to) => allow(id, to))));
  const options = nvpair("options", "symmetric-cluster", String(symmetric));
  const nodes = MEMBERS.map(
    (name, at) =>
      `<node id="${at + 1}" uname="${name}">${parameter(name, "master-state", "5")}</node>`,
  );
  const cib =
    '<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0">' +
    `<configuration><crm_config><cluster_property_set id="options">${options}</cluster_property_set></crm_config>` +
    `<nodes>${nodes.join("")}</nodes>` +
    `<resources>${resources(random, bundled)}</resources>` +
    `<constraints>${constraints.join("")}</constraints></configuration><status/></cib>`;
  return { cib, nodesOf, isFollowed: (id) => orders.some(([first]) => first === id) };
}

function resources(random: SeededRandom, bundled: boolean): string {
  const either = (): string => random.pick(["true", "false"]);
  const service = (id: string, values: Record<string, string> = {}, type?: string): string =>
    primitive(id, monitor(id, "10s"), meta(id, values), type);
  const targets = [...MEMBERS, ...OUTPOSTS, "box-0", "box-1"].join(" ");
  const unfences = random.between(0, 3) === 0;
  return [
    '<primitive id="fence" class="stonith" type="fence_sim">',
    `<instance_attributes id="targets">${nvpair("fence", "pcmk_host_list", targets)}</instance_attributes>`,
    `${meta("fence", unfences ? { provides: "unfencing" } : {})}</primitive>`,
    service("far1", {}, "remote"),
    service("vm", { "remote-node": "guest", "allow-migrate": either() }),
    ...SINGLES.map((id) => service(id, { "allow-migrate": either() })),
    `<group id="group">${service("first")}${service("second")}</group>`,
    `<clone id="mounts">${meta("mounts", { interleave: either() })}${service("mount")}</clone>`,
    `<clone id="states">${meta("states", { promotable: "true", notify: either() })}`,
    `${service("state", {}, "Stateful")}</clone>`,
    bundled
      ? `<bundle id="box">${meta("box", { interleave: either(), notify: either() })}` +
        '<podman image="box" replicas="2" promoted-max="1"/>' +
        `<network ip-range-start="10.0.0.1"/>${service(PROMOTABLE, {}, "Stateful")}</bundle>`
      : "",
  ].join("");
}

/** Pairs that all follow one ranking, so that none contradicts the others. */
function drawOrders(random: SeededRandom, ids: string[]): [string, string][] {
  const ranked = ids
    .map((id) => ({ id, rank: random.uint32() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ id }) => id);
  // The manual warns of a connection that is ordered after a guest's machine.
  const [connection, machine] = [ranked.indexOf("far1"), ranked.indexOf("vm")];
  if (machine < connection) [ranked[machine], ranked[connection]] = ["far1", "vm"];
  return Array.from({ length: random.between(1, 5) }, () => {
    const at = random.between(0, ranked.length - 2);
    return [ranked[at]!, random.pick(ranked.slice(at + 1))];
  });
}

function order(random: SeededRandom, at: number, first: string, then: string): string {
  const action = (id: string): string =>
    WITH_ROLES.includes(id) ? random.pick(["start", "promote"]) : "start";
  const kind = random.between(0, 4) === 0 ? "Optional" : "Mandatory";
  return `<rsc_order id="order-${at}" first="${first}" first-action="${action(first)}" then="${then}" then-action="${action(then)}" kind="${kind}"/>`;
}

function colocation(random: SeededRandom, at: number, ids: string[]): string {
  const follower = random.pick(ids.filter((id) => !MAKERS.includes(id)));
  const leader = random.pick(ids.filter((id) => id !== follower));
  const role = (name: string, id: string): string =>
    WITH_ROLES.includes(id) ? random.pick(["", `${name}="Promoted"`]) : "";
  const score = random.pick(["INFINITY", "INFINITY", "-INFINITY", "50"]);
  return `<rsc_colocation id="with-${at}" rsc="${follower}" with-rsc="${leader}" score="${score}"
    ${role("rsc-role", follower)} ${role("with-rsc-role", leader)}/>`;
}

function allow(id: string, node: string): string {
  return `<rsc_location id="may-${id}-${node}" rsc="${id}" node="${node}" score="0"/>`;
}

function ban(id: string, node: string): string {
  return `<rsc_location id="no-${id}-${node}" rsc="${id}" node="${node}" score="-INFINITY" resource-discovery="never"/>`;
}
