import { type Message, say } from "../messages/mod.ts";
import type { Element } from "../xml/mod.ts";

/** What a constraint says, in the words of the pcs command that creates it. */
export function constraintSummary(constraint: Element): Message {
  const get = (name: string): string | null => constraint.get(name);
  const sets = constraint.elements("resource_set").map((set) => {
    const members = set.elements("resource_ref").map(({ id }) => id);
    return `set ${members.join(" ")}`;
  });
  const resource = sets.join(" ") || withRole(get("rsc") ?? get("rsc-pattern"), constraint, "rsc");
  switch (constraint.name) {
    case "rsc_location":
      return locationSummary(constraint, resource);
    case "rsc_colocation": {
      const primary = withRole(get("with-rsc"), constraint, "with-rsc");
      const score = get("score") ?? 0;
      return sets.length > 0
        ? say("edit.colocated-sets", { sets: resource, score })
        : say("edit.colocated", { resource, primary, score });
    }
    case "rsc_order": {
      const first = get("first-action") ?? "start";
      const steps = say("edit.order", {
        firstAction: first,
        first: get("first") ?? "",
        thenAction: get("then-action") ?? first,
        second: get("then") ?? "",
      });
      return sets.length > 0 ? say("edit.ordered-sets", { sets: resource }) : steps;
    }
    default:
      return say("edit.needs-ticket", {
        resource,
        ticket: get("ticket") ?? "",
        policy: get("loss-policy") ?? "stop",
      });
  }
}

function locationSummary(constraint: Element, resource: string): Message {
  const [node, score] = [constraint.get("node"), constraint.get("score") ?? ""];
  if (node === null) return say("edit.placed-by-rule", { resource });
  if (score === "-INFINITY") return say("edit.is-banned", { resource, node });
  return say(score.startsWith("-") ? "edit.avoids" : "edit.prefers", { resource, node, score });
}

function withRole(resource: string | null, constraint: Element, attribute: string): string {
  const role = constraint.get(`${attribute}-role`) ?? constraint.get("role") ?? "Started";
  return role === "Started" ? `${resource}` : `${role} ${resource}`;
}
