/** What the loss of one of the ring's links does to the addresses in that link's network. */

import type { Resource } from "../../engine/scheduler/mod.ts";
import { sharedBits } from "../../foundations/base/mod.ts";
import {
  addressOf,
  avoidAttribute,
  followedAddressOf,
  usualParameters,
} from "../../foundations/cib/mod.ts";
import type { ClusterCopy, Forecast } from "../forecast/mod.ts";
import { finding } from "./finding.ts";
import type { Facts, Finding, ResourceState, Ring } from "./model.ts";

/** Without `cidr_netmask`, a network is taken to have the usual size. */
const USUAL_LENGTH = { v4: 24, v6: 64 };

export function addressStateOf({ xml }: Resource): Pick<ResourceState, "address"> {
  const ip = addressOf(xml)?.ip;
  if (ip === undefined) return {};
  const length = Number(usualParameters(xml)["cidr_netmask"]);
  const usual = USUAL_LENGTH[ip.includes(":") ? "v6" : "v4"];
  // An address that is added as a network of its own still lies in that of its interface.
  const prefixLength = length > 0 && length !== 32 && length !== 128 ? length : usual;
  return { address: { ip, prefixLength, followsNetwork: followedAddressOf(xml) !== null } };
}

/** The running addresses in the network of a link, which is given by the nodes' addresses on it. */
export function addressesOnLink(resources: ResourceState[], ofNodes: string[]): ResourceState[] {
  return resources.filter(
    ({ address, instances }) =>
      address !== undefined &&
      instances.length > 0 &&
      ofNodes.some((each) => sharedBits(each, address.ip) >= address.prefixLength),
  );
}

export function endsOf({ address, peers }: Ring["links"][number]): string[] {
  return [address, ...peers.map((peer) => peer.address)];
}

/** Does on a copy what the node would do after it has lost the network of these addresses. */
export function loseNetwork(copy: ClusterCopy, node: string, addresses: ResourceState[]): void {
  for (const { id, address } of addresses)
    if (address?.followsNetwork) copy.setAttribute(node, avoidAttribute("network", id), "0");
}

/** Those of the addresses that would stay on that node. */
export function stranded(
  { placement }: Pick<Forecast, "placement">,
  node: string,
  addresses: ResourceState[],
): string[] {
  const staying = placement
    .filter(({ nodes }) => nodes.includes(node))
    .map(({ resource }) => resource);
  return addresses.map(({ id }) => id).filter((id) => staying.includes(id));
}

/** For addresses whose node does not check their network itself. It takes a third node to tell who is cut off. */
export function* addressesCutOff({ ring, resources, seenFrom }: Facts): Generator<Finding> {
  const members = new Set(ring?.members.map(({ name }) => name));
  for (const link of ring?.links ?? []) {
    const peers = link.peers.filter(({ node }) => members.has(node) && node !== seenFrom);
    const missed = peers.filter(({ connected }) => !connected).map(({ node }) => node);
    if (missed.length === 0) continue;
    const isPair = peers.length === 1;
    const cutOff = missed.length < peers.length ? missed : [seenFrom, ...(isPair ? missed : [])];
    for (const { id, instances, address, checks = [] } of addressesOnLink(
      resources,
      endsOf(link),
    )) {
      const { node } = instances[0]!;
      const isChecked = checks.some(
        (each) => each.check === "network" && each.node === node && each.state !== "unknown",
      );
      if (isChecked || !cutOff.includes(node)) continue;
      const command = address!.followsNetwork
        ? []
        : ["resource", "meta", id, "follow-network=true"];
      yield finding(
        isPair ? "address-maybe-cut-off" : "address-cut-off",
        id,
        command,
        `${node}, link ${link.link}`,
      );
    }
  }
}
