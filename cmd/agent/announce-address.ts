/**
 * `muster announce-address NIC ADDRESS [COUNT [INTERVAL]]`: tells the network by gratuitous ARP or
 * unsolicited neighbour advertisements that an address is at this interface now. For IPaddr2.
 */
import { errOut } from "../../internal/command-support/program/mod.ts";
import { announcement, hasAddress, sendFrames } from "../../internal/host/sockets/mod.ts";

export async function main(argv: string[]): Promise<number> {
  const [nic, address, count = "5", interval = "200"] = argv;
  if (nic === undefined || address === undefined) {
    errOut("usage: muster announce-address NIC ADDRESS [COUNT [INTERVAL_MS]]\n");
    return 64;
  }
  try {
    const mac = (await Bun.file(`/sys/class/net/${nic}/address`).text()).trim();
    const frames = announcement(mac, address);
    // After a stop, announcements would draw the traffic away from the address's next node.
    await sendFrames(nic, frames, Number(count), Number(interval), () => !hasAddress(address));
    return 0;
  } catch (error) {
    errOut(`announce-address: ${error instanceof Error ? error.message : String(error)}\n`);
    return 1;
  }
}
