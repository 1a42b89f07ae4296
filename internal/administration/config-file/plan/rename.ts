/** Renames resources with their state, and refuses changes that would drop that state unnoticed. */
import { isTrue, parseBoolean } from "../../../foundations/base/mod.ts";
import {
  connectsToRemote,
  familyOf,
  isMoveOrBan,
  usualNvpairs,
} from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { Forecast } from "../../../reports/forecast/mod.ts";
import { isResource } from "../../pcs/mod.ts";
import { type Mapping, pathText, type Remark } from "../format/data.ts";
import type { Change, Draft } from "../mapping/place.ts";
import { kindOf, resourceKey, resourcesIn } from "../mapping/resources.ts";
import { writerOfSetting } from "../state.ts";
import { likenessOf } from "./twins.ts";

interface Renames {
  /** The resources under their old names. */
  renamed: Element[];
  newNames: Map<string, string>;
  changes: Change[];
  remarks: Remark[];
}

/** Carries out each `renamed-from` whose old name the configuration has, and whose new name it lacks. */
export function renameResources(configuration: Element, file: Mapping): Renames {
  const done: Renames = { renamed: [], newNames: new Map(), changes: [], remarks: [] };
  const all = [...resourcesIn(file["resources"])];
  const section = configuration.ensure("resources");
  for (const { id, entry, path } of all.filter(({ entry }) => "renamed-from" in entry)) {
    const from = String(entry["renamed-from"]);
    const refuse = (message: string): void =>
      void done.remarks.push({ severity: "error", path: [...path, "renamed-from"], message });
    if (
      all.some(
        (other) => other.id === from || (other.id !== id && other.entry["renamed-from"] === from),
      )
    ) {
      refuse(
        `the file also uses the name '${from}' for another resource; reuse a name only in a later apply`,
      );
      continue;
    }
    const old = section.byId(from);
    if (old === null || !isResource(old) || section.byId(id) !== null) continue;
    const obstacle = obstacleTo(old, kindOf(entry));
    if (obstacle !== null) refuse(obstacle);
    else {
      done.renamed.push(old.clone());
      done.changes.push({ action: "move", key: pathText(path), before: resourceKey(old) });
      done.newNames.set(from, id);
      old.set("id", id);
      for (const element of configuration.walk()) followRename(element, from, id);
    }
  }
  return done;
}

function obstacleTo(old: Element, kind: string): string | null {
  if (old.name !== kind) return `'${old.id}' is a ${old.name}, and this is a ${kind}`;
  if (kind !== "primitive") return null;
  if (connectsToRemote(old))
    return `'${old.id}' is also the name of a remote node; delete it, and create the new one`;
  return old.descendants("nvpair").some((pair) => pair.get("value") === "lrm://")
    ? `cibsecret keeps a secret on each node under the name '${old.id}'; run 'cibsecret unstash' before the rename, and 'cibsecret stash' after it`
    : null;
}

/** To the scheduler, a renamed resource is one that stops for good and another that starts. */
export function withNewNames(forecast: Forecast, newNames: ReadonlyMap<string, string>): Forecast {
  const outages = forecast.outages.map((outage) => {
    const returnsAs = newNames.get(outage.resource);
    if (returnsAs === undefined) return outage;
    const awaited = outage.part === "promoted" ? "promote" : "start";
    const returns = forecast.steps.some(
      ({ action, resource }) => action === awaited && resource === returnsAs,
    );
    return returns ? { ...outage, returnsAs } : outage;
  });
  return { ...forecast, outages };
}

function followRename(element: Element, from: string, to: string): void {
  // `pcs resource clear` finds a move or ban by its id.
  if (isMoveOrBan(element) && element.get("rsc") === from) {
    const name = new RegExp(
      `^(cli-\\w+-(?:rule-|expr-|lifetime-end-)?|pcs-relocate-)${RegExp.escape(from)}`,
    );
    for (const part of element.walk()) part.set("id", part.id.replace(name, `$1${to}`));
  }
  const keys = ["rsc", "with-rsc", "first", "then", "reference", "devices"];
  if (element.name === "resource_ref" || element.name === "obj_ref") keys.push("id");
  for (const key of keys.filter((each) => element.has(each)))
    element.set(
      key,
      element
        .get(key)!
        .split(",")
        .map((name) => (name === from ? to : name))
        .join(","),
    );
  const name = element.get("name") ?? "";
  if (element.name !== "nvpair" || writerOfSetting(element.parent!.parent!, name) === null) return;
  // Agents name what they know about their data after the resource.
  const form = AGENT_NAMES.find((each) => each.replace("*", from) === name);
  if (form !== undefined) element.set("name", form.replace("*", to));
}

const AGENT_NAMES = ["master-*", "*-data-status", "*_REPL_INFO", "rmq-node-attr-last-known-*"];

const RESTRAINTS: readonly [name: string, restrains: (value: string) => boolean][] = [
  ["target-role", (value) => /^(stopped|unpromoted|slave)$/i.test(value)],
  ["is-managed", (value) => parseBoolean(value) === false],
  ["maintenance", isTrue],
];

/**
 * A primitive loses the state of a group or clone that it leaves, and its own if it is deleted and
 * created under another name. `before` has the file's renames already.
 */
export function refuseLostState(
  { origins }: Draft,
  before: Element,
  deleted: readonly Element[],
): void {
  const configuration = before.ensure("configuration");
  const old = new Map(configuration.descendants("primitive").map((each) => [each.id, each]));
  const gone = new Map(
    deleted.flatMap(({ id }) => old.get(id) ?? []).map((each) => [likenessOf(each), each]),
  );
  const moves = Map.groupBy(configuration.descendants("rsc_location").filter(isMoveOrBan), (each) =>
    each.get("rsc"),
  );
  const reported = new Set<Element>();
  for (const [primitive, place] of origins) {
    if (primitive.name !== "primitive") continue;
    const was = old.get(primitive.id) ?? gone.get(likenessOf(primitive) ?? "");
    if (was === undefined) continue;
    const family = familyOf(primitive);
    const isSetNow = (name: string): boolean =>
      family.some((each) => usualNvpairs(each, "meta_attributes").has(name));
    for (const left of familyOf(was).filter(({ id }) => family.every((each) => each.id !== id))) {
      const meta = usualNvpairs(left, "meta_attributes");
      const lost = [
        ...RESTRAINTS.filter(
          ([name, restrains]) => restrains(meta.get(name) ?? "") && !isSetNow(name),
        ).map(([name]) => `${name}=${meta.get(name)}`),
        ...(moves.get(left.id) ?? []).map(({ id }) => id),
      ];
      if (lost.length === 0 || reported.has(left)) continue;
      reported.add(left);
      place.error(
        `would lose the state of '${left.id}' (${lost.join(", ")}). If you have renamed that ${left.name}, write 'renamed-from: ${left.id}' under its new name; otherwise end that state with pcs first`,
      );
    }
  }
}
