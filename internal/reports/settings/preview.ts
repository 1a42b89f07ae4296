/** What the administrator is shown of a file before it is replaced. In doubt, that is less. */
import { diffArrays } from "diff";
import { printable } from "../../foundations/base/mod.ts";
import { HIDDEN, isPasswordName, lineWithoutSecrets } from "../../foundations/secrets/mod.ts";
import { identityPattern, settingLines } from "./content.ts";

const MOST_LINES = 20;
const LONGEST_LINE = 200;
/** Finding more differences than this takes too long, and nobody would read them. */
const MOST_EDITS = 2_000;

/** Such a file can be secrets alone, without a word that says so. */
const SECRET_FILE = /pass|pw|secret|key|cred|auth|user|acl|shadow|token|login|sasl|psk|env|digest/i;
const SECRET_WORD = /auth|key|login|crypt|hash\b(?!:\/)|salt|seed|\bpin\b|\bpw\b|\bdsn\b|bearer/i;
/** Long and without a meaning, as a token or a hash is; or a login in front of a host. */
const OPAQUE =
  /(?<![\w/.+=$-])(?!\/[a-z]+\/)(?=[\w/+=$-]*\d)[\w/+=$-]{16,}\S*|\$\w+\$\S+|[^\s:=]+:\S+(?=@)/g;

/** Null for a file that is not shown. `before` and `after` are empty for a file that is missing. */
export function shownLines(path: string, before: Buffer, after: Buffer): string[] | null {
  const isUnfit = (bytes: Buffer): boolean => bytes.includes(0) || bytes.includes("-----BEGIN ");
  if (SECRET_FILE.test(path.slice(path.lastIndexOf("/"))) || isUnfit(before) || isUnfit(after))
    return null;
  const [old, fresh] = [linesOf(before), linesOf(after)];
  const parts = diffArrays(old, fresh, {
    comparator: (a, b) => a.text === b.text,
    maxEditLength: MOST_EDITS,
  });
  if (parts === undefined) return null;
  const changed = parts.flatMap(({ added, removed, value }) =>
    added || removed ? value.map((line) => ({ ...line, sign: added ? "+" : "-" })) : [],
  );
  const shown = changed
    .slice(0, MOST_LINES)
    .map((line) => printable(`${line.sign} ${masked(line).replaceAll("\t", " ")}`, LONGEST_LINE));
  const more = changed.length - shown.length;
  return more > 0 ? [...shown, `and ${more} more lines`] : shown;
}

interface Line {
  text: string;
  /** It may go on with the value of a secret setting. */
  isContinuation: boolean;
}

function speaksOfSecret(text: string): boolean {
  return isPasswordName(text) || SECRET_WORD.test(text);
}

function linesOf(bytes: Buffer): Line[] {
  let open: { indent: number; goesOn: boolean } | null = null;
  const texts =
    bytes.length === 0
      ? []
      : bytes
          .toString()
          .replace(/\r?\n$/, "")
          .split(/\r?\n/);
  return texts.map((text) => {
    const indent = text.search(/\S/);
    const isContinuation = open !== null && (open.goesOn || indent > open.indent);
    const goesOn = /[\\=:"',([]\s*$/.test(text);
    if (isContinuation) open = { indent: open!.indent, goesOn };
    else if (indent >= 0) open = speaksOfSecret(text) ? { indent, goesOn } : null;
    return { text, isContinuation };
  });
}

/** Of a line about a secret, only the name of its setting stays. */
function masked({ text, isContinuation }: Line): string {
  const line = text.slice(0, 2 * LONGEST_LINE);
  if (isContinuation) return HIDDEN;
  if (!speaksOfSecret(text)) return lineWithoutSecrets(line).replace(OPAQUE, HIDDEN);
  const name = /^[\s#;"<]*[a-z][a-z_.-]*(?=["\s=:>])/i.exec(line)?.[0];
  return name === undefined ? HIDDEN : `${name} ${HIDDEN}`;
}

interface Copy {
  bytes: Buffer;
  identity: readonly string[];
}

/**
 * Whether the receiver's own name or address would be `swapped` for the sender's, or else be `lost`. Installations
 * write their host's name into many files, so a name counts as lost only if the file would go.
 */
export function fateOfIdentity(receiver: Copy, sender: Copy): "swapped" | "lost" | null {
  const wordsOf = (own: Copy, peer: Copy): string[] => {
    const pattern = identityPattern(own.identity.filter((word) => !peer.identity.includes(word)));
    const theirs = new Set(settingLines(peer.bytes).match(pattern));
    return (
      settingLines(own.bytes)
        .match(pattern)
        ?.filter((word) => !theirs.has(word)) ?? []
    );
  };
  const lost = wordsOf(receiver, sender);
  // An index such as aliases.db notes the host that has made it, and works on any.
  if (lost.length === 0 || receiver.bytes.includes(0)) return null;
  if (wordsOf(sender, receiver).length > 0) return "swapped";
  return sender.bytes.length === 0 || lost.some((word) => /^[\d.]+$|:/.test(word)) ? "lost" : null;
}
