/**
 * Several changes that are made together or not at all. They are tried on a copy, and the cluster
 * gets the difference as one patch, which fits only the version that was copied.
 */
import { err, Limits, ok, type Result } from "../../../../foundations/base/mod.ts";
import {
  applyCibRequest,
  ChangeBudget,
  CibFailures,
  diffCib,
} from "../../../../foundations/cib/mod.ts";
import { type Element, printXml } from "../../../../foundations/xml/mod.ts";
import { fromWire } from "../../group/messages.ts";
import type { CibCall } from "../../tools/local.ts";
import { isPlain } from "../../tools/search.ts";
import { Rc } from "../lrmd/messages.ts";
import { callOf, hasOption, inputOf, readCib, reply, signed } from "./cib-command.ts";
import type { Tool } from "./service.ts";

/** While others keep changing the CIB under it. */
const MOST_ATTEMPTS = 8;

export function commitTransaction(tool: Tool): void {
  const steps = inputOf(tool.request)?.elements().map(callOf) ?? [];
  const possible = steps.length <= Limits.transactionSteps && !hasOption(tool.request, "dryRun");
  if (possible && steps.every(isCheapChange)) attempt(tool, steps, MOST_ATTEMPTS);
  else reply(tool, Rc.unsupported);
}

/** The steps are tried in the engine's own thread. */
function isCheapChange(step: CibCall | null): step is CibCall {
  if (step === null || step.operation === "query" || step.operation === "upgrade") return false;
  return step.xpath === undefined || isPlain(step.xpath);
}

function attempt(tool: Tool, steps: CibCall[], attemptsLeft: number): void {
  readCib(tool, {}, (cib) => {
    const patch = patchFor(cib, steps);
    if (!patch.ok) return reply(tool, patch.error);
    if (patch.value === null) return reply(tool, Rc.ok);
    const call = signed(tool, { operation: "apply_patch", input: printXml(patch.value) });
    tool.ask("cib", call, (answer) => {
      const rc = answer.ok ? Rc.ok : answer.error.legacy;
      if (rc === CibFailures.oldData.legacy && attemptsLeft > 1)
        attempt(tool, steps, attemptsLeft - 1);
      else reply(tool, rc);
    });
  });
}

/** Null when the steps change nothing; the error is the code of the first that fails. */
function patchFor(before: Element, steps: CibCall[]): Result<Element | null, number> {
  const budget = new ChangeBudget();
  let after = before;
  for (const step of steps) {
    const request = fromWire(step);
    if (request === null) return err(Rc.invalid);
    const applied = applyCibRequest(after, request, { budget });
    if (!applied.ok) return err(applied.error.legacy);
    after = applied.value.cib;
  }
  return ok(diffCib(before, after));
}
