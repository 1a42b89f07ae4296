/**
 * `muster announce-address NIC ADDRESS [COUNT [INTERVAL]]`: tells the network by gratuitous ARP or
 * unsolicited neighbour advertisements that an address is at this interface now. For IPaddr2.
 */
import { BlockList, isIPv6 } from "node:net";
import { errOut } from "../../internal/command-support/program/mod.ts";
import { announcement, ownAddresses, sendFrames } from "../../internal/host/sockets/mod.ts";

/** After a stop, announcements would draw the traffic away from the address's next node. */
function hasLeft(address: string): boolean {
  const family = isIPv6(address) ? "ipv6" : "ipv4";
  // It compares addresses, whatever their spelling.
  const wanted = new BlockList();
  wanted.addAddress(address, family);
  return !ownAddresses().some((own) => wanted.check(own, family));
}

export async function main(argv: string[]): Promise<number> {
  const [nic, address, count = "5", interval = "200"] = argv;
  if (nic === undefined || address === undefined) {
    errOut("usage: muster announce-address NIC ADDRESS [COUNT [INTERVAL_MS]]\n");
    return 64;
  }
  try {
    const mac = (await Bun.file(`/sys/class/net/${nic}/address`).text()).trim();
    const frames = announcement(mac, address);
    await sendFrames(nic, frames, Number(count), Number(interval), () => hasLeft(address));
    return 0;
  } catch (error) {
    errOut(`announce-address: ${error instanceof Error ? error.message : String(error)}\n`);
    return 1;
  }
}
