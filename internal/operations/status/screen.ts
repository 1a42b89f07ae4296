import { type Table, terminalLines } from "../../frontends/web/mod.ts";
import { localOffset } from "../../host/os/mod.ts";
import type { Overview } from "../../reports/status/mod.ts";

/** The overview as lines for standard output, at most `rows` of them. */
export function screenLines(overview: Overview, rows: number, tables?: Table[]): string[] {
  const { columns, isTTY } = process.stdout;
  const screen = {
    rows,
    columns: columns || 120,
    color: isTTY && Bun.enableANSIColors && process.env["TERM"] !== "dumb",
    localOffset,
  };
  return terminalLines(overview, screen, tables);
}
