/** A node's log and the incident file, both without secrets. */

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { callersReadAccess } from "../../internal/command-support/cluster/mod.ts";
import { requireSandbox, type Sandbox } from "../../internal/command-support/sandbox/mod.ts";
import { Limits } from "../../internal/foundations/base/mod.ts";
import { rootPrefix } from "../../internal/host/os/mod.ts";
import type { Missing, Part } from "../../internal/operations/incident/mod.ts";
import {
  allParts,
  engineName,
  ownPart,
  partsOf,
  peerPart,
  recentPart,
  saveIncident,
} from "../../internal/operations/incident/mod.ts";
import { agentLines, askOutput } from "../../internal/operations/service-output/mod.ts";
import { type LogExcerpt, Problem, type Questions } from "../../internal/reports/status/mod.ts";
import { linesOf } from "../../internal/reports/timeline/mod.ts";

/** A sandbox's nodes have no pcsd to ask. */
function ownSandbox(): Sandbox | null {
  const folder = process.env["MUSTER_SANDBOX"];
  return rootPrefix() === "" || folder === undefined ? null : requireSandbox(folder);
}

async function requireWholeView(): Promise<void> {
  if ((await callersReadAccess()) !== "partial") return;
  const cause =
    "You may not read the logs, because they can show parts of the CIB that the ACLs hide from you";
  throw new Problem(403, "access", cause, "Ask for an ACL role that allows this.");
}

async function partOfNode(node: string, sinceMs: number): Promise<Part | Missing> {
  if (node === "" || node === (await engineName())) return ownPart(undefined, sinceMs);
  const sandbox = ownSandbox();
  if (sandbox === null) return peerPart(node);
  const nodes = sandbox.nodes.filter(({ name }) => name === node);
  const { value } = await partsOf(sandbox, nodes).next();
  return value ?? { node, why: "the sandbox has no such node" };
}

export async function log({
  node,
  fromMs,
  toMs,
  resource,
}: Questions["log"][0]): Promise<LogExcerpt> {
  await requireWholeView();
  const part = await partOfNode(node, fromMs);
  if ("why" in part) {
    const cause = `The log of ${node} cannot be read from here: ${part.why}`;
    throw new Problem(503, "pcsd", cause, "Open the page of that node, or read the log there.");
  }
  const clock = part.clock ?? { nowMs: Date.now(), zone: [{ sinceMs: 0, offset: 0 }] };
  const lines = linesOf(part.node, part.log, clock, () => {})
    .filter(({ atMs }) => atMs >= fromMs && atMs <= toMs)
    .map(({ atMs, level, text }) => ({ atMs, level, text }));
  const request = { node: part.node, resource, fromMs, toMs, count: Limits.outputLines };
  const printed =
    resource === ""
      ? { lines: [], problems: [] }
      : await askOutput(request, node === "" ? part.node : await engineName());
  // A node of an earlier release gives only its log.
  const output = printed.lines.length > 0 ? printed.lines : agentLines(lines, resource);
  const most = Limits.pcsdTimelineEvents;
  // What the page asks about is in the middle of the period.
  const middle = lines.findLastIndex(({ atMs }) => atMs <= (fromMs + toMs) / 2);
  const start = Math.max(0, Math.min(middle - most / 2, lines.length - most));
  return {
    lines: lines.slice(start, start + most),
    leftOut: Math.max(0, lines.length - most),
    output: output.map(({ text }) => text).slice(-most),
    outputProblems: printed.problems,
  };
}

/** For another node's timeline. */
export async function partSince(sinceMs: number): Promise<Part> {
  await requireWholeView();
  return recentPart(sinceMs);
}

/** The file of `muster incident save`, in base 64. */
export async function incident(): Promise<string> {
  await requireWholeView();
  const sandbox = ownSandbox();
  const folder = mkdtempSync(join(tmpdir(), "muster-incident-"));
  try {
    const path = join(folder, "incident");
    await saveIncident(path, sandbox === null ? allParts(await ownPart()) : partsOf(sandbox));
    return readFileSync(path).toString("base64");
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
