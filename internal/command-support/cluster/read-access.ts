import { isPrivileged, type View, viewOf } from "../../foundations/cib/mod.ts";
import { type Element, parseXml, printXml } from "../../foundations/xml/mod.ts";
import { callEngine } from "../../host/clients/mod.ts";
import { namedCaller } from "../../host/os/mod.ts";
import { PATIENCE_MS } from "./ring.ts";

/** The whole CIB and the caller's view of it; `unknown` if the engine does not answer. */
async function callersView(): Promise<{ cib: Element; view: View } | "unrestricted" | "unknown"> {
  const caller = namedCaller();
  if (caller === null || isPrivileged(caller.user)) return "unrestricted";
  const options = { timeoutMs: PATIENCE_MS, user: "hacluster" };
  const answer = await callEngine("cib", { operation: "query" }, options);
  const cib = parseXml((answer.ok && answer.value.output) || "");
  if (!cib.ok) return "unknown";
  const view = viewOf(cib.value, caller.user, caller.groups);
  return view === null ? "unrestricted" : { cib: cib.value, view };
}

/** How the ACLs bear on the caller, for what does not pass through the engine. When in doubt, `partial`. */
export async function callersReadAccess(): Promise<"unrestricted" | "whole" | "partial"> {
  const seen = await callersView();
  if (typeof seen === "string") return seen === "unknown" ? "partial" : seen;
  const { cib, view } = seen;
  return view.root !== null && printXml(view.root) === printXml(cib) ? "whole" : "partial";
}

/** Whether the ACLs let the caller write nothing at all. */
export async function callerIsReadOnly(): Promise<boolean> {
  const seen = await callersView();
  return typeof seen !== "string" && ![...seen.view.access.values()].includes("write");
}
