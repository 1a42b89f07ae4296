/** A machine on the clients' network that keeps asking who has some addresses, and notes the nodes' packets about them. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensure } from "../checks.ts";
import { lab, STATE } from "../machines.ts";

export interface Packet {
  atS: number;
  address: string;
  node: string;
}

/** A shell line on the switch, which is also the nodes' router. */
export function net(line: string): void {
  const { ok, out } = lab("net", "sh", "-ec", line);
  ensure(ok, out);
}

export class Neighbour implements Disposable {
  readonly #file = join(STATE, "packets");
  readonly #child: Bun.Subprocess;

  /** It has a port of its own, so that its answers do not refresh what the clients know. */
  constructor(addresses: string[]) {
    net(`ip link add asking type veth peer asked; ip link set asked master br0 up
      sysctl -q net.ipv4.conf.asking.arp_ignore=1 net.ipv6.conf.asking.disable_ipv6=1
      ip link set asking up; ip link set br0 promisc on`);
    writeFileSync(this.#file, "");
    const python = ["python3", join(import.meta.dir, "neighbour.py"), this.#file, ...addresses];
    this.#child = Bun.spawn([
      "nsenter",
      `--net=/run/netns/halab-${process.env["LAB_ID"]}`,
      ...python,
    ]);
  }

  packets(wanted: "answer" | "question" | "announcement", sinceS: number): Packet[] {
    return readFileSync(this.#file, "utf8")
      .split("\n")
      .slice(0, -1)
      .flatMap((line) => {
        const [time, kind, address = "", node = ""] = line.split(" ");
        return kind === wanted && Number(time) > sinceS ? { atS: Number(time), address, node } : [];
      });
  }

  /** The answers to questions that two nodes have answered. */
  twice(sinceS: number): Packet[] {
    const answers = Map.groupBy(this.packets("answer", sinceS), (p) => `${p.atS} ${p.address}`);
    return [...answers.values()].filter((all) => all.some((p) => p.node !== all[0]!.node)).flat();
  }

  /** Answers every question for this IPv4 address, as a router with proxy ARP does. */
  proxy(address: string): void {
    net(`sysctl -q net.ipv4.conf.asking.forwarding=1 net.ipv4.neigh.asking.proxy_delay=0
      ip neighbour add proxy ${address} dev asking`);
  }

  [Symbol.dispose](): void {
    this.#child.kill();
    lab("net", "ip", "link", "delete", "asking");
  }
}
