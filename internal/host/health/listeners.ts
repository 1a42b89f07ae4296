import { closeSync, openSync, readSync } from "node:fs";
import { isIP, isIPv6 } from "node:net";
import { canonicalAddress } from "../../foundations/base/mod.ts";
import type { Miss } from "../../foundations/events/mod.ts";
import { ownAddresses } from "../sockets/own-addresses.ts";
import type { Target } from "./dialogue.ts";

/** The kernel's tables are read again after so many ticks. */
const FRESH_TICKS = 10;
const MOST_LISTENERS = 10_000;
const LISTENING = "0A";
const WILDCARDS = ["0.0.0.0", "::"];

interface Listener {
  address: string;
  port: number;
}

/**
 * Notices a service that passes on localhost, but does not listen where its clients ask. It reads the kernel's list,
 * because a second connection can do harm: MariaDB blocks a host that connects and never logs in.
 */
export class Listeners {
  #known: { own: string[]; listeners: Listener[] } | null = null;
  #tick = 0;

  tick(): void {
    if (++this.#tick % FRESH_TICKS === 0) this.#known = null;
  }

  /** `floating`: the service's addresses. A check that names an IP address means only that one. */
  miss({ host, port }: Target, floating: string[]): Miss | undefined {
    if (floating.length === 0 || isIP(host) !== 0) return undefined;
    this.#known ??= {
      own: ownAddresses().map(canonicalAddress),
      listeners: ["tcp", "tcp6"].flatMap(readListeners),
    };
    const { own, listeners } = this.#known;
    const wanted = floating.map(canonicalAddress);
    const here = wanted.find((each) => own.includes(each));
    const bound = listeners.filter((each) => each.port === port).map(({ address }) => address);
    // Without any listener, a rule of the firewall leads to the service, or the list is older than the service.
    if (here === undefined || bound.length === 0) return undefined;
    if (bound.some((each) => WILDCARDS.includes(each) || wanted.includes(each))) return undefined;
    return { code: "not-on-address", detail: `${isIPv6(here) ? `[${here}]` : here}:${port}` };
  }
}

/** The listeners come first. The connections after them can be very many, and are not read. */
function readListeners(table: string): Listener[] {
  const listeners: Listener[] = [];
  const page = Buffer.alloc(8_192);
  let fd: number | undefined;
  try {
    fd = openSync(`/proc/self/net/${table}`, "r");
    let rest = "";
    for (let size = readSync(fd, page); size > 0; size = readSync(fd, page)) {
      const lines = (rest + page.toString("latin1", 0, size)).split("\n");
      rest = lines.pop()!;
      for (const line of lines) {
        const [, address, port, state] = /^ *\d+: (\w+):(\w+) \S+ (\w+)/.exec(line) ?? [];
        if (address === undefined) continue;
        if (state !== LISTENING || listeners.length >= MOST_LISTENERS) return listeners;
        listeners.push({ address: addressOf(address), port: Number.parseInt(port!, 16) });
      }
    }
  } catch {
    // A kernel without IPv6 has no such table.
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
  return listeners;
}

/** The kernel prints words of 32 bits in the byte order of the machine. An IPv4 address can be mapped to IPv6. */
function addressOf(hex: string): string {
  const words = hex.match(/.{8}/g)!.map((word) => Number.parseInt(word, 16));
  const bytes = Buffer.from(Uint32Array.from(words).buffer);
  const text = bytes.toString("hex");
  if (/^(0{20}ffff)?.{8}$/.test(text)) return bytes.subarray(-4).join(".");
  return canonicalAddress(text.match(/.{4}/g)!.join(":"));
}
