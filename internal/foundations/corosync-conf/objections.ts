/**
 * What Corosync refuses in a file that our ring can run on. Such files have been running, so the ring
 * starts with a warning; `corosync -t` fails as Corosync's does.
 */
import { checkIntegers, UNUSED_INTEGERS } from "./keys.ts";
import type { ConfMeaningError } from "./read.ts";
import { checkLoggers } from "./read-logging.ts";
import { type ConfOption, type ConfSection, optionValue } from "./tree.ts";
import { COMPRESSION_WORDS } from "./unsupported.ts";

const LONGEST_LINE_BYTES = 510;
const KEY = /^[\w.\-/:]{3,254}$/;

const WORDS = new Map<string, [words: string, complaint: string]>([
  ["totem.crypto_model", ["nss openssl", "Invalid crypto model. Should be nss or openssl"]],
  [
    "totem.knet_compression_model",
    [
      COMPRESSION_WORDS,
      "Invalid compression model. Should be zlib, lz4, lz4hc, lzo2, lzma, bzip2 or zstd",
    ],
  ],
  [
    "totem.interface.knet_transport",
    ["udp sctp", "Unrecognised knet_transport. expected 'udp' or 'sctp'"],
  ],
  ["system.qb_ipc_type", ["native shm socket", "Invalid system.qb_ipc_type"]],
  ["system.sched_rr", ["yes no", "Invalid system.sched_rr value"]],
  ["system.move_to_root_cgroup", ["yes no auto", "Invalid system.move_to_root_cgroup"]],
  ["system.allow_knet_handle_fallback", ["yes no", "Invalid system.allow_knet_handle_fallback"]],
]);

const REQUIRED = new Map([
  ["logging.logger_subsys.", "subsys"],
  ["logging.logging_daemon.", "name"],
]);

/** Those against single lines and sections. */
export function lineObjections(text: string, root: ConfSection): ConfMeaningError[] {
  const lines = text.split("\n");
  // As pasted from a web page.
  const pasted = lines.findIndex((line) => /^[^#:]*\u00a0/.test(line));
  const long = lines.findIndex((line) => Buffer.byteLength(line) > LONGEST_LINE_BYTES);
  const logging = checkLoggers(root);
  return [
    long < 0 ? null : { line: long + 1, message: "Line too long" },
    pasted < 0 ? null : { line: pasted + 1, message: "No-break space where a space belongs" },
    checkIntegers(root, UNUSED_INTEGERS),
    ...ofSection(root, ""),
    logging === null ? null : { line: null, message: logging, logging: true },
  ].filter((found) => found !== null);
}

function* ofSection(section: ConfSection, path: string): Generator<ConfMeaningError> {
  for (const option of section.options) {
    const message = ofOption(option, path);
    if (message !== null) yield { line: option.line, message };
  }
  const required = REQUIRED.get(path);
  if (required !== undefined && optionValue(section, required) === null) {
    yield { line: null, message: `No ${required} key in ${section.name} directive` };
  }
  for (const child of section.sections) yield* ofSection(child, `${path}${child.name}.`);
}

function ofOption({ name, value }: ConfOption, path: string): string | null {
  const key = path + name;
  if (!KEY.test(key))
    return `Can't store key "${key}" into icmap, returned error is CS_ERR_NAME_TOO_LONG`;
  if (path === "totem.interface.member." && name !== "memberaddr") {
    return "Only memberaddr is allowed in member section";
  }
  const rule = WORDS.get(key);
  return rule === undefined || rule[0].split(" ").includes(value) ? null : rule[1];
}
