/** Two remote nodes, a guest and a bundle, each with services. */
import { meta, monitor, nvpair, primitive } from "../configuration.ts";

export const MEMBERS = ["node1", "node2", "node3"];
export const REMOTES = ["far1", "far2"];
const REPLICAS = [0, 1];

/** Nodes that are there while a resource runs on a member. */
export const GUESTS = [
  { name: "guest", address: "guest", container: "vm" },
  ...REPLICAS.map((i) => ({
    name: `box-${i}`,
    address: `10.0.0.${i + 1}`,
    container: `box-podman-${i}`,
  })),
];

/** Each with the node that it prefers. */
export const SERVICES = [...REMOTES, "guest"].flatMap((home) =>
  ["a", "b"].map((letter) => ({ id: `${home}-${letter}`, home })),
);
/** Inside the bundle. */
export const PROMOTABLE = "db";

export function parameter(owner: string, name: string, value: string): string {
  return `<instance_attributes id="${owner}-ia">${nvpair(owner, name, value)}</instance_attributes>`;
}

export function place(resource: string, node: string): string {
  return `<rsc_location id="place-${resource}" rsc="${resource}" node="${node}" score="100"/>`;
}

export function remoteCib(
  members: string[],
  reconnectInterval: string,
  isIndependent = false,
): string {
  const options = isIndependent
    ? `<cluster_property_set id="own">${nvpair("own", "independent-recovery", "true")}</cluster_property_set>`
    : "";
  const targets = parameter("fence", "pcmk_host_list", [...members, ...REMOTES].join(" "));
  const roles = monitor(PROMOTABLE, "7s", "Promoted") + monitor(PROMOTABLE, "11s", "Unpromoted");
  const resources = [
    `<primitive id="fence" class="stonith" type="fence_sim">${targets}</primitive>`,
    ...REMOTES.map((id) =>
      primitive(
        id,
        monitor(id, "30s"),
        parameter(id, "reconnect_interval", reconnectInterval),
        "remote",
      ),
    ),
    primitive("vm", monitor("vm", "10s"), meta("vm", { "remote-node": "guest" })),
    `<bundle id="box"><podman image="box" replicas="${REPLICAS.length}" promoted-max="1"/>` +
      `<network ip-range-start="10.0.0.1"/>${primitive(PROMOTABLE, roles, "", "Stateful")}</bundle>`,
    ...SERVICES.map(({ id }) => primitive(id, monitor(id, "10s"))),
  ];
  const places = [
    ...SERVICES.map(({ id, home }) => place(id, home)),
    ...REMOTES.map((id) => place(id, members[0]!)),
    ...[...REMOTES, "guest"].map(
      (id) => `<rsc_location id="not-${id}" rsc="box" node="${id}" score="-INFINITY"/>`,
    ),
  ];
  return (
    '<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0">' +
    `<configuration><crm_config>${options}</crm_config><nodes/><resources>${resources.join("")}</resources>` +
    `<constraints>${places.join("")}</constraints></configuration><status/></cib>`
  );
}
