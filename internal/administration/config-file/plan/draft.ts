/** Works a file into a copy of the CIB. */

import { err, ok, type Result } from "../../../foundations/base/mod.ts";
import { applyStopsIn, idIndex, sameElement } from "../../../foundations/cib/mod.ts";
import { type Element, xmlSafe } from "../../../foundations/xml/mod.ts";
import { isResource } from "../../pcs/mod.ts";
import { readConfiguration } from "../export.ts";
import { type Data, entriesOf, isMapping, type Mapping } from "../format/data.ts";
import { MASK } from "../mapping/attributes.ts";
import { applyFields, PLAIN_READER } from "../mapping/field.ts";
import { type Draft, Place } from "../mapping/place.ts";
import { resourceKey, resourcesIn } from "../mapping/resources.ts";
import { SECTIONS } from "../mapping/sections.ts";
import { readRecord } from "../record.ts";
import { resolveSecret, type SecretSource, type SecretTest } from "../secrets.ts";
import { attributesInUse, stateOrigin } from "../state.ts";
import { refuseLostGuards } from "./bans.ts";
import { equipmentIn } from "./protection.ts";
import { refuseLostState, renameResources } from "./rename.ts";

export interface DraftOptions {
  prune: boolean;
  withState?: boolean;
  source: SecretSource;
  isSecret: SecretTest;
  fileOf(reference: Mapping): string;
}

export interface Drafted extends Draft {
  /** The CIB as it is to be. */
  cib: Element;
  /** The CIB as it is, but with the new names and without the stops of an apply. */
  base: Element;
  /** The resources that are renamed, under their old names. */
  renamed: Element[];
  /** Their new names, by the old ones. */
  newNames: Map<string, string>;
  /** The resources that are deleted, as the CIB had them. */
  deleted: Element[];
  /** The values of the file's references, which no message may show. */
  secretValues: ReadonlySet<string>;
}

/** `before` must have the newest schema, and stays as it is. */
export function draftChange(before: Element, file: Mapping, options: DraftOptions): Drafted {
  const base = before.clone();
  for (const set of applyStopsIn(base)) set.remove();
  const { renamed, newNames, changes, remarks } = renameResources(
    base.ensure("configuration"),
    file,
  );
  const cib = base.clone();
  const configuration = cib.ensure("configuration");
  const existing = [...configuration.ensure("resources").walk()].filter(isResource);
  const secretValues = new Set<string>();
  const listed = new Set<string>();
  const draft: Draft = {
    prune: options.prune,
    equipment: file["scope"] === "services" ? equipmentIn(configuration) : null,
    withState: options.withState === true,
    changes,
    kept: [],
    remarks,
    settings: [],
    origins: new Map(),
    display: {
      ...PLAIN_READER,
      withMembers: false,
      value: (_owner, name, value) =>
        secretValues.has(value) || options.isSecret(name, value) ? MASK : value,
    },
    ids: new Set([...idIndex(configuration).keys(), ...namesIn(file)]),
    resources: new Map(existing.map((resource) => [resource.id, resource])),
    listed,
    attributesInUse: attributesInUse(configuration),
    record: readRecord(before),
    isUnset: (value) =>
      isMapping(value) && "env" in value && options.source.variable(String(value["env"])) === null,
    resolve: resolver(before, options, secretValues),
  };
  for (const { id, path } of resourcesIn(file["resources"])) {
    if (listed.has(id)) new Place(draft, { path }).error("another resource has the same name");
    listed.add(id);
  }
  if (draft.remarks.length > 0)
    return { ...draft, cib, base, renamed, newNames, deleted: [], secretValues };
  const groups = existing.filter(({ name }) => name === "group");
  const oldOrders = groups.map(memberIds);
  applyFields(SECTIONS, configuration, file, new Place(draft));
  const deleted = settleUnlisted(draft, configuration, existing);
  for (const [i, group] of groups.entries()) recordOrder(draft, group, oldOrders[i]!);
  refuseSharedChanges(draft, base, cib);
  refuseLostState(draft, base, deleted);
  refuseLostGuards(draft, before, cib);
  return { ...draft, cib, base, renamed, newNames, deleted, secretValues };
}

/** More than the ids of the file, which does no harm: a generated id only has to avoid them. */
function namesIn(data: Data, names: string[] = []): string[] {
  if (Array.isArray(data)) for (const item of data) namesIn(item, names);
  for (const [key, value] of entriesOf(data)) {
    names.push(key === "id" && typeof value === "string" ? value : key);
    namesIn(value, names);
  }
  return names;
}

function resolver(
  before: Element,
  { source, isSecret, fileOf }: DraftOptions,
  found: Set<string>,
): Draft["resolve"] {
  let current: ReturnType<typeof readConfiguration> | undefined;
  return (value): Result<string> => {
    if (!isMapping(value)) return ok(String(value));
    current ??= readConfiguration(before, { withState: true, isSecret });
    const secret = resolveSecret(value, source, current.secrets, fileOf(value));
    if (!secret.ok) return secret;
    found.add(secret.value);
    return xmlSafe(secret.value) === secret.value
      ? secret
      : err("the secret has a control character, which the CIB cannot store");
  };
}

function memberIds(wrapper: Element): string[] {
  return wrapper
    .elements()
    .filter(isResource)
    .map(({ id }) => id);
}

/** Keeps or deletes the resources that the file lacks, and returns the deleted ones. */
function settleUnlisted(draft: Draft, configuration: Element, existing: Element[]): Element[] {
  const unlisted = new Set(
    existing.filter(
      (resource) => !draft.origins.has(resource) && !draft.equipment?.has(resource.id),
    ),
  );
  for (const resource of unlisted) {
    const place = new Place(draft, { key: resourceKey(resource) });
    if (!unlisted.has(resource.parent!) || draft.prune) place.lacking(() => {});
  }
  if (!draft.prune) {
    refuseBrokenWrappers(draft, configuration);
    return [];
  }
  for (const resource of unlisted) if (!unlisted.has(resource.parent!)) resource.remove();
  for (const constraint of configuration.ensure("constraints").elements()) {
    const target = draft.resources.get(constraint.get("rsc") ?? "");
    if (stateOrigin(constraint) !== null && target !== undefined && unlisted.has(target))
      constraint.remove();
  }
  return [...unlisted];
}

/** Some changes cannot be made without deleting something. */
function refuseBrokenWrappers(draft: Draft, configuration: Element): void {
  for (const wrapper of [...configuration.ensure("resources").walk()].filter(isResource)) {
    const { name, id } = wrapper;
    const members = memberIds(wrapper);
    const place = draft.origins.get(wrapper) ?? new Place(draft);
    if (members.length === 0 && (name === "group" || name === "clone"))
      place.error(`the ${name} '${id}' would be left empty; --prune deletes it`);
    if (members.length > 1 && name !== "group")
      place.error(
        `the ${name} already has '${members[0]}', which the file lacks; --prune deletes it`,
      );
  }
}

function recordOrder(draft: Draft, group: Element, before: string[]): void {
  const after = memberIds(group);
  // Members that go, or that are added at the end, are in the list of changes already.
  const staying = before.filter((id) => after.includes(id));
  if (staying.some((id, position) => id !== after[position]))
    draft.origins.get(group)?.below("group").changed(before, after);
}

/** The file describes each user of a shared element apart, so it must not change the element. */
function refuseSharedChanges(draft: Draft, before: Element, after: Element): void {
  const references = [...after.ensure("configuration").walk()].flatMap(
    (each) => each.get("id-ref") ?? [],
  );
  for (const id of new Set(references)) {
    const [old, now] = [before.byId(id), after.byId(id)];
    if (old === null || (now !== null && sameElement(old, now))) continue;
    new Place(draft).error(
      `the file changes '${id}', which other parts of the CIB refer to by id-ref; make this change with 'pcs cluster edit' instead`,
    );
  }
}
