/** The body that each chat service expects, and how it says that it has refused one. */
import { err, ok, printable, type Result } from "../../foundations/base/mod.ts";
import { bodyOf, type Report, subjectOf } from "./message.ts";

interface Format {
  /** Matches the path of the service's webhooks. */
  address?: RegExp;
  body(report: Report): object;
  /** The error in an answer that came with a status of success. */
  refusal?(answer: string): string | null;
}

const LONGEST_REFUSAL = 200;

/**
 * A text of more bytes loses its middle, because its end says what is wrong now.
 * A backtick would end a code block, and `<` begins a mention or a link.
 */
function inertText(report: Report, bytes: number = Infinity): string {
  const text = `${subjectOf(report)}\n\n${bodyOf(report)}`
    .replaceAll("`", "'")
    .replaceAll("<", "‹");
  const all = Buffer.from(text);
  if (all.length <= bytes) return text;
  const halves = [all.subarray(0, bytes / 2), all.subarray(-bytes / 2)];
  return halves.map((half) => half.toString().replaceAll("\uFFFD", "")).join("…\n…");
}

/** Chat systems apply no markup inside it. */
function codeBlock(report: Report, bytes?: number): string {
  return `\`\`\`\n${inertText(report, bytes)}\n\`\`\``;
}

/** For services that answer with JSON, in which a code other than 0 is an error. */
function byCode(code: string, text: string): (answer: string) => string | null {
  return (answer) => {
    try {
      const fields = JSON.parse(answer) as Record<string, unknown>;
      return Number(fields[code] ?? 0) === 0
        ? null
        : printable(`error ${fields[code]}: ${fields[text]}`, LONGEST_REFUSAL);
    } catch {
      return "its answer is not the JSON that this service sends";
    }
  };
}

/** Unlike a TextBlock, a TextRun is not read as Markdown. It still expands `{{DATE()}}`. */
function adaptiveCard(report: Report): object {
  const lines = inertText(report, 8_000).replaceAll("{{", "{ {").split("\n").filter(Boolean);
  const body = lines.map((text, index) => ({
    type: "RichTextBlock",
    spacing: index === 1 ? "Medium" : "None",
    inlines: [{ type: "TextRun", text, ...(index === 0 && { weight: "Bolder" }) }],
  }));
  const content = {
    $schema: "http://adaptivecards.io/schemas/adaptive-card.json",
    type: "AdaptiveCard",
    version: "1.2",
    body,
  };
  return {
    type: "message",
    attachments: [
      { contentType: "application/vnd.microsoft.card.adaptive", contentUrl: null, content },
    ],
  };
}

/** Chat systems show `text`; the other fields are for programs. */
const SLACK: Format = {
  body(report) {
    const { offset: _offset, ...data } = report;
    return { text: codeBlock(report), subject: subjectOf(report), body: bodyOf(report), ...data };
  },
};

const FORMATS = new Map<string, Format>(
  Object.entries({
    slack: SLACK,
    mattermost: SLACK,
    teams: {
      address: /\/workflows\/[^/]+\/triggers\/|\/webhookb2\//,
      body: adaptiveCard,
      // The older connectors report a failure in plain text.
      refusal: (answer) =>
        /delivery failed|returned HTTP error/i.test(answer)
          ? printable(answer, LONGEST_REFUSAL)
          : null,
    },
    discord: {
      address: /\/api\/(v\d+\/)?webhooks\/\d+\/[^/]+\/?$/,
      body: (report) => ({ content: codeBlock(report, 1_950), allowed_mentions: { parse: [] } }),
    },
    "google-chat": {
      address: /\/v1\/spaces\/[^/]+\/messages$/,
      body: (report) => ({ text: codeBlock(report, 4_000) }),
    },
    dingtalk: {
      address: /\/robot\/send$/,
      body: (report) => ({ msgtype: "text", text: { content: inertText(report, 4_000) } }),
      refusal: byCode("errcode", "errmsg"),
    },
    wecom: {
      address: /\/cgi-bin\/webhook\/send$/,
      body: (report) => ({ msgtype: "text", text: { content: inertText(report, 2_000) } }),
      refusal: byCode("errcode", "errmsg"),
    },
    feishu: {
      address: /\/open-apis\/bot\/v2\/hook\//,
      body: (report) => ({ msg_type: "text", content: { text: inertText(report, 8_000) } }),
      refusal: byCode("code", "msg"),
    },
  } satisfies Record<string, Format>),
);

/** The format that the option names, or else the one that the address shows. */
export function formatOf({ pathname }: URL, name?: string): Result<Format> {
  if (!name) return ok(FORMATS.values().find(({ address }) => address?.test(pathname)) ?? SLACK);
  const format = FORMATS.get(name.toLowerCase());
  return format
    ? ok(format)
    : err(`the option format must be one of ${[...FORMATS.keys()].join(", ")}`);
}
