/** The sections of the file, and the smaller ones in full. */
import { didYouMean } from "../../../foundations/base/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import { entriesOf, type Mapping, unlessEmpty } from "../format/data.ts";
import { attribute, attributes, list, references, secretAttribute, single } from "./attributes.ts";
import { constraints, words } from "./constraints.ts";
import { listed, named, optionalId } from "./entries.ts";
import {
  addElement,
  applyFields,
  type Field,
  type Fields,
  inside,
  nested,
  readFields,
} from "./field.ts";
import { resources, templates } from "./resources.ts";
import { settings } from "./settings.ts";

const node: Fields = {
  // Both are fixed once the node has an entry.
  type: {
    covers: ["@type", "@uname"],
    read: (element) => (element.get("type") === "remote" ? "remote" : undefined),
    apply: () => {},
  },
  ...attributes("description", "score"),
  attributes: settings("instance_attributes"),
  utilization: settings("utilization"),
};

/** Nodes come from corosync.conf: the file neither adds nor deletes one. */
const nodes: Field = {
  covers: ["node"],
  read: (section, reader) =>
    unlessEmpty(
      Object.fromEntries(
        section
          .elements("node")
          .map((each) => [each.get("uname"), unlessEmpty(readFields(node, each, reader))])
          .filter(([, entry]) => entry !== undefined),
      ),
    ),
  apply(section, wanted, place) {
    const known = new Map(section.elements("node").map((each) => [each.get("uname") ?? "", each]));
    const entries = new Map(entriesOf(wanted) as [string, Mapping][]);
    for (const [name, element] of known)
      applyFields(node, element, entries.get(name) ?? {}, place.below(name));
    for (const [name, entry] of entries) {
      if (known.has(name)) continue;
      const added = new Element("node", { id: name, uname: name, type: "remote" });
      if (entry["type"] === "remote") addElement(node, section, added, entry, place.below(name));
      else {
        const advice =
          didYouMean(name, [...known.keys()]) ??
          "add it with 'pcs cluster node add', or give it 'type: remote' if it is a remote node";
        place.below(name).error(`the cluster has no such node; ${advice}`);
      }
    }
  },
};

const fencingLevels = listed({
  tag: "fencing-level",
  fields: {
    level: attribute("index"),
    node: attribute("target"),
    "node-pattern": attribute("target-pattern"),
    "node-attribute": attribute("target-attribute"),
    "node-value": attribute("target-value"),
    devices: attribute("devices", { read: (level) => level.get("devices")?.split(",") }),
  },
  name: (entry) =>
    words(
      entry["level"],
      "of",
      entry["node"] ?? entry["node-pattern"] ?? `${entry["node-attribute"]}=${entry["node-value"]}`,
    ),
  id: ({ node, level }) => `fl-${node ?? "nodes"}-${level}`,
});

const alertSettings: Fields = {
  ...attributes("description"),
  parameters: settings("instance_attributes"),
  meta: settings("meta_attributes"),
};

function selectedAttributes(alert: Element): Element | null {
  return alert.first("select")?.first("select_attributes") ?? null;
}

const alert: Fields = {
  ...attributes("path"),
  ...alertSettings,
  events: single({
    covers: ["select"],
    read: (element) =>
      element
        .first("select")
        ?.elements()
        .map(({ name }) => name.replace("select_", "")),
    write(element, events) {
      const old = element.first("select")?.remove();
      if (events === undefined) return;
      const select = element.append(new Element("select"));
      for (const tag of (events as string[]).map((event) => `select_${event}`))
        select.append(old?.first(tag)?.remove() ?? new Element(tag));
    },
  }),
  "attribute-names": single({
    covers: [],
    read: (element) =>
      unlessEmpty(
        (selectedAttributes(element)?.elements() ?? []).map((each) => each.get("name") ?? ""),
      ),
    write(element, names = [], place) {
      const holder = selectedAttributes(element);
      if (holder === null)
        return place.error(
          "has an effect only if the alert's events include 'attributes'; add it there",
        );
      for (const old of holder.elements()) old.remove();
      for (const name of names as string[])
        holder.append(
          new Element("attribute", { id: place.allocate(`${element.id}-${name}`), name }),
        );
    },
  }),
  recipients: listed({
    tag: "recipient",
    fields: {
      id: optionalId(/-recipient(-\d+)?$/),
      value: secretAttribute("value"),
      ...alertSettings,
    },
    // The address may be secret, so it cannot serve as the name.
    name: ({ description }) => words(description),
    identity({ value = "" }, { resolve }) {
      const address = resolve(value);
      return address.ok ? address.value : "";
    },
    id: (_, { id }) => `${id}-recipient`,
  }),
};

const tagMembers = references("obj_ref");

/** A tag is a bare list of names. */
const tags: Field = {
  covers: ["tag"],
  read: (section, reader) =>
    unlessEmpty(
      Object.fromEntries(
        section.elements("tag").map((tag) => [tag.id, tagMembers.read(tag, reader)]),
      ),
    ),
  apply(section, wanted, place) {
    const left = new Map(section.elements("tag").map((tag) => [tag.id, tag]));
    for (const [id, names] of entriesOf(wanted)) {
      const tag = left.get(id) ?? section.append(new Element("tag", { id }));
      left.delete(id);
      place.below(id).origin(tag);
      tagMembers.apply(tag, names, place.below(id));
    }
    for (const [id, tag] of left) place.below(id).lacking(() => tag.remove(), id);
  },
};

const account: Fields = { ...attributes("name"), roles: references("role") };

const acls = nested({
  roles: named(
    "acl_role",
    {
      ...attributes("description"),
      permissions: list(
        "acl_permission",
        "permission",
        attributes("kind", "xpath", "reference", "object-type", "attribute", "description"),
      ),
    },
    true,
  ),
  users: named("acl_target", account, true),
  groups: named("acl_group", account, true),
});

/** Templates and resources are two keys of the file and one section of the CIB. */
function inResources(field: Field): Field {
  return inside("resources", { ...field, covers: [...templates.covers, ...resources.covers] });
}

/** The fields of `<configuration>`. */
export const SECTIONS: Fields = {
  properties: inside("crm_config", settings("cluster_property_set")),
  "resource-defaults": inside("rsc_defaults", settings("meta_attributes")),
  "operation-defaults": inside("op_defaults", settings("meta_attributes")),
  nodes: inside("nodes", nodes),
  templates: inResources(templates),
  resources: inResources(resources),
  constraints: inside("constraints", constraints),
  "fencing-levels": inside("fencing-topology", fencingLevels),
  alerts: inside("alerts", named("alert", alert)),
  tags: inside("tags", tags),
  acls: inside("acls", acls),
};
