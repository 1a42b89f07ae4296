/** The kernel's routes, as /proc lists them. */
import { closeSync, openSync, readSync } from "node:fs";
import { canonicalAddress } from "../../foundations/base/mod.ts";

/** A router may hold a million routes. */
const MOST_BYTES = 262_144;
const RTF_GATEWAY = 0x2;
const RTF_REJECT = 0x200;

export interface Route {
  nic: string;
  network: string;
  length: number;
  gateway: string | null;
}

export function readRoutes(isV6: boolean): Route[] {
  const rows = beginningOf(isV6 ? "/proc/net/ipv6_route" : "/proc/net/route")
    .split("\n")
    .slice(isV6 ? 0 : 1, -1)
    .map((line) => line.trim().split(/\s+/));
  const address = (hex = ""): string =>
    isV6
      ? canonicalAddress(hex.replace(/.{4}(?!$)/g, "$&:"))
      : Buffer.from(hex, "hex").reverse().join(".");
  const number = (hex = ""): number => Number.parseInt(hex, 16);
  return rows.flatMap((row) => {
    const [nic = "", network, gateway, flags] = (isV6 ? [9, 0, 4, 8] : [0, 1, 2, 3]).map(
      (at) => row[at],
    );
    if (number(flags) & RTF_REJECT) return [];
    const length = isV6 ? number(row[1]) : number(row[7]).toString(2).replaceAll("0", "").length;
    return {
      nic,
      network: address(network),
      length,
      gateway: number(flags) & RTF_GATEWAY ? address(gateway) : null,
    };
  });
}

function beginningOf(path: string): string {
  const fd = openSync(path, "r");
  const page = Buffer.allocUnsafe(4096);
  try {
    let text = "";
    for (
      let size = readSync(fd, page);
      size > 0 && text.length < MOST_BYTES;
      size = readSync(fd, page)
    )
      text += page.toString("latin1", 0, size);
    return text;
  } finally {
    closeSync(fd);
  }
}
