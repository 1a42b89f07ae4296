/** The two ways to run a service: on all nodes with addresses that move, or on one node together with its data. */
import { block, drbdClone, flow, item, type Lines, SCOPE, spaced } from "./parts.ts";

/** The entries of a file's sections. */
export interface Layout {
  resources: Lines[];
  /** The ids of the service's own resources at the top level. */
  tops: string[];
  tags: Lines;
  location: Lines;
  colocation: Lines;
  order: Lines;
}

export interface Part {
  id: string;
  lines: Lines;
}

const EMPTY = { tags: [], location: [], colocation: [], order: [] };
const GROUP = "# The members of a group run on one node, start in this order, and stop in reverse.";

function linesOf(parts: Part[]): Lines {
  return block("group", ...parts.map(({ lines }) => lines));
}

export function onAllNodes(
  ids: { clone: string; tag: string },
  unit: Lines,
  addresses: Part[],
): Layout {
  const { clone, tag } = ids;
  return {
    ...EMPTY,
    resources: [
      block(clone, "meta: {interleave: true}", block("clone", unit)),
      [
        "# The addresses spread over the nodes, and each leaves a node that fails the check or has lost its network.",
        "# With requires: quorum, one moves before a lost node is fenced, as soon as that node no longer answers for it.",
        ...addresses.flatMap(({ lines }) => lines),
      ],
    ],
    tops: [clone],
    tags: [`${tag}: ${flow(addresses.map(({ id }) => id))}`],
    colocation: [item({ resource: tag, with: clone })],
    order: [
      "# The addresses leave a node before the service stops there. They do not wait for its start on another node.",
      `- {first: ${tag}, first-action: stop, then: ${clone}, then-action: stop, kind: Optional, symmetrical: false}`,
    ],
  };
}

/** A group starts its members one after another, so several addresses get an unordered group of their own. */
export function onOneNode(
  ids: { group: string; addresses: string },
  members: Part[],
  addresses: Part[],
): Layout {
  const [all, apart] =
    addresses.length > 1 ? [members, addresses] : [[...members, ...addresses], []];
  if (all.length + apart.length === 1)
    return { ...EMPTY, resources: [all[0]!.lines], tops: [all[0]!.id] };
  const group = [
    GROUP,
    ...(addresses.length > 0
      ? ["# An address comes last and goes first, so that clients wait instead of getting errors."]
      : []),
    ...block(ids.group, linesOf(all)),
  ];
  if (apart.length === 0) return { ...EMPTY, resources: [group], tops: [ids.group] };
  return {
    ...EMPTY,
    resources: [
      group,
      [
        "# These move at the same time.",
        ...block(ids.addresses, "meta: {ordered: false}", linesOf(apart)),
      ],
    ],
    tops: [ids.group],
    colocation: [item({ resource: ids.addresses, with: ids.group })],
    order: [`- {first: ${ids.group}, then: ${ids.addresses}}`],
  };
}

/** For units that bind their floating addresses. */
export function afterAddresses(
  id: string,
  mounts: Part[],
  addresses: Part[],
  units: Part[],
): Layout {
  const why = "# An address comes before the service, which could not bind it otherwise.";
  const group = block(id, linesOf([...mounts, ...addresses, ...units]));
  return { ...EMPTY, resources: [[GROUP, why, ...group]], tops: [id] };
}

/** Puts a service of one node on the promoted side of a mirror. */
export function onDrbd(
  layout: Layout,
  ids: { clone: string; drbd: string },
  resource: string,
): Layout {
  const { clone, drbd } = ids;
  const [service] = layout.tops;
  return {
    ...layout,
    resources: [drbdClone(clone, drbd, resource), ...layout.resources],
    tops: [clone, ...layout.tops],
    colocation: [
      item({ resource: service, with: clone, "with-role": "Promoted" }),
      ...layout.colocation,
    ],
    order: [
      `- {first: ${clone}, first-action: promote, then: ${service}, then-action: start}`,
      ...layout.order,
    ],
  };
}

export function onlyOn(layout: Layout, tag: string, nodes: string[]): Layout {
  const rule = nodes.map((node) => `#uname ne ${node}`).join(" and ");
  return {
    ...layout,
    tags: [...layout.tags, `${tag}: ${flow(layout.tops)}`],
    location: [
      "# Further nodes need neither the storage nor the service.",
      item({ resource: tag, rule, score: "-INFINITY", "resource-discovery": "never" }),
    ],
  };
}

/** `about` has the sentences at the head of the file. */
export function fileOf(
  about: string[],
  { resources, tags, location, colocation, order }: Layout,
): string {
  const sections = spaced(
    block("resources", spaced(...resources)),
    block(
      "tags",
      tags.length > 0 ? "# A constraint on a tag is a constraint on each of its resources." : [],
      tags,
    ),
    block(
      "constraints",
      block("location", location),
      block("colocation", colocation),
      block("order", order),
    ),
  );
  return `${about.map((line) => `# ${line}\n`).join("")}\n${SCOPE}${sections.join("\n")}\n`;
}
