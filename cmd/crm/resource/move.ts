import { isGiven, lastValue, ToolError } from "../../../internal/command-support/crm/mod.ts";
import {
  type Node,
  parseRole,
  type Resource,
  Role,
  roleOf,
} from "../../../internal/engine/scheduler/mod.ts";
import { ExitCode } from "../../../internal/foundations/base/mod.ts";
import {
  addDuration,
  formatDate,
  hasSchemaBefore,
  localDate,
  parseDate,
  parseDuration,
  roleInSchema,
  toEpoch,
} from "../../../internal/foundations/cib/mod.ts";
import { Element } from "../../../internal/foundations/xml/mod.ts";
import { localNow } from "../../../internal/host/os/mod.ts";
import { nodesOf } from "../../../internal/reports/crm-output/mod.ts";
import { dateContext } from "../common/local-time.ts";
import {
  failure,
  isForced,
  isQuiet,
  namedNode,
  plainFailure,
  type ResourceCall,
  requireResource,
  resourceId,
  tell,
  undoable,
} from "./context.ts";
import { change } from "./edit.ts";

/** What the constraints made here are about. */
interface Placing {
  id: string;
  promoted: boolean;
  /** How long the constraint holds, null for ever. */
  lifetime: string | null;
}

/** `--move`. */
export async function move(call: ResourceCall): Promise<number> {
  const resource = requireResource(call);
  const placing = placingOf(call);
  const named = namedNode(call);
  if (named === null) return banCurrent(call, resource, placing);
  if (placing.promoted && !promotedIn(resource).promotable) {
    tell(call, `Ignoring --promoted option: ${placing.id} is not promotable`);
    placing.promoted = false;
  }
  const node = placing.promoted && resource.isBundle ? replicaOn(resource, named) : named;
  const forced = isForced(call.tool);
  const now = whereIs(resource, placing.promoted);
  if (now.length === 1 && now[0] === node && !forced) throw plainFailure(ExitCode.EXISTS);
  // Bans from other nodes stay.
  await removeLocation(call, `cli-prefer-${placing.id}`);
  await clearConstraints(call, placing.id, node, false);
  await prefer(call, placing, node);
  const elsewhere = now.length === 1 && now[0] !== node ? now[0]! : null;
  if (forced && elsewhere !== null) await ban(call, placing, elsewhere);
  return ExitCode.OK;
}

/** `--ban`. */
export async function banResource(call: ResourceCall): Promise<number> {
  const resource = requireResource(call);
  const placing = placingOf(call);
  const node = namedNode(call);
  if (node === null) return banCurrent(call, resource, placing);
  await ban(call, placing, node);
  return ExitCode.OK;
}

/** `--clear`. */
export async function clear(call: ResourceCall): Promise<number> {
  const { options } = call.tool;
  const expired = isGiven(options, "expired");
  const id = lastValue(options, "resource");
  if (typeof id !== "string" && !expired) resourceId(call.tool);
  if (typeof id === "string" && !expired) requireResource(call);
  const node = namedNode(call);
  const removed = await clearConstraints(call, typeof id === "string" ? id : null, node, expired);
  for (const each of removed) tell(call, `Removing constraint: ${each}`);
  return ExitCode.OK;
}

export function onlyPromoted({ tool }: ResourceCall): boolean {
  return isGiven(tool.options, "promoted") || isGiven(tool.options, "master");
}

function placingOf(call: ResourceCall): Placing {
  const { options } = call.tool;
  const lifetime = lastValue(options, "lifetime");
  return { id: resourceId(call.tool), promoted: onlyPromoted(call), lifetime: lifetime ?? null };
}

function endOf(call: ResourceCall, lifetime: string | null): string | null {
  if (lifetime === null) return null;
  const duration = parseDuration(lifetime);
  if (duration === null) {
    call.tool.output.err(
      `Invalid duration specified: ${lifetime}\nPlease refer to ` +
        "https://en.wikipedia.org/wiki/ISO_8601#Durations for examples of valid durations",
    );
    throw new ToolError(ExitCode.USAGE, "");
  }
  const end = formatDate(addDuration(localDate(localNow()), duration), "calendar", true);
  tell(call, `Migration will take effect until: ${end}`);
  return end;
}

/** What has the roles: of a bundle, the clone inside it. */
function promotedIn(resource: Resource): Resource {
  return resource.bundleData?.child ?? resource;
}

/** A bundle's service is promoted on a replica's own node: a constraint on its host would do nothing. */
function replicaOn({ id, bundleData }: Resource, host: Node): Node {
  const replica = bundleData?.replicas.find(
    ({ node, container }) => node?.name === host.name || nodesOf(container).includes(host),
  );
  if (replica?.node != null) return replica.node;
  throw failure(
    ExitCode.NOSUCH,
    `No replica of ${id} runs on ${host.name}: name a node that has one`,
  );
}

/** Where it runs, or where it is promoted. */
function whereIs(resource: Resource, promoted: boolean): Node[] {
  if (!promoted) return nodesOf(resource);
  const parts = resource.isClone || resource.isBundle ? promotedIn(resource).children : [resource];
  return parts.filter((part) => roleOf(part, true) === Role.promoted).flatMap(nodesOf);
}

/** Without a node named: away from the one node where it runs. */
async function banCurrent(
  call: ResourceCall,
  resource: Resource,
  placing: Placing,
): Promise<number> {
  const active = nodesOf(resource);
  const ofReplicas = placing.promoted && resource.isBundle;
  const promoted = resource.promotable || ofReplicas ? whereIs(resource, true) : [];
  const only = active.length === 1 ? active[0] : promoted.length === 1 ? promoted[0] : undefined;
  if (only !== undefined) {
    await ban(call, placing, only);
    return ExitCode.OK;
  }
  const also = resource.promotable ? ` (promoted in ${promoted.length})` : "";
  const { id } = placing;
  let message =
    `Resource '${id}' not moved: active in ${active.length} locations${also}.\n` +
    `To prevent '${id}' from running on a specific location, specify a node.`;
  if (resource.promotable) {
    message +=
      `To prevent '${id}' from being promoted at a specific location, specify a node and the ` +
      "--promoted option.";
  }
  throw failure(ExitCode.USAGE, message);
}

async function prefer(call: ResourceCall, placing: Placing, node: Node): Promise<void> {
  const { id } = placing;
  const ids = {
    rule: `cli-prefer-rule-${id}`,
    expression: `cli-prefer-expr-${id}`,
    end: `cli-prefer-lifetime-end-${id}`,
  };
  const until = endOf(call, placing.lifetime);
  await constrain(call, { ...placing, until }, node, "INFINITY", `cli-prefer-${id}`, ids);
}

async function ban(call: ResourceCall, placing: Placing, node: Node): Promise<void> {
  const constraint = `cli-ban-${placing.id}-on-${node.name}`;
  const until = endOf(call, placing.lifetime);
  if (!isQuiet(call.tool)) {
    const { id, promoted } = placing;
    const doing = promoted ? "being promoted" : "running";
    call.tool.output.info(
      `WARNING: Creating rsc_location constraint '${constraint}' with a score of -INFINITY for ` +
        `resource ${id} on ${node.name}.\n\tThis will prevent ${id} from ${doing} on ` +
        `${node.name} until the constraint is removed using the clear option or by editing the ` +
        `CIB with an appropriate tool.\n\tThis will be the case even if ${node.name} is the last ` +
        "node in the cluster",
    );
  }
  await constrain(call, { ...placing, until }, node, "-INFINITY", constraint, banIds(constraint));
}

function banIds(constraint: string): { rule: string; expression: string; end: string } {
  return {
    rule: `${constraint}-rule`,
    expression: `${constraint}-expr`,
    end: `${constraint}-lifetime`,
  };
}

/** Bans a resource from a node, beside any ban that is there; the function returned lifts it. */
export async function banForNow(
  call: ResourceCall,
  id: string,
  node: Node,
): Promise<() => Promise<void>> {
  const usual = `cli-ban-${id}-on-${node.name}`;
  const constraint = call.cib.byId(usual) === null ? usual : `${usual}-restart`;
  const placing = { ...placingOf(call), id };
  const until = endOf(call, placing.lifetime);
  return undoable(
    constrain(call, { ...placing, until }, node, "-INFINITY", constraint, banIds(constraint)),
    () => removeLocation(call, constraint),
  );
}

function removeLocation(call: ResourceCall, id: string): Promise<void> {
  const input = new Element("rsc_location", { id });
  return change(call, { operation: "delete", scope: "constraints", input });
}

async function constrain(
  call: ResourceCall,
  { id, promoted, until }: Placing & { until: string | null },
  node: Node,
  score: string,
  constraint: string,
  ids: { rule: string; expression: string; end: string },
): Promise<void> {
  const role = promoted ? roleInSchema(call.cib, "Promoted") : "Started";
  const location = new Element("rsc_location", { id: constraint, rsc: id, role });
  if (!promoted && hasSchemaBefore(call.cib, 1, 2)) location.unset("role");
  if (until === null) location.set("node", node.name).set("score", score);
  else {
    const test = { attribute: "#uname", operation: "eq", value: node.name, type: "string" };
    location.append(
      new Element("rule", { id: ids.rule, score, "boolean-op": "and" }, [
        new Element("expression", { id: ids.expression, ...test }),
        new Element("date_expression", { id: ids.end, operation: "lt", end: until }),
      ]),
    );
  }
  const input = new Element("constraints", {}, [location]);
  await change(call, { operation: "modify", scope: "constraints", input, allowCreate: true });
}

/** Removes what `--move` and `--ban` made, for a resource (or all) and a node (or all). */
async function clearConstraints(
  call: ResourceCall,
  id: string | null,
  node: Node | null,
  onlyExpired: boolean,
): Promise<string[]> {
  const answer = await call.source.request({ operation: "query", scope: "constraints" });
  if (!answer.ok || answer.value.output === null) return [];
  const removed: string[] = [];
  for (const each of answer.value.output.elements("rsc_location")) {
    const forced = !onlyExpired && isForced(call.tool) && each.id === `cli-prefer-${id}`;
    if (!forced && !isOurs(each, id, node)) continue;
    const otherRole = onlyPromoted(call) && parseRole(each.get("role")) !== Role.promoted;
    if (onlyExpired && (otherRole || !isExpired(each))) continue;
    await removeLocation(call, each.id);
    removed.push(each.id);
  }
  return removed;
}

function isOurs(location: Element, id: string | null, node: Node | null): boolean {
  const rsc = location.get("rsc") ?? "";
  if (id !== null && rsc !== id) return false;
  const preference = location.id === `cli-prefer-${rsc}`;
  const banning = location.id.startsWith(`cli-ban-${rsc}-on-`);
  if (!preference && !banning) return false;
  if (node === null) return true;
  if (banning) return location.id === `cli-ban-${rsc}-on-${node.name}`;
  const expression = location.first("rule")?.first("expression");
  return (location.get("node") ?? expression?.get("value")) === node.name;
}

/** Whether the end that its rule names has passed. */
function isExpired(location: Element): boolean {
  const end = location.first("rule")?.first("date_expression")?.get("end");
  if (end === null || end === undefined) return false;
  const context = dateContext();
  const date = parseDate(end, context);
  return date !== null && toEpoch(date) <= context.now;
}
