/** Keeps the configuration's secrets out of what pcs prints for the page. */

import type { AgentCatalog, EngineStandIn } from "../../internal/administration/pcs/mod.ts";
import { now } from "../../internal/command-support/cluster/mod.ts";
import { standIn } from "../../internal/command-support/crm/mod.ts";
import type { CibCall, LocalAnswer } from "../../internal/engine/node/mod.ts";
import { carryDigests } from "../../internal/engine/scheduler/mod.ts";
import { CibFailures, upgradeCib } from "../../internal/foundations/cib/mod.ts";
import { HIDDEN, hideSecrets } from "../../internal/foundations/secrets/mod.ts";
import { type Element, parseXml, printXml } from "../../internal/foundations/xml/mod.ts";
import { callEngine } from "../../internal/host/clients/mod.ts";

/**
 * While `command` runs, pcs and its tools get a CIB without secrets from the engine, so no output
 * format can reveal one. They cannot change the CIB, or they could store the masks.
 */
export function withoutSecrets<T>(agents: AgentCatalog, command: () => Promise<T>): Promise<T> {
  const engine = async (name: string, request: object): Promise<LocalAnswer | null> =>
    name === "cib" ? maskedAnswer(request as CibCall, agents) : null;
  return standIn.run(engine as EngineStandIn, command);
}

async function maskedAnswer(call: CibCall, agents: AgentCatalog): Promise<LocalAnswer<"cib">> {
  if (call.operation !== "query") return { ok: false, error: CibFailures.accessDenied };
  const answer = await callEngine("cib", call);
  if (!answer.ok) return answer;
  const parsed = parseXml(answer.value.output ?? "");
  if (!parsed.ok) return answer;
  const masked = parsed.value.clone();
  if (!(await hideSecrets(masked, agents))) return answer;
  adaptDigests(parsed.value, masked);
  return { ok: true, value: { ...answer.value, output: printXml(masked) } };
}

/** Otherwise the scheduler would take each masked parameter for a change, and plan a restart. */
function adaptDigests(original: Element, masked: Element): void {
  if (!original.first("status") || !original.first("configuration")?.first("nodes")) return;
  const [before, after] = [upgradeCib(original), upgradeCib(masked)];
  if (!before.ok || !after.ok) return;
  const { nowMs, localOffset } = now();
  carryDigests(before.value, after.value, nowMs, localOffset, HIDDEN);
  masked.ensure("status").replaceWith(after.value.ensure("status").clone());
}
