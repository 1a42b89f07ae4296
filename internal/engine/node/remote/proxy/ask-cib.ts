/** Questions to pacemaker-based. */
import { ExitCode, ok } from "../../../../foundations/base/mod.ts";
import { CibFailures } from "../../../../foundations/cib/mod.ts";
import { type Element, parseXml, printXml } from "../../../../foundations/xml/mod.ts";
import { failed } from "../../tools/asked.ts";
import type { CibCall } from "../../tools/local.ts";
import { tag } from "../lrmd/xml.ts";
import type { Asker, Conversation, Question } from "./conversation.ts";
import { CIB_FLAGS, CIB_OPERATIONS, CibOption } from "./words.ts";

const CLIENT = { t: "cib", cib_clientname: "muster", cib_callid: 1 };

export const FOLLOW_CIB: Question = {
  server: "cib_rw",
  xml: tag("cib-callback", {
    ...CLIENT,
    cib_op: "cib_notify",
    cib_notify_type: "cib_diff_notify",
    cib_notify_activate: 1,
  }),
};

/**
 * When nodes or status are changed by any other client than its tools for attributes, tickets and
 * resources, Pacemaker elects a DC and has all nodes join anew. Only a change of history needs that.
 */
function clientName({ operation, input = "", xpath = "" }: CibCall): string {
  const whole = !["create", "modify", "delete"].includes(operation);
  return whole || /node_state|lrm/.test(input + xpath) ? "cibadmin" : "crm_attribute";
}

function question({ operation, ...call }: CibCall, input?: Element): Question {
  let options: number = CibOption.synchronous;
  for (const flag of CIB_FLAGS) if (call[flag] === true) options |= CibOption[flag];
  if (call.xpath !== undefined) options |= CibOption.xpath;
  if (operation === "delete_all") options |= CibOption.multiple;
  const head = {
    ...CLIENT,
    cib_op: CIB_OPERATIONS[operation === "delete_all" ? "delete" : operation],
    cib_clientname: clientName({ operation, ...call }),
    cib_section: call.xpath ?? call.scope,
    cib_callopt: options,
  };
  const data = input === undefined ? "" : tag("cib_calldata", {}, printXml(input));
  const xml = tag("cib_command", head, data);
  return { server: "cib_rw", xml, repeatable: operation === "query" };
}

/** Null when there is none, or this node may not read it. */
export function* findInCib(where: Omit<CibCall, "operation">): Conversation<Element | null> {
  const reply = yield question({ operation: "query", ...where });
  return reply.first("cib_calldata")?.first() ?? null;
}

export const cib: Asker<"cib"> = function* (call) {
  const input = call.input === undefined ? undefined : parseXml(call.input);
  if (input?.ok === false)
    return failed({ code: ExitCode.DATAERR, message: input.error.message, legacy: -22 });
  const reply = yield question(call, input?.value);
  const legacy = Number(reply.get("cib_rc") ?? CibFailures.protocol.legacy);
  if (legacy !== 0) {
    const known = Object.values(CibFailures).find((failure) => failure.legacy === legacy);
    return failed(
      known ?? {
        code: ExitCode.ERROR,
        message: "The cluster refused the CIB request; see pacemaker.log on the cluster node",
        legacy,
      },
    );
  }
  const found = reply.first("cib_calldata")?.first();
  const output = found ? printXml(found, { pretty: true }) : null;
  // Pacemaker tells neither whether anything changed nor the new version.
  return ok({ output, changed: call.operation !== "query", version: "" });
};
