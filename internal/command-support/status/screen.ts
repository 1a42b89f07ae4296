import { localOffset } from "../../host/os/mod.ts";
import type { Overview } from "../../status/mod.ts";
import { terminalLines } from "../../web/mod.ts";

/** The overview as lines for standard output, at most `rows` of them. */
export function screenLines(overview: Overview, rows: number): string[] {
  const { columns, isTTY } = process.stdout;
  return terminalLines(overview, {
    rows,
    columns: columns || 120,
    color: isTTY && Bun.enableANSIColors && process.env["TERM"] !== "dumb",
    localOffset,
  });
}
