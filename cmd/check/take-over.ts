/** `muster check --take-over`: reads this node's files, and nothing else. */

import { ok, type Result } from "../../internal/foundations/base/mod.ts";
import { Paths } from "../../internal/host/os/mod.ts";
import { readFacts } from "../../internal/operations/check/mod.ts";
import { runChecks, TAKE_OVER_CHECKS } from "../../internal/reports/check/mod.ts";
import { blocks, findingBlocks, type Report } from "./text.ts";

export function checkTakeOver(): Result<{
  report: Pick<Report, "verdict" | "findings">;
  text: string;
}> {
  const facts = readFacts();
  if (!facts.ok) return facts;
  const findings = runChecks(TAKE_OVER_CHECKS, facts.value);
  const verdict =
    findings.length === 0 ? "ok" : findings[0]!.severity === "critical" ? "critical" : "warning";
  const absent = [
    ...(facts.value.corosyncConf === null ? [Paths.corosyncConf] : []),
    ...(facts.value.cib === null ? [Paths.cibFile] : []),
  ].map((path) => `This node has no ${path}, so that file was not checked.`);
  const summary = {
    ok: "Nothing was found on this node that muster cannot do.",
    warning: "muster can run this cluster, but read the warnings first.",
    critical: "Do not run this cluster on muster until the critical findings are fixed.",
  }[verdict];
  return ok({
    report: { verdict, findings },
    text: blocks([...findingBlocks(findings), [...absent, summary]]),
  });
}
