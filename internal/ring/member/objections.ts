/** What Corosync refuses of nodes and links, and our ring runs on: see corosync-conf/objections.ts. */
import {
  type ConfSection,
  interfaceSections,
  isAddress,
  lastValue,
  linkNumberOf,
  MOST_LINKS,
  optionValue,
} from "../../foundations/corosync-conf/mod.ts";
import { FAMILIES, familyOf, type RingConfig } from "./config.ts";

const MULTICAST = /^(22[4-9]\.|23\d\.|ff..:)/i;
const LINK_OPTION =
  /^(bindnetaddr|mcastaddr|mcastport|broadcast|ttl|knet_(link_priority|ping_(interval|timeout|precision)|pong_count|transport))$/;

export function* ringObjections(config: RingConfig): Generator<string> {
  const { settings, tree } = config;
  if (lastValue(tree, "totem", "version") === null) {
    yield "This totem parser can only parse version 2 configurations.";
  }
  if (settings.transport === "knet" && settings.nodes.some((node) => node.nodeId === 0)) {
    yield "Knet requires an explicit nodeid to be specified, and 0 is none.";
  }
  if (config.me.addresses.size === 0) yield "No interfaces defined: this node has no ring0_addr";
  for (const { link } of settings.links) yield* ofAddresses(config, link);
  for (const section of interfaceSections(tree)) yield* ofInterface(config, section);
  if (settings.transport === "udp") yield* ofMulticast(config);
}

function tooBig(link: number): string {
  return `interface ring number ${link} is bigger than allowed maximum ${MOST_LINKS - 1}`;
}

function* ofAddresses({ settings, addresses }: RingConfig, link: number): Generator<string> {
  if (link >= MOST_LINKS) yield tooBig(link);
  const all = [...addresses.values()].flatMap((ofNode) => ofNode.get(link) ?? []);
  if (settings.links.length > 1 && all.length < addresses.size)
    yield "Not all nodes have the same number of links";
  const foreign = all.find((address) => !FAMILIES[settings.ipVersion].includes(familyOf(address)));
  if (foreign !== undefined)
    yield `failed to parse node address '${foreign}' with ip_version ${settings.ipVersion}`;
  const other = all.find((address) => familyOf(address) !== familyOf(all[0]!));
  if (other !== undefined)
    yield `Nodes for link ${link} have different IP families (compared ${other} with ${all[0]})`;
}

function* ofInterface({ settings }: RingConfig, section: ConfSection): Generator<string> {
  const { transport, links } = settings;
  const link = linkNumberOf(section);
  const number = (name: string): number => Number(optionValue(section, name) ?? 1);
  if (!links.some((one) => one.link === link)) {
    // What makes a link of a section.
    const makes = transport === "udp" ? /^bindnetaddr$/ : LINK_OPTION;
    if (!section.options.some(({ name }) => makes.test(name))) return;
    yield link >= MOST_LINKS
      ? tooBig(link)
      : `Not all nodes have the same number of links: none has ring${link}_addr`;
  }
  if (transport !== "udp" && number("ttl") !== 1)
    yield `Can only set ttl on multicast transport types for interface ${link}`;
  if (transport !== "knet" && number("knet_link_priority") !== 1)
    yield `Can only set link priority on knet transport type for interface ${link}`;
}

function* ofMulticast({ settings, addresses, me, tree }: RingConfig): Generator<string> {
  for (const { link, mcastAddress: group } of settings.links) {
    const own = addresses.get(me.nodeId)?.get(link) ?? "";
    if (group === null) {
      if (lastValue(tree, "totem", "cluster_name") === null)
        yield `No multicast address specified for interface ${link}`;
    } else if (isAddress(group) && !MULTICAST.test(group)) {
      yield `mcastaddr is not a correct multicast address for interface ${link}`;
    } else if (familyOf(group) !== familyOf(own)) {
      yield `Multicast address family does not match bind address family for interface ${link}`;
    }
  }
}
