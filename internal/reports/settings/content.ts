/** What is kept of a file's content, so that an unchanged file need not be read again. */
import { createHash } from "node:crypto";
import { AGENTS_HBA_LINE } from "../../foundations/cib/mod.ts";
import { type Pem, pemOf } from "./certificates.ts";
import { pathsNamedIn } from "./paths.ts";

export interface Summary {
  /** Of every byte that a person has written. */
  exact: string;
  /** Short, and without comment lines and empty lines, because templates put the node's name or the date there. */
  digest: string;
  /** The same with one mark for each of the node's own names and addresses. Absent if it has none. */
  neutral?: string;
  /** The further settings that it names. */
  names: string[];
  pem?: Pem;
}

export function exactDigest(content: Buffer | string): string {
  const own = typeof content === "string" ? content : writtenByHand(content);
  return createHash("sha256").update(own).digest("hex");
}

/** Since version 5, certbot's timer notes on each node when it will next ask the authority. */
function writtenByHand(bytes: Buffer): Buffer {
  if (!bytes.includes("\n[acme_renewal_info]\n")) return withoutAgentsLine(bytes);
  const text = bytes
    .toString("latin1")
    .replace(/\n+\[acme_renewal_info\]\n(ari_retry_after = .*\n)?/, "\n");
  return Buffer.from(text, "latin1");
}

/** The PostgreSQL agent writes it on whichever node is the primary, so it is no edit and no difference. */
function withoutAgentsLine(bytes: Buffer): Buffer {
  const at = bytes.indexOf(AGENTS_HBA_LINE);
  if (at < 0 || (at > 0 && bytes[at - 1] !== 0x0a)) return bytes;
  return Buffer.concat([bytes.subarray(0, at), bytes.subarray(at + AGENTS_HBA_LINE.length)]);
}

/** A primary that reloads without that line would refuse its standbys. */
export function keepingAgentsLine(before: Buffer, after: Buffer): Buffer {
  const has = (bytes: Buffer): boolean => withoutAgentsLine(bytes) !== bytes;
  return has(before) && !has(after) ? Buffer.concat([Buffer.from(AGENTS_HBA_LINE), after]) : after;
}

export function shortDigest(content: string): string {
  return exactDigest(content).slice(0, 8);
}

/** Finds these names and addresses as whole words, so that node1 is not found in node10. */
export function identityPattern(words: readonly string[]): RegExp {
  const longestFirst = words.toSorted((a, b) => b.length - a.length).map(RegExp.escape);
  return new RegExp(`(?<![\\w-])(${longestFirst.join("|") || "(?!)"})(?![\\w-])`, "g");
}

/** Without the lines that say nothing to the program. */
export function settingLines(bytes: Buffer): string {
  const lines = writtenByHand(bytes).toString("latin1").split("\n");
  return lines.filter((line) => !/^\s*(#|$)/.test(line)).join("\n");
}

/** A script or a binary file names programs and data, not settings. */
export function namesIn(bytes: Buffer): string[] {
  const isScript = bytes.toString("latin1", 0, 2) === "#!";
  return isScript || bytes.includes(0) ? [] : pathsNamedIn(bytes.toString());
}

export function summaryOf(bytes: Buffer, identity: RegExp): Summary {
  const lines = settingLines(bytes);
  const pem = pemOf(bytes);
  const neutral = lines.replace(identity, "\0");
  return {
    exact: exactDigest(bytes),
    digest: shortDigest(lines),
    ...(neutral !== lines && { neutral: shortDigest(neutral) }),
    names: namesIn(bytes),
    ...((pem.certificate ?? pem.privateKey) && { pem }),
  };
}
