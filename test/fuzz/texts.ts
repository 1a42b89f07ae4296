/** The languages that administrators write. What is accepted is also used, as a daemon would. */
import assert from "node:assert";
import { parseRule } from "../../internal/administration/pcs/rule/parse.ts";
import { schedule } from "../../internal/engine/scheduler/mod.ts";
import { PosixPattern } from "../../internal/foundations/base/mod.ts";
import * as cib from "../../internal/foundations/cib/mod.ts";
import {
  confToCmap,
  parseConf,
  printConf,
  readConf,
} from "../../internal/foundations/corosync-conf/mod.ts";
import {
  decodeXml,
  type Element,
  findXPath,
  parseXml,
  printXml,
  XPathLimitError,
} from "../../internal/foundations/xml/mod.ts";
import { refusing, type Target } from "./mutator.ts";
import * as samples from "./samples.ts";

const NOW = 1_714_990_272;

function element(text: string): Element {
  const parsed = parseXml(text);
  assert(parsed.ok, "XML that we made cannot be read");
  return parsed.value;
}
const document = element(samples.CIB);

const corosyncConf: Target = (change) => {
  const tree = parseConf(change.text(samples.COROSYNC_CONF));
  if (!tree.ok) return false;
  printConf(tree.value);
  return readConf(tree.value).ok && confToCmap(tree.value).size > 0;
};

const xml: Target = (change) => {
  const valid = change.pick(samples.XML);
  const text = decodeXml(
    change.chance(0.2) ? change.bytes(Buffer.from(valid)) : Buffer.from(change.text(valid)),
  );
  const parsed = text.ok ? parseXml(text.value) : text;
  // What one node accepts and prints, the others must be able to read.
  if (parsed.ok) element(printXml(parsed.value));
  return parsed.ok;
};

const wholeCib: Target = (change) => {
  const changed = change.tree(document);
  if (cib.validateCib(changed) !== null) return false;
  const upgraded = cib.upgradeCib(changed);
  if (upgraded.ok) schedule(upgraded.value, { nowMs: NOW * 1000 });
  return upgraded.ok;
};

const PATCH = cib.diffCib(
  document,
  element(
    samples.CIB.replace('epoch="1"', 'epoch="2"')
      .replace('id="m1"', 'id="m2"')
      .replace("10s", "5s"),
  ),
)!;

const patch: Target = (change) =>
  cib.applyCibRequest(document.clone(), { operation: "apply_patch", input: change.tree(PATCH) }).ok;

const xpath: Target = (change) =>
  refusing(
    XPathLimitError,
    () => findXPath(document, change.text(change.pick(samples.XPATHS))) !== null,
  );

const pattern: Target = (change) => {
  const compiled = PosixPattern.compile(change.text(change.pick(samples.PATTERNS)));
  if (compiled.ok) compiled.value.exec(change.pick(["rsc-12-web", "a".repeat(60), ""]));
  return compiled.ok;
};

const rules: Target = (change) => {
  const rule = change.tree(element(`<rule id="r">${change.pick(samples.EXPRESSIONS)}</rule>`));
  return cib.evaluateRule(rule, {
    now: cib.fromEpoch(NOW),
    nodeAttribute: () => change.text("1.10"),
  });
};

const dates: Target = (change) => {
  const context = { now: NOW, localOffset: 3600 };
  const text = change.text(`${change.pick(samples.DATES)}/${change.pick(samples.DURATIONS)}`);
  const [start = "", length = ""] = text.split("/");
  cib.parseInterval(text, context);
  cib.parseIntervalMs(length);
  const [date, duration] = [cib.parseDate(start, context), cib.parseDuration(length)];
  if (date === null || duration === null) return false;
  cib.formatDuration(duration);
  for (const move of [cib.addDuration, cib.subtractDuration])
    cib.formatDate(move(date, duration), "calendar", true);
  return true;
};

const pcsRules: Target = (change) => parseRule(change.text(change.pick(samples.PCS_RULES))).ok;

export const textTargets = {
  "corosync-conf": corosyncConf,
  xml,
  cib: wholeCib,
  patch,
  xpath,
  pattern,
  rules,
  dates,
  "pcs-rules": pcsRules,
};
