import { err, ok, type Result } from "../base/mod.ts";
import type { ConfNode, QuorumDevice, QuorumSettings } from "./model.ts";
import { type ConfSection, lastValue, optionValue, sectionsNamed } from "./tree.ts";

/** The quorum section; `warnings` are conflicts that the original resolves and reports. */
export function readQuorum(
  root: ConfSection,
  nodes: ConfNode[],
): Result<{ settings: QuorumSettings; warnings: string[] }> {
  const value = (name: string) => lastValue(root, "quorum", name);
  const flag = (name: string) => value(name) !== null && Number(value(name)) !== 0;
  const provider = value("provider");
  const warnings: string[] = [];
  const expected = Number(value("expected_votes") ?? "0") || null;
  const settings: QuorumSettings = {
    enabled: provider === "corosync_votequorum",
    provider,
    expectedVotes: expected,
    votes: Number(value("votes") ?? "1"),
    twoNode: flag("two_node"),
    waitForAll: value("wait_for_all") === null ? flag("two_node") : flag("wait_for_all"),
    autoTieBreaker: flag("auto_tie_breaker"),
    autoTieBreakerNode: readTieBreaker(value("auto_tie_breaker_node") ?? "lowest"),
    lastManStanding: flag("last_man_standing"),
    lastManStandingWindowMs: Number(value("last_man_standing_window") ?? "10000"),
    allowDownscale: flag("allow_downscale"),
    expectedVotesTracking: flag("expected_votes_tracking") || flag("allow_downscale"),
    device: readDevice(root, nodes),
  };
  if (!provider) return ok(withoutProvider(settings, nodes));
  if (!settings.enabled) return ok({ settings, warnings });
  if (settings.autoTieBreaker && settings.autoTieBreakerNode.length === 0) {
    warnings.push(
      "auto_tie_breaker has been disabled: set auto_tie_breaker_node to lowest, highest or node ids",
    );
    settings.autoTieBreaker = false;
  }
  const conflict = resolve(settings, nodes, warnings);
  return conflict === null ? ok({ settings, warnings }) : err(conflict);
}

/**
 * Corosync gives every partition quorum then, and one node that is cut off would fence all others. So
 * the votes are counted all the same, with `two_node` for two nodes, as pcs sets them up.
 */
function withoutProvider(
  written: QuorumSettings,
  nodes: ConfNode[],
): { settings: QuorumSettings; warnings: string[] } {
  const missing = "corosync.conf: there is no 'provider: corosync_votequorum' in a quorum section";
  if (nodes.length === 0 && written.expectedVotes === null) {
    const result = "with no nodelist either, every partition has quorum and services can run twice";
    return { settings: written, warnings: [`${missing}; ${result}`] };
  }
  const settings = { ...written, enabled: true };
  settings.autoTieBreaker &&= settings.autoTieBreakerNode.length > 0;
  const pair = nodes.length === 2 && !settings.autoTieBreaker && settings.device === null;
  if (pair && !settings.twoNode) Object.assign(settings, { twoNode: true, waitForAll: true });
  const how = pair ? "as if it were set, with 'two_node: 1'" : "as if it were set";
  const warnings = [`${missing}; votes are counted ${how}`];
  // Such a file has always started, so options that exclude each other are only turned off.
  if (resolve(settings, nodes, warnings) !== null)
    Object.assign(settings, {
      lastManStanding: false,
      autoTieBreaker: false,
      allowDownscale: false,
    });
  return { settings, warnings };
}

/** A list of node ids ends at the first character that is neither digit nor space. */
export function readTieBreaker(text: string): QuorumSettings["autoTieBreakerNode"] {
  if (text === "lowest" || text === "highest") return text;
  return (
    text
      .replace(/[^\d\s].*/, "")
      .match(/\d+/g)
      ?.map(Number) ?? []
  );
}

function readDevice(root: ConfSection, nodes: ConfNode[]): QuorumDevice | null {
  const sections = sectionsNamed(root, "quorum").flatMap((q) => sectionsNamed(q, "device"));
  const section = sections.at(-1);
  const model = section === undefined ? null : optionValue(section, "model");
  if (section === undefined || model === null || model === "") return null;
  const allOne = nodes.every((node) => node.votes === 1);
  const votes = optionValue(section, "votes");
  const rule = lastValue(section, "net", "tie_breaker");
  return {
    model,
    votes: votes === null ? (allOne ? Math.max(nodes.length - 1, 0) : 0) : Number(votes),
    timeoutMs: Number(optionValue(section, "timeout") ?? "10000"),
    syncTimeoutMs: Number(optionValue(section, "sync_timeout") ?? "30000"),
    ...(rule && { tieBreaker: rule === "highest" ? rule : Number(rule) || "lowest" }),
  };
}

export function expectedVotesOf(
  { expectedVotes, device }: QuorumSettings,
  nodes: ConfNode[],
): number {
  return expectedVotes ?? nodes.reduce((total, node) => total + node.votes, device?.votes ?? 0);
}

const CONFLICT = "configuration error: ";

/** Settles options that exclude each other; a text when the original refuses to start. */
function resolve(s: QuorumSettings, nodes: ConfNode[], warnings: string[]): string | null {
  if (nodes.length === 0 && s.expectedVotes === null) {
    return `${CONFLICT}nodelist or quorum.expected_votes must be configured!`;
  }
  const sum = nodes.reduce((total, node) => total + node.votes, 0);
  // Each of three would have quorum alone.
  if (s.twoNode && nodes.filter((node) => node.votes > 0).length > 2) {
    warnings.push(
      "two_node: 1 is only allowed with two voting nodes, so it is ignored. Remove two_node and expected_votes from corosync.conf",
    );
    s.twoNode = false;
    if ((s.expectedVotes ?? sum) < sum) s.expectedVotes = null;
  }
  const expected = expectedVotesOf(s, nodes);
  if (s.device !== null) {
    if (s.lastManStanding) {
      return `${CONFLICT}quorum.device is not compatible with last_man_standing`;
    }
    if (s.autoTieBreaker) {
      return `${CONFLICT}quorum.device is not compatible with auto_tie_breaker`;
    }
    if (s.allowDownscale) {
      return `${CONFLICT}quorum.device is not compatible with allow_downscale`;
    }
    // Corosync keeps two_node aside while the device is registered.
  }
  // Two nodes are two whatever they vote: `expected_votes: 1` beside it is a habit from CMAN.
  const pair = nodes.length === 2 && s.device === null;
  if (s.twoNode && expected !== 2 && !pair) {
    warnings.push("two_node: 1 is only allowed with expected_votes of 2; it has been disabled");
    s.twoNode = false;
  }
  if (s.twoNode && s.autoTieBreaker) {
    warnings.push("two_node and auto_tie_breaker are both specified but are not compatible.");
    warnings.push("two_node has been disabled, please fix your corosync.conf");
    s.twoNode = false;
  }
  // Expected votes grow to those of the list. With even ones a file has been running, and still starts.
  const odd = sum % 2 === 1;
  if (s.autoTieBreaker && odd && expected % 2 === 1 && !s.waitForAll && s.lastManStanding) {
    return `${CONFLICT}auto_tie_breaker & last_man_standing not available in odd sized cluster`;
  }
  if (s.autoTieBreaker && odd && !s.waitForAll) {
    warnings.push("auto_tie_breaker is set and the cluster has an odd number of nodes.");
    warnings.push("wait_for_all needs to be set for this configuration but it is missing");
    warnings.push("Therefore auto_tie_breaker has been disabled. Please fix your corosync.conf");
    s.autoTieBreaker = false;
  }
  if (s.lastManStanding && nodes.some((node) => node.votes !== 1)) {
    warnings.push(
      "Last Man Standing feature is supported only when all " +
        "cluster nodes votes are set to 1. Disabling LMS.",
    );
    s.lastManStanding = false;
  }
  return null;
}
