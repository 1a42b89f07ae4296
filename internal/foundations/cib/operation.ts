import { CRM_FEATURE_SET, err, ok, type Result } from "../base/mod.ts";
import { Element, findXPath, XPathLimitError } from "../xml/mod.ts";
import { isPrivileged } from "./acl.ts";
import { type View, viewOf } from "./acl-view.ts";
import { type ChangeBudget, ChangeLimitError } from "./change-budget.ts";
import { sameElement } from "./compare.ts";
import { Editor } from "./editor.ts";
import { type CibFailure, CibFailures } from "./failure.ts";
import { findDeletable, findReplaceable, updateMatch } from "./merge.ts";
import { applyPatch } from "./patch.ts";
import { elementsAtPlaces } from "./places.ts";
import { queryCib } from "./query.ts";
import type { CibOutcome, CibRequest, CibStamp } from "./request.ts";
import { findSection, sectionPath } from "./sections.ts";
import { hasSchemaBefore } from "./upgrade/schema-name.ts";
import { cibVersion, compareVersions } from "./version.ts";
import { refuseBeyondXmlLimits } from "./xml-limits.ts";

/** What a CIB must satisfy to be accepted; null, or why it is refused. */
export type CibCheck = (cib: Element, before: Element) => CibFailure | null;

export interface ApplyOptions {
  /** Schema validation; left out, everything well-formed is accepted. Not asked for status changes. */
  validate?: CibCheck;
  /** A request with the scope `status` counts as a status change, whatever it changes. */
  believesScope?: boolean;
  /** Turns a CIB into one of the newest schema; without it `upgrade` is refused. */
  upgrade?: (cib: Element) => Result<Element, unknown>;
  /** Whether a change is within the rights of the request's user; only asked when one is named. */
  authorize?: (
    before: Element,
    after: Element,
    user: string,
    groups?: string[],
  ) => CibFailure | null;
  /** Only tells what would come of it: the CIB stays as it is, parent links too. */
  dryRun?: boolean;
  /** Limits the work. For a trial on one node: members of older versions have no such limit. */
  budget?: ChangeBudget;
  /** False places what a patch moves as version 0.1.0 did. */
  movesAside?: boolean;
  /** Deleting a `cib` without a scope deletes each whole section in it, as in version 0.1.0. */
  deletesSections?: boolean;
  /** A user's change must leave a CIB that can be parsed. */
  keepsXmlLimits?: boolean;
  /** Hides what the user may not read. */
  readable?: (cib: Element, user: string, groups?: string[]) => Element | null;
  /** Finds what a change's XPath means, for one who does not want it held to the user's view. */
  select?: (cib: Element, xpath: string) => Element[];
}

/** How a change finds its objects. */
interface Sight {
  /** Null: everything is seen. */
  view: View | null;
  select(xpath: string): Element[];
}

interface Step {
  failure: CibFailure | null;
  output?: Element | null;
  /** Around a part that was replaced: that counts as a change even if it is as it was. */
  around?: Element;
}

type Applied = Result<CibOutcome, CibFailure & { output: Element | null }>;

const DONE: Step = { failure: null };

/**
 * Carries out one request on a CIB: a pure function, so that every node that applies the same
 * requests in the same order holds the same CIB.
 *
 * The result shares unchanged elements with `cib` (see {@link Editor} for what that means for the
 * given document's parent links); a refused request and a query leave `cib` entirely alone.
 */
export function applyCibRequest(
  cib: Element,
  request: CibRequest,
  options: ApplyOptions = {},
): Applied {
  try {
    return carryOut(cib, request, options);
  } catch (error) {
    if (!(error instanceof XPathLimitError || error instanceof ChangeLimitError)) throw error;
    return err({ ...CibFailures.tooCostly, message: error.message, output: null });
  }
}

function carryOut(cib: Element, request: CibRequest, options: ApplyOptions): Applied {
  const refuse = (failure: CibFailure, output: Element | null = null) =>
    err({ ...failure, output });
  const user = restrictedUser(request.user);
  if (request.operation === "query") {
    const visible = user === null ? cib : (options.readable?.(cib, user, request.groups) ?? null);
    if (visible === null) return refuse(CibFailures.accessDenied);
    const found = queryCib(visible, request);
    if (found === null) return refuse(CibFailures.noObject);
    return ok({ cib, changed: false, configChanged: false, output: found });
  }
  if (hasOutdatedMatches(cib, request, options)) return refuse(CibFailures.oldData);
  if (request.input !== undefined) options.budget?.spendOnInput(request.input);
  const sight = sightOf(cib, request, options);
  if (isBlind(sight, request)) return refuse(CibFailures.accessDenied);
  const editor = new Editor(cib, options.budget);
  const step = change(editor, request, options, sight);
  if (step.failure !== null) return refuse(step.failure, step.output ?? null);
  const output = step.output ?? null;
  const around = step.around ?? null;
  const unchanged =
    !editor.changed || (mayPutBack(request, sight) && sameElement(cib, editor.root));
  // One who may only read must not count the epoch up by putting back what is there.
  if (unchanged && (around === null || sight.view !== null)) {
    return ok({ cib, changed: false, configChanged: false, output });
  }
  const configChanged =
    (around !== null && isInConfiguration(around)) || configurationDiffers(cib, editor.root);
  const refused = finish(editor, cib, request, { ...options, configChanged }, user);
  if (refused !== null) return refuse(refused);
  return ok({
    cib: options.dryRun === true ? cib : editor.commit(),
    changed: true,
    configChanged,
    output,
  });
}

function restrictedUser(user: string | undefined): string | null {
  return user === undefined || isPrivileged(user) ? null : user;
}

function hasOutdatedMatches(
  cib: Element,
  { matchedIn }: CibRequest,
  { select }: ApplyOptions,
): boolean {
  return select === undefined && matchedIn !== undefined && matchedIn !== cib.get("epoch");
}

function sightOf(cib: Element, request: CibRequest, { select }: ApplyOptions): Sight {
  if (select !== undefined) return { view: null, select: (xpath) => select(cib, xpath) };
  const { user, groups, matches } = request;
  const view = user === undefined ? null : viewOf(cib, user, groups);
  if (matches !== undefined) return { view, select: () => elementsAtPlaces(cib, matches) };
  return { view, select: (xpath) => view?.select(xpath) ?? findXPath(cib, xpath) ?? [] };
}

/** The request is about what its user cannot see. */
function isBlind({ view }: Sight, { input, operation }: CibRequest): boolean {
  const merged = operation === "modify" || operation === "create";
  return (
    view !== null && (view.root === null || (input !== undefined && view.guessedAt(input, merged)))
  );
}

/** Some operations write whether or not it differs. A merge that undoes itself would pass any ACL. */
function mayPutBack({ operation }: CibRequest, { view }: Sight): boolean {
  return view !== null || ["replace", "apply_patch", "erase"].includes(operation);
}

function isInConfiguration(element: Element): boolean {
  return element.name === "configuration" || element.ancestor("configuration") !== null;
}

function configurationDiffers(before: Element, after: Element): boolean {
  const [a, b] = [before.first("configuration"), after.first("configuration")];
  if (a === b) return false;
  return a === null || b === null || !sameElement(a, b);
}

/** Counts the version on, checks it, the rights and the schema, and stamps the root. */
function finish(
  editor: Editor,
  before: Element,
  request: CibRequest,
  options: ApplyOptions & { configChanged: boolean },
  user: string | null,
): CibFailure | null {
  const [old, now] = [cibVersion(before), cibVersion(editor.root)];
  const backwards = compareVersions({ ...now, numUpdates: 0 }, { ...old, numUpdates: 0 }) < 0;
  if (backwards) return CibFailures.oldData;
  const limited = options.keepsXmlLimits === true && request.user !== undefined;
  const beyond = limited ? refuseBeyondXmlLimits(editor) : null;
  if (beyond !== null) return beyond;
  const root = editor.editable(editor.root);
  if (user !== null) {
    const denied = options.authorize?.(before, root, user, request.groups) ?? null;
    if (options.authorize === undefined) return CibFailures.accessDenied;
    if (denied !== null) return denied;
  }
  const { configChanged } = options;
  if (configChanged) {
    root.set("epoch", String(now.epoch + 1)).set("num_updates", "0");
  } else {
    root.set("num_updates", String(now.numUpdates + 1));
  }
  const { stamp } = request;
  if (configChanged && stamp !== undefined) putStamp(root, stamp);
  if (request.scope === "status" && (options.believesScope || sameButStatus(before, root)))
    return null;
  return options.validate?.(root, before) ?? null;
}

/** The oldest schema allows only the time. No digest covers these, so members may differ in them. */
function putStamp(root: Element, stamp: CibStamp): void {
  const timeOnly = hasSchemaBefore(root, 1, 2);
  // Performance Co-Pilot reads the time from the sixth attribute, where Pacemaker has it.
  const later = root.has("cib-last-written") ? [] : root.attributeNames().slice(5);
  const moved = later.map((name) => [name, root.get(name)!] as const);
  for (const name of later) root.unset(name);
  root.set("cib-last-written", stamp.lastWritten);
  for (const [name, value] of moved) root.set(name, value);
  for (const part of ["origin", "client", "user"] as const) {
    if (timeOnly) root.unset(`update-${part}`);
    else root.set(`update-${part}`, stamp[part]);
  }
}

/** A patch or an XPath reaches beyond the scope that its request names. */
function sameButStatus(before: Element, after: Element): boolean {
  const [old, now] = [before.elements(), after.elements()];
  const same = (a: Element, b: Element): boolean =>
    a === b || (a.name === "status" && b.name === "status");
  return old.length === now.length && old.every((section, index) => same(section, now[index]!));
}

function change(editor: Editor, asked: CibRequest, options: ApplyOptions, sight: Sight): Step {
  const request = narrowed(asked);
  switch (request.operation) {
    case "create":
      return create(editor, request, sight);
    case "modify":
      return modify(editor, request, sight);
    case "delete":
    case "delete_all":
      return remove(editor, request, options, sight);
    case "replace":
      return replace(editor, request, sight);
    case "erase":
      return erase(editor);
    case "bump":
      return raise(editor, "epoch");
    case "apply_patch": {
      if (request.input === undefined) return { failure: CibFailures.invalid };
      return { failure: applyPatch(editor, request.input, options, sight.view?.unseen) };
    }
    case "upgrade":
      return upgrade(editor, options);
    case "query":
      return { failure: CibFailures.invalid };
  }
}

/** Of a whole CIB only the section counts that the request is for. */
function narrowed(request: CibRequest): CibRequest {
  const { input, xpath } = request;
  const scope = scopeOf(request);
  if (scope === undefined || xpath !== undefined || input?.name !== "cib") return request;
  const { input: _, ...rest } = request;
  const section = findSection(input, scope);
  return section === null ? rest : { ...rest, input: section };
}

/** The section asked for, `undefined` for the whole CIB. */
function scopeOf(request: CibRequest): string | undefined {
  return request.scope === "all" ? undefined : request.scope;
}

function create(editor: Editor, request: CibRequest, sight: Sight): Step {
  const { input } = request;
  if (input === undefined) return { failure: CibFailures.invalid };
  const scope = scopeOf(request);
  const whole = scope === undefined || scope === "cib" || input.name === "cib";
  if (whole && request.xpath === undefined) {
    const { scope: _, ...rest } = request;
    return modify(editor, rest, sight);
  }
  // As the original: creating does not look at an XPath, it then adds to the root.
  const section = findSection(editor.root, scope);
  const objects = input.name === scope ? input.elements() : [input];
  for (const object of objects) {
    const failure = createObject(editor, section, object);
    if (failure !== null) return { failure, output: failedUpdate(object, failure) };
  }
  return DONE;
}

function createObject(editor: Editor, section: Element | null, object: Element): CibFailure | null {
  if (section === null) return CibFailures.invalid;
  const id = object.get("id");
  const inside = editor.current(section);
  editor.budget?.spendOnScan(inside);
  const taken = id === null ? inside.first(object.name) : inside.child(object.name, id);
  if (taken !== null) return CibFailures.exists;
  editor.insert(section, object.clone());
  return null;
}

function failedUpdate(object: Element, failure: CibFailure): Element {
  const update = new Element("failed_update", {});
  if (object.has("id")) update.set("id", object.id);
  update.set("object-type", object.name).set("operation", "cib_create");
  update.set("reason", failure.message).append(object.clone());
  return new Element("failed", {}, [update]);
}

function modify(editor: Editor, request: CibRequest, sight: Sight): Step {
  const { input } = request;
  if (input === undefined) return { failure: CibFailures.invalid };
  const scores = request.scoreUpdate === true;
  if (request.xpath !== undefined) {
    const matches = sight.select(request.xpath);
    if (matches.length === 0) return { failure: CibFailures.noObject };
    const found = updateMatch(editor, matches[0]!, input, scores);
    return found ? DONE : { failure: CibFailures.noObject };
  }
  const scope = scopeOf(request);
  let section = findSection(editor.root, scope);
  if (section === null) {
    // A section that is not there yet is made, below the part of its path that is.
    const path = sectionPath(scope);
    const parent = findSection(editor.root, path.length > 1 ? path[0] : undefined);
    if (parent === null) return { failure: CibFailures.invalid };
    section = new Element(path.at(-1)!);
    editor.insert(parent, section);
  }
  if (updateMatch(editor, section, input, scores)) return DONE;
  if (request.allowCreate !== true) return { failure: CibFailures.noObject };
  editor.insert(section, input.clone());
  return DONE;
}

function remove(editor: Editor, request: CibRequest, options: ApplyOptions, sight: Sight): Step {
  const { input } = request;
  if (request.xpath !== undefined) {
    const matches = sight.select(request.xpath);
    const victims = request.operation === "delete_all" ? outermost(matches) : matches.slice(0, 1);
    for (const victim of victims) {
      if (victim.parent === null) return { failure: CibFailures.invalid };
      editor.remove(victim);
    }
    return DONE;
  }
  if (input === undefined) return { failure: CibFailures.invalid };
  const section = findSection(editor.root, scopeOf(request));
  if (section === null) return DONE;
  const scoped = scopeOf(request) !== undefined || options.deletesSections === true;
  const wanted = scoped && input.name === section.name ? input.elements() : [input];
  editor.budget?.spendOnSearches(section, wanted.length);
  for (const each of wanted) {
    const hidden = (element: Element): boolean => sight.view?.hides(element, each) === true;
    const victim = findDeletable(editor.current(section), each, hidden);
    if (victim !== null && victim !== editor.root) editor.remove(victim);
  }
  return DONE;
}

/** Matches that lie in no other match. */
function outermost(matches: Element[]): Element[] {
  const all = new Set(matches);
  return matches.filter((match) => {
    for (let up = match.parent; up !== null; up = up.parent) if (all.has(up)) return false;
    return true;
  });
}

function replace(editor: Editor, request: CibRequest, sight: Sight): Step {
  const { input } = request;
  if (input === undefined) return { failure: CibFailures.invalid };
  if (request.xpath !== undefined) {
    const match = sight.select(request.xpath)[0];
    if (match === undefined) return { failure: CibFailures.noObject };
    if (match.parent === null) return { failure: CibFailures.invalid };
    const { parent } = match;
    editor.remove(match);
    editor.insert(parent, input.clone());
    return { failure: null, around: parent };
  }
  if (input.name === "cib") {
    if (compareVersions(cibVersion(input), cibVersion(editor.root)) < 0) {
      return { failure: CibFailures.oldData };
    }
    editor.setRoot(input.clone());
    return DONE;
  }
  const scope = scopeOf(request);
  const section = findSection(editor.root, scope === input.name ? undefined : scope);
  const target = section === null ? null : findReplaceable(section, input);
  if (target === null) return { failure: CibFailures.noObject };
  const around = target.parent ?? target;
  if (!sameElement(target, input)) editor.replace(target, input.clone());
  return { failure: null, around };
}

function erase(editor: Editor): Step {
  const old = editor.root;
  const sections = ["crm_config", "nodes", "resources", "constraints"];
  const configuration = new Element("configuration");
  for (const name of sections) configuration.append(new Element(name));
  const empty = new Element("cib", {}, [configuration, new Element("status")]);
  for (const name of ["crm_feature_set", "validate-with", "epoch", "num_updates", "admin_epoch"]) {
    const value = old.get(name) ?? (name === "crm_feature_set" ? CRM_FEATURE_SET : null);
    if (value !== null) empty.set(name, value);
  }
  for (const [name, value] of old.entries()) if (!empty.has(name)) empty.set(name, value);
  editor.setRoot(empty);
  return raise(editor, "admin_epoch");
}

function raise(editor: Editor, counter: "epoch" | "admin_epoch"): Step {
  const version = cibVersion(editor.root);
  const value = counter === "epoch" ? version.epoch : version.adminEpoch;
  editor.editable(editor.root).set(counter, String(value + 1));
  return DONE;
}

function upgrade(editor: Editor, options: ApplyOptions): Step {
  if (options.upgrade === undefined) return { failure: CibFailures.notSupported };
  const upgraded = options.upgrade(editor.root);
  if (!upgraded.ok) return { failure: CibFailures.transformFailed };
  if (upgraded.value.get("validate-with") === editor.root.get("validate-with")) return DONE;
  const root = upgraded.value === editor.root ? upgraded.value.clone() : upgraded.value;
  // A new schema is a new era of the configuration: its counting starts again, with 1 as in the
  // original, and goes on from there with what this request itself counts for.
  root.set("admin_epoch", String(cibVersion(root).adminEpoch + 1));
  root.set("epoch", "1").set("num_updates", "1");
  editor.setRoot(root);
  return DONE;
}
