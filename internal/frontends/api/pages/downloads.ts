import { printable } from "../../../foundations/base/mod.ts";
import { AvailabilityRequest } from "../../../reports/status/mod.ts";
import { Nothing } from "../input.ts";
import { query } from "../requests/query.ts";
import type { WebRequest } from "../requests/request.ts";
import { overviewOf, type PageRoute, pageRoute } from "./page.tsx";

/** `ending` follows the cluster's name in the name of the file. */
function download(
  request: WebRequest,
  content: string | Uint8Array,
  type: string,
  ending: string,
): Response {
  const name = overviewOf(request).name.replace(/[^\w.-]/g, "_") || "cluster";
  return new Response(content, {
    headers: {
      "content-type": type,
      "content-disposition": `attachment; filename="${name}${ending}"`,
    },
  });
}

/** A download has no other place for what `muster export` says on standard error. */
function noteOf(leftOut: string[]): string {
  if (leftOut.length === 0) return "";
  const lines = leftOut
    .flatMap((each) => each.split("\n"))
    .map((line) => `#   ${printable(line)}\n`);
  return `# Operational state was left out:\n${lines.join("")}\n`;
}

export const downloadRoutes: Record<string, PageRoute> = {
  "/ui/export": pageRoute("GET", "read", Nothing, async (request) => {
    const { text, leftOut } = JSON.parse(await query(request, "export", false));
    return download(request, noteOf(leftOut) + text, "application/yaml", ".yaml");
  }),
  "/ui/availability": pageRoute("GET", "read", AvailabilityRequest, async (request, period) => {
    const { csvOf } = await import("../../../reports/availability/mod.ts");
    const report = JSON.parse(await query(request, "availability", period));
    // Without this mark, a spreadsheet on Windows does not take the file for UTF-8.
    return download(
      request,
      `\uFEFF${csvOf(report)}`,
      "text/csv; charset=utf-8",
      "-availability.csv",
    );
  }),
  "/ui/incident": pageRoute("POST", "full", Nothing, async (request) => {
    const file = Buffer.from(JSON.parse(await query(request, "incident", null)), "base64");
    const minute = new Date(request.nowMs()).toISOString().slice(0, 16).replace(":", "");
    return download(request, file, "application/zstd", `-incident-${minute}Z.json.zst`);
  }),
};
