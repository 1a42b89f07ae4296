/** The findings about data, settings and unwatched units must not be raised for a service that is built correctly. */
import type { Finding } from "../../../../internal/reports/status/mod.ts";
import { ensure } from "../../harness/checks.ts";
import { on } from "../../harness/machines.ts";

export const OF_SERVICES = ["data-stays-behind", "service-file-differs", "unit-unwatched"];
export const UNANSWERED = ["node-silent", "node-slow", "node-unauthorized"];
export const CHECK_ALL = "muster check --json --timeout 300";

/** `printed` is the output of `CHECK_ALL` while the services run. A node that has not answered proves nothing. */
export function ensureNoDataStayBehind(printed = on("node1", CHECK_ALL).out): void {
  const { findings } = JSON.parse(/^\{.*/m.exec(printed)?.[0] ?? "{}") as { findings?: Finding[] };
  ensure(findings !== undefined, `muster check has no result: ${printed}`);
  const wrong = findings.filter(
    ({ kind, severity }) => [...OF_SERVICES, ...UNANSWERED].includes(kind) && severity !== "notice",
  );
  ensure(wrong.length === 0, wrong.map(({ text }) => text).join("; "));
}
