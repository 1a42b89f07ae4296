/** Secrets within free text: command lines, addresses, lines of a log. */

/** Stands in the place of a secret that was removed. */
export const HIDDEN = "**removed**";

/** Part of a name that says its value is a password or the like. */
const WORD =
  "(?:(?<!by|com)pass(?!ive|ed|ing|thr)|pwd|secret|token|cookie|credential|community|psk|" +
  "(?:api|access|auth|app|application|account|private|crypt|encryption|licen[cs]e|shared).?key|" +
  "(?:bind|root|admin|[_-])pw(?![a-z])|(?<=[_-])key(?![a-z]))";
export const PASSWORD_NAME = new RegExp(WORD, "i");

const NAME = `${WORD}[\\w-]{0,40}`;
/** A word as a shell reads it, with its quoted parts. */
export const VALUE = String.raw`(?:\\"[^"]*"|"(?:\\.|[^"\\])*"|'[^']*'|\\.|\S)+`;

/** Kind, what stands before the secret, and the secret. */
const FORMS = (
  [
    ["passwords in addresses", String.raw`://[^\s/:@]*:`, String.raw`\S{1,256}(?=@)`],
    // Oracle's USER/PASSWORD@DATABASE; not an image with its digest.
    [
      "passwords in addresses",
      String.raw`(?<![^\s="'])\w{1,64}/`,
      String.raw`[^\s/]{1,256}(?=@(?!sha256:))`,
    ],
    // A token in the place of the user's name.
    [
      "tokens in addresses",
      String.raw`\bhttps?://`,
      String.raw`[\w-]{16,256}(?=(?::[^\s/]{0,256})?@)`,
    ],
    // Web hooks have theirs in the path or the query.
    [
      "tokens in addresses",
      String.raw`\bhttps?://[^\s/?]{1,256}[/?]`,
      String.raw`[^\s"']{0,256}[\w-]{16}[^\s"']*`,
    ],
    ["authorization headers", String.raw`authorization: *\w+ +|\bbearer +`, String.raw`[^\s"']+`],
    ["named values in text", `${NAME}["'] value=`, VALUE],
    [
      "named values in text",
      String.raw`Setting (?!fail-count|last-failure|master-)\S{0,40}${NAME}\[[^\]]*\][^:]{0,80}: `,
      ".+",
    ],
    // `db:0` is an instance of a clone.
    ["named values in text", String.raw`${NAME}["']?\s*(?:=|:(?!\d{1,2}(?:_|\b)))\s*`, VALUE],
    ["passwords in command lines", String.raw`(?<!\w)-[\w-]{0,40}${NAME}\s+(?!--)`, VALUE],
    ["passwords in command lines", String.raw`(?<!\S)(?:-u\s*|--user[= ])["']?[^\s:%]+[:%]`, VALUE],
    // As mysql, ipmitool, redis-cli and the LDAP tools take it; not a port, an address or a path.
    [
      "passwords in command lines",
      String.raw`(?<![^\s"'])(?:-p\s*|-[aw]\s+)(?![-/]|\d{1,5}(?:[.:]\d+)*(?!\S))`,
      VALUE,
    ],
  ] as const
).map(([kind, before, secret]) => ({ kind, form: new RegExp(`(${before})(${secret})`, "gi") }));

/** `found` is told each secret and its kind. */
export function lineWithoutSecrets(
  line: string,
  found?: (kind: string, secret: string) => void,
): string {
  let text = line;
  for (const { kind, form } of FORMS) {
    text = text.replace(form, (_, before: string, secret: string) => {
      found?.(kind, secret.replace(/^["']+|["']+$/g, ""));
      return before + HIDDEN;
    });
  }
  return text;
}
