/** Clusters of three nodes that exist as a CIB only. */

import { type Element, parseXml } from "../../internal/foundations/xml/mod.ts";
import { ClusterCopy } from "../../internal/reports/forecast/mod.ts";

export const TIME = { nowMs: 1_800_000_000_000, localOffset: 0 };

let sets = 0;

/** A set of pairs, written as `a=1 b=2`. */
export function pairs(kind: string, text: string): string {
  const id = `set${sets++}`;
  const each = [...text.matchAll(/(\S+)=(\S+)/g)].map(
    ([, name, value], i) => `<nvpair id="${id}-${i}" name="${name}" value="${value}"/>`,
  );
  return `<${kind} id="${id}">${each.join("")}</${kind}>`;
}

export const meta = (text: string): string => pairs("meta_attributes", text);

export function service(id: string, inner = "", onFail = "restart"): string {
  const monitor = `<op id="${id}-monitor" name="monitor" interval="10s" on-fail="${onFail}"/>`;
  return `<primitive id="${id}" class="ocf" provider="test" type="svc">${inner}<operations>${monitor}</operations></primitive>`;
}

/** With the monitor that a promoted instance needs. */
export function promotableService(id: string): string {
  const monitor = `<op id="${id}-promoted" name="monitor" interval="9s" role="Promoted"/>`;
  return service(id).replace("</operations>", `${monitor}</operations>`);
}

export interface Paper {
  resources: string;
  constraints?: string;
  properties?: string;
  defaults?: string;
  /** What the entry of each node holds. */
  node?(): string;
  /** Happens once the cluster is at rest. */
  event?(copy: ClusterCopy): void;
}

export function paperCluster(paper: Paper): Element {
  const {
    resources,
    constraints = "",
    properties = "stonith-enabled=false",
    defaults = "",
  } = paper;
  const each = (text: (n: number) => string) => [1, 2, 3].map(text).join("");
  const parsed =
    parseXml(`<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1"><configuration>
    <crm_config>${pairs("cluster_property_set", properties)}</crm_config>
    <nodes>${each((n) => `<node id="${n}" uname="node${n}">${paper.node?.() ?? ""}</node>`)}</nodes>
    <resources>${resources}</resources><constraints>${constraints}</constraints>
    <rsc_defaults>${meta(defaults)}</rsc_defaults></configuration><status>
    ${each((n) => `<node_state id="${n}" uname="node${n}" in_ccm="true" crmd="online" join="member" expected="member"/>`)}
    </status></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const copy = new ClusterCopy(parsed.value, TIME);
  copy.settle();
  paper.event?.(copy);
  return copy.cib;
}

/** The remote node `far` with the service `a` on it, which may run nowhere else if `bound`. */
export function withRemote(bound = false): Paper {
  const bans = [1, 2, 3].map(
    (n) => `<rsc_location id="l${n}" rsc="a" node="node${n}" score="-INFINITY"/>`,
  );
  return {
    resources: `${service("a")}<primitive id="f" class="stonith" type="fence_test"/>
      ${service("far").replace('"test" type="svc"', '"pacemaker" type="remote"')}`,
    constraints: bound ? bans.join("") : '<rsc_location id="l" rsc="a" node="far" score="100"/>',
    properties: "stonith-enabled=true",
  };
}

/** What runs on node1 is found on node3 too. */
export function runsTwice(id: string): (copy: ClusterCopy) => void {
  return ({ cib }) => {
    const [first, , third] = cib.descendants("node_state").map((state) => state.byId(id)!);
    third!.replaceWith(first!.clone());
  };
}
