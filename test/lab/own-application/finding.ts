/** The finding about data that stay behind must not be raised for a service that is built correctly. */
import type { Finding } from "../../../internal/status/mod.ts";
import { ensure } from "../checks.ts";
import { on } from "../machines.ts";

export const CHECK_ALL = "muster check --json --timeout 300";

/** `printed` is the output of `CHECK_ALL` while the services run. A node that has not answered proves nothing. */
export function ensureNoDataStayBehind(printed = on("node1", CHECK_ALL).out): void {
  const { findings } = JSON.parse(/^\{.*/m.exec(printed)?.[0] ?? "{}") as { findings?: Finding[] };
  ensure(findings !== undefined, `muster check has no result: ${printed}`);
  const wrong = findings.filter(({ kind }) =>
    ["data-stays-behind", "node-silent", "node-unauthorized"].includes(kind),
  );
  ensure(wrong.length === 0, wrong.map(({ text }) => text).join("; "));
}
