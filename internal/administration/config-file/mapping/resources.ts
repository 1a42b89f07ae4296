/** Primitives, templates, groups, clones and bundles. A resource keeps its element when it moves. */
import { parseIntervalMs } from "../../../foundations/cib/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import { defaultInterval, fullName, isResource, parseAgentName } from "../../pcs/mod.ts";
import { type Data, entriesOf, type Mapping, type Path, unlessEmpty } from "../format/data.ts";
import {
  attribute,
  attributes,
  flag,
  list,
  secretAttribute,
  setAttribute,
  single,
} from "./attributes.ts";
import { role, roleWord, words } from "./constraints.ts";
import { listed, named } from "./entries.ts";
import {
  addElement,
  applyFields,
  child,
  type Field,
  type Fields,
  inside,
  readFields,
} from "./field.ts";
import type { Place } from "./place.ts";
import { settings } from "./settings.ts";

export function agentOf(element: Element): string | undefined {
  const [standard, type] = [element.get("class"), element.get("type")];
  if (standard === null || type === null) return undefined;
  return fullName({ standard, provider: element.get("provider"), type });
}

/** What the file lacks here goes without `--prune`, as when `template` takes the place of `agent`. */
function replacing(field: Field): Field {
  return {
    ...field,
    apply: (element, wanted, place) => field.apply(element, wanted, place.whole()),
  };
}

const agent = single({
  covers: ["@class", "@provider", "@type"],
  read: agentOf,
  write(element, value) {
    const name = value === undefined ? null : parseAgentName(String(value));
    setAttribute(element, "class", name?.standard);
    setAttribute(element, "provider", name?.provider ?? undefined);
    setAttribute(element, "type", name?.type);
  },
});

function intervalOf({ name, interval }: Mapping): string {
  return String(interval ?? defaultInterval(String(name)));
}

const enabledFlag = flag("enabled");

/** `pcs resource unmanage --monitor` disables operations, so this is state. */
const enabled: Field = {
  covers: enabledFlag.covers,
  read(operation, reader) {
    const value = enabledFlag.read(operation, reader);
    if (value === undefined || reader.withState) return value;
    reader.skip(operation, `enabled=${value}`);
    return undefined;
  },
  apply(operation, wanted, place) {
    if (wanted !== undefined || place.draft.withState) enabledFlag.apply(operation, wanted, place);
  },
};

const interval = attribute("interval", {
  same: (a, b) => parseIntervalMs(a) === parseIntervalMs(b),
  fallback: intervalOf,
});

const operationList = inside(
  "operations",
  listed({
    tag: "op",
    fields: {
      ...attributes("name"),
      interval: {
        ...interval,
        read(operation, reader) {
          const value = String(interval.read(operation, reader));
          return operation.get("name") !== "monitor" && parseIntervalMs(value) === 0
            ? undefined
            : value;
        },
      },
      ...attributes("timeout"),
      role: role("role"),
      ...attributes("on-fail", "start-delay", "interval-origin"),
      "record-pending": flag("record-pending"),
      enabled,
      ...attributes("description"),
      parameters: settings("instance_attributes"),
      meta: settings("meta_attributes"),
    },
    name(entry) {
      const seconds = (parseIntervalMs(intervalOf(entry)) ?? 0) / 1000;
      return words(entry["name"], roleWord(entry["role"]), seconds === 0 ? "" : `${seconds}s`);
    },
    similar: ({ name, role }) => words(name, roleWord(role)),
    id: (entry, { parent }) => `${parent?.id}-${entry["name"]}-interval-${intervalOf(entry)}`,
  }),
);

/** Without the key a resource keeps its operations, unless `addAgentDefaults` has filled the key in; `[]` says none. */
const operations: Field = {
  covers: operationList.covers,
  read: (element, reader) => operationList.read(element, reader) ?? [],
  apply(element, wanted, place) {
    if (wanted !== undefined) operationList.apply(element, wanted, place);
  },
};

const anyResource: Fields = {
  ...attributes("description"),
  parameters: settings("instance_attributes"),
  meta: settings("meta_attributes"),
};

const withAgent: Fields = { ...anyResource, utilization: settings("utilization"), operations };

const container: Fields = {
  ...attributes("image", "replicas", "replicas-per-host", "promoted-max"),
  "run-command": secretAttribute("run-command"),
  ...attributes("network"),
  options: secretAttribute("options"),
};

const members: Field = {
  covers: ["primitive", "group", "clone", "bundle"],
  read(parent, reader) {
    if (!reader.withMembers) return undefined;
    const entries = parent
      .elements()
      .filter(isResource)
      .map((each) => [each.id, readFields(FIELDS[each.name as Kind], each, reader)]);
    return Object.fromEntries(entries);
  },
  apply: applyMembers,
};

type Kind = "primitive" | "group" | "clone" | "bundle";

const FIELDS: Record<Kind, Fields> = {
  primitive: {
    agent: replacing(agent),
    template: replacing(attribute("template")),
    ...withAgent,
  },
  group: { ...anyResource, group: members },
  clone: { ...anyResource, clone: members },
  bundle: {
    ...anyResource,
    podman: replacing(child("podman", container)),
    docker: replacing(child("docker", container)),
    network: child("network", {
      ...attributes("ip-range-start", "control-port", "host-interface", "host-netmask"),
      "add-host": flag("add-host"),
      ports: list("port-mapping", "port-map", attributes("port", "internal-port", "range")),
    }),
    storage: inside(
      "storage",
      list(
        "storage-mapping",
        "storage-map",
        attributes("source-dir", "source-dir-root", "target-dir", "options"),
      ),
    ),
    bundle: members,
  },
};

/** The parameters and operations of one agent mean nothing to another. */
const WITH_NEW_AGENT: Fields = {
  ...FIELDS.primitive,
  parameters: replacing(settings("instance_attributes")),
  operations: replacing(operations),
};

/** An entry of the file has the key of its kind, with its members below it; a primitive has none. */
export function kindOf(entry: Mapping): Kind {
  return (["group", "clone", "bundle"] as const).find((kind) => kind in entry) ?? "primitive";
}

/** Every resource of a file, members too. */
export function* resourcesIn(
  members: Data | undefined,
  path: Path = ["resources"],
): Iterable<{ id: string; entry: Mapping; path: Path }> {
  for (const [id, entry] of entriesOf(members) as [string, Mapping][]) {
    yield { id, entry, path: [...path, id] };
    yield* resourcesIn(entry[kindOf(entry)], [...path, id, kindOf(entry)]);
  }
}

/** Where a resource of the CIB would stand in the file. */
export function resourceKey({ id, parent }: Element): string {
  const isMember = parent !== null && isResource(parent);
  return `${isMember ? `${resourceKey(parent)}.${parent.name}` : "resources"}.${id}`;
}

/** The resources that the file lacks are dealt with afterwards, since they may only have moved. */
function applyMembers(parent: Element, wanted: Data | undefined, place: Place): void {
  const listedMembers = (entriesOf(wanted) as [string, Mapping][]).map(([id, entry]) =>
    applyResource(parent, id, entry, place.below(id).insideNew(false)),
  );
  if (parent.name !== "group") return;
  // Members that the file does not list keep their positions.
  const isListed = new Set<unknown>(listedMembers);
  parent.children = parent.children.map((each) =>
    isListed.has(each) ? listedMembers.shift()! : each,
  );
}

function applyResource(parent: Element, id: string, entry: Mapping, place: Place): Element {
  const { resources, prune } = place.draft;
  const kind = kindOf(entry);
  const existing = resources.get(id);
  if (existing?.name !== kind) {
    if (existing !== undefined && !prune)
      place.error(`the cluster has a ${existing.name} of this name; --prune replaces it`);
    return addElement(FIELDS[kind], parent, new Element(kind, { id }), entry, place);
  }
  place.origin(existing);
  const holder = existing.parent!;
  // A file that lacks a group or clone does not dissolve it by listing one of its members.
  const staysInside = !prune && parent.name === "resources" && !place.draft.listed.has(holder.id);
  if (holder !== parent && !staysInside) {
    place.record("move", { before: resourceKey(existing) });
    parent.append(existing.remove());
  }
  const hasNewAgent = "agent" in entry && (agentOf(existing) ?? entry["agent"]) !== entry["agent"];
  applyFields(hasNewAgent ? WITH_NEW_AGENT : FIELDS[kind], existing, entry, place);
  return existing;
}

export const templates: Field = named("template", { agent, ...withAgent });

export const resources: Field = {
  ...members,
  read: (section, reader) => unlessEmpty(members.read(section, reader) as Mapping),
};
