import type { PcsContext } from "../frame/context.ts";
import type { Severity } from "../frame/report.ts";
import { explainFailure, type NodeAnswer } from "./access.ts";
import { parse } from "./files.ts";

/** The answer of a command of pcsd's API v1. Under `/remote`, a report has the flat layout. */
export interface LibraryAnswer {
  status?: string;
  status_msg?: string | null;
  report_list?: {
    severity?: string | { level?: string };
    message?: { message?: string };
    report_text?: string;
  }[];
  data?: unknown;
}

const SEVERITIES: Record<string, Severity> = {
  ERROR: "error",
  WARNING: "warning",
  DEPRECATION: "deprecation",
  DEBUG: "debug",
};

/** Prints what a node reported, and an error if it failed. Returns whether it succeeded. */
export function reportLibraryAnswer(
  context: PcsContext,
  node: string,
  answer: NodeAnswer,
): boolean {
  const { report } = context;
  if (!answer.ok) {
    report.error(explainFailure(node, answer));
    return false;
  }
  const said = parse<LibraryAnswer>(answer.body);
  const reports = (Array.isArray(said?.report_list) ? said.report_list : []).map((item) => {
    const level = typeof item.severity === "string" ? item.severity : item.severity?.level;
    const text = item.report_text ?? item.message?.message ?? "";
    return { severity: SEVERITIES[level ?? ""] ?? "info", text, node };
  });
  report.all(reports);
  if (said?.status === "success") return true;
  if (said?.status === "unknown_cmd") {
    report.error(`${node}: pcsd does not know this command. Upgrade that node first`);
  } else if (!reports.some(({ severity }) => severity === "error")) {
    report.error(`${node}: ${said?.status_msg || said?.status || "Invalid format of response"}`);
  }
  return false;
}
