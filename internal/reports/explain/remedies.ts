/** Commands that may be advised, each with what it does to a copy of the cluster. */

import { cleanupOf } from "../../engine/controller/mod.ts";
import {
  type Node,
  primitivesOf,
  type Resource,
  Role,
  type Ticket,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { shellQuote } from "../../foundations/base/mod.ts";
import {
  enabledTogether,
  hasOnlyDisabledMonitors,
  isMoveOrBan,
  managedTogether,
  monitorsOf,
  statesOf,
} from "../../foundations/cib/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import { clearWords } from "../crm-output/mod.ts";
import {
  type ClusterCopy,
  lineage,
  liveNodes,
  type MissingQuorum,
  pairsOf,
  resourceName,
  setNodePair,
  setPair,
  transientPair,
} from "../forecast/mod.ts";

export interface Remedy {
  code:
    | "set-property"
    | "reset-meta"
    | "clear-move"
    | "cleanup"
    | "refresh"
    | "start-node"
    | "confirm-down"
    | "expect-votes"
    | "unblock-quorum"
    | "unset-attribute"
    | "set-promotion-score"
    | "obtain-ticket";
  /** The program and its arguments. */
  words: string[];
  /** What to do, or to make sure of, before it. */
  first?: Message;
  apply(copy: ClusterCopy): void;
}

/** For the shell. Behind `=`, the `#` of a name such as #health-disk begins no comment. */
export function commandOf({ words }: Pick<Remedy, "words">): string {
  return words.map((word) => (/^--\w+=#[\w-]+$/.test(word) ? word : shellQuote(word))).join(" ");
}

const META = "meta_attributes";

export function section(cib: Element, name: string): Element {
  return cib.first("configuration")?.first(name) ?? new Element(name);
}

export function setProperty(name: string, value: string): Remedy {
  return {
    code: "set-property",
    words: ["pcs", "property", "set", `${name}=${value}`],
    apply: ({ cib }) => setPair(section(cib, "crm_config"), "cluster_property_set", name, value),
  };
}

/**
 * Ends a meta attribute wherever it has a value that `hinders`: with pcs's `verb` for that, if there
 * is one. What comes from defaults or a template is overridden with `value`.
 */
export function resetMeta(
  cib: Element,
  resource: Resource,
  {
    name,
    value,
    verb,
    hinders,
  }: { name: string; value: string; verb?: string; hinders(value: string): boolean },
): Remedy[] {
  const configured = lineage(resource).flatMap(
    ({ xml }) => section(cib, "resources").byId(xml.id) ?? [],
  );
  const owners = configured.filter((owner) =>
    pairsOf(owner, META, name).some((pair) => hinders(pair.get("value") ?? "")),
  );
  return (owners.length > 0 ? owners : configured.slice(-1)).map((owner) => {
    const noun = owner.get("class") === "stonith" ? "stonith" : "resource";
    const byVerb =
      owners.length > 0 && verb !== undefined && (noun === "resource" || verb === "enable");
    const setting =
      owner.name === "bundle" ? ["bundle", "update", owner.id, "meta"] : ["meta", owner.id];
    const unwatched = verb === "manage" && managedTogether(owner).some(hasOnlyDisabledMonitors);
    return {
      code: "reset-meta",
      words: byVerb
        ? ["pcs", noun, verb, owner.id, ...(unwatched ? ["--monitor"] : [])]
        : ["pcs", noun, ...setting, `${name}=${value}`],
      apply: (copy) => {
        const named = section(copy.cib, "resources").byId(owner.id)!;
        if (!byVerb) return setPair(named, META, name, value);
        const together = verb === "enable" ? enabledTogether : managedTogether;
        for (const each of together(named)) setPair(each, META, name, null);
        if (unwatched) for (const op of together(named).flatMap(monitorsOf)) op.unset("enabled");
      },
    };
  });
}

/** Only for what a move or ban has left. Any other constraint was designed, or guards data. */
export function removeLeftover(cib: Element, id: string): Remedy[] {
  const constraint = constraintOf(cib, id);
  if (constraint === null || !isMoveOrBan(constraint)) return [];
  return [
    {
      code: "clear-move",
      words: clearWords(constraint) ?? ["pcs", "constraint", "delete", constraint.id],
      apply: (copy) => constraintOf(copy.cib, id)?.remove(),
    },
  ];
}

/** The constraint with that id, or the one around the rule or set with it. */
export function constraintOf(cib: Element, id: string): Element | null {
  return (
    section(cib, "constraints")
      .elements()
      .find((each) => each.id === id || each.byId(id) !== null) ?? null
  );
}

export function forget(
  verb: "cleanup" | "refresh",
  resource: Resource,
  node: string,
  first: Message,
): Remedy {
  const top = resource.top();
  const named = top.isClone && top.unique ? top.id : resource.xml.id;
  return {
    first,
    code: verb,
    words: ["pcs", "resource", verb, named, `node=${node}`],
    apply: (copy) => {
      const isAccepted = ({ nameInHistory }: Resource): boolean =>
        verb === "refresh" && cleanupOf(copy.cib, node, nameInHistory).offline !== null;
      if (!copy.isOnline(node) && !primitivesOf(top).every(isAccepted)) return;
      copy.probeAgain(named, node);
    },
  };
}

export function cleanUp(resource: Resource, { name }: Node): Remedy {
  return forget(
    "cleanup",
    resource,
    name,
    say("explain.once-repaired", { resource: resource.xml.id, node: name }),
  );
}

/** Ends a shutdown lock. */
export function unlock(resource: Resource, { name }: Node): Remedy {
  return forget(
    "refresh",
    resource,
    name,
    say("explain.if-no-wait", { resource: resource.xml.id, node: name }),
  );
}

/** Nothing for a remote node: pcs does not start those. */
export function startNode({ name, isRemote }: Node): Remedy[] {
  if (isRemote) return [];
  return [
    bringingBack(name, {
      code: "start-node",
      words: ["pcs", "cluster", "start", name],
      apply: (copy) => copy.startNode(name),
    }),
  ];
}

export function endStandby(cib: Element, node: Node): Remedy {
  return bringingBack(node.name, unsetAttribute(cib, node, "standby", "unstandby"));
}

/**
 * A copy runs no agents. Where no instance is promoted, the newest data are probably on the node
 * that comes back, so its agent is taken to offer them for promotion.
 */
function bringingBack(node: string, remedy: Remedy): Remedy {
  return {
    ...remedy,
    apply(copy) {
      remedy.apply(copy);
      const { resources, nodesByName } = copy.original;
      const promotable = resources.flatMap(primitivesOf).filter((each) => each.top().promotable);
      for (const [id, instances] of Map.groupBy(promotable, resourceName)) {
        const isPromoted = instances.some(
          (each) => each.currentRole === Role.promoted && liveNodes(each).length > 0,
        );
        if (!isPromoted && !nodesByName.get(node)?.attributes.has(`master-${id}`))
          copy.setAttribute(node, `master-${id}`, "1");
      }
    },
  };
}

export function confirmDown({ name }: Node): Remedy {
  return {
    first: say("explain.once-seen-off", { node: name }),
    code: "confirm-down",
    words: ["pcs", "stonith", "confirm", name],
    apply: (copy) => copy.confirmDown(name),
  };
}

export function expectVotes({ expected, twoNode }: NonNullable<MissingQuorum["fewer"]>): Remedy {
  return {
    first: say("explain.too-many-votes", { votes: expected }),
    code: "expect-votes",
    words: ["pcs", "quorum", "expected-votes", String(expected)],
    apply: (copy) => copy.recount(expected, twoNode),
  };
}

/** For a partition that lacks its quorum only by `wait_for_all`. */
export function unblockQuorum({ nodes }: WorkingSet): Remedy {
  const absent = nodes.filter((node) => !node.online && !node.isRemote).map(({ name }) => name);
  return {
    first: say(absent.length > 1 ? "explain.once-all-are-off" : "explain.once-it-is-off", {
      nodes: absent,
    }),
    code: "unblock-quorum",
    words: ["pcs", "quorum", "unblock"],
    apply: (copy) => {
      for (const name of absent) copy.confirmDown(name);
      copy.cib.set("have-quorum", "1");
    },
  };
}

/** Removes a node attribute from where it is kept; the `verb` of `pcs node` does it for one in the configuration. */
export function unsetAttribute(
  cib: Element,
  { name: node }: Node,
  name: string,
  verb?: string,
): Remedy {
  const remove = ["crm_attribute", "--node", node, `--name=${name}`, "--delete"];
  if (statesOf(cib, node).some((state) => transientPair(state, name) !== undefined)) {
    return {
      code: "unset-attribute",
      words: [...remove, "--lifetime", "reboot"],
      apply: (copy) => copy.setAttribute(node, name, null),
    };
  }
  return {
    code: "unset-attribute",
    words: verb === undefined ? remove : ["pcs", "node", verb, node],
    apply: (copy) => setNodePair(copy.cib, node, "instance_attributes", name, null),
  };
}

export function setPromotionScore(resource: Resource, { name }: Node): Remedy {
  const id = resourceName(resource);
  return {
    first: say("explain.if-newest", { node: name }),
    code: "set-promotion-score",
    words: ["crm_attribute", `--promotion=${id}`, "--node", name, "--update", "1000"],
    apply: (copy) => copy.setAttribute(name, `master-${id}`, "1000"),
  };
}

export function obtainTicket({ id, granted }: Ticket): Remedy {
  return {
    first: say("explain.once-ticket-free"),
    code: "obtain-ticket",
    words: ["crm_ticket", "--ticket", id, ...(granted ? ["--activate"] : ["--grant", "--force"])],
    apply: ({ cib }) => {
      const tickets = cib.ensure("status").ensure("tickets");
      const state =
        tickets.child("ticket_state", id) ?? tickets.append(new Element("ticket_state", { id }));
      if (granted) state.set("standby", "false");
      else state.set("granted", "true");
    },
  };
}
