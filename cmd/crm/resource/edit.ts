import {
  exitCodeText,
  isGiven,
  lastValue,
  ToolError,
} from "../../../internal/command-support/crm/mod.ts";
import { type Resource, resourceParameters } from "../../../internal/engine/scheduler/mod.ts";
import { ExitCode } from "../../../internal/foundations/base/mod.ts";
import { CibFailures, type CibRequest, sanitizeId } from "../../../internal/foundations/cib/mod.ts";
import { Element, Text } from "../../../internal/foundations/xml/mod.ts";
import { nodesOf } from "../../../internal/reports/crm-output/mod.ts";
import { warnOfSetting } from "../cib/setting-warning.ts";
import {
  failure,
  isForced,
  isQuiet,
  plainFailure,
  type ResourceCall,
  requireResource,
  resourceId,
  tell,
} from "./context.ts";
import { addList } from "./query.ts";

type SetTag = "instance_attributes" | "meta_attributes" | "utilization";

/** Options that name one place in one resource. */
const CHOOSING = ["set-name", "nvpair"];

/** The kind of set that is meant; null for the resource's own element. */
function setTag({ tool }: ResourceCall): SetTag | null {
  const last = tool.options.given.findLast(({ name }) =>
    ["element", "meta", "utilization"].includes(name),
  );
  if (last === undefined) return "instance_attributes";
  if (last.name === "element") return last.value as SetTag | null;
  return last.name === "meta" ? "meta_attributes" : "utilization";
}

/** `--get-parameter`. */
export function getParameter(call: ResourceCall, name: string): number {
  const resource = requireResource(call);
  const { output } = call.tool;
  if (nodesOf(resource).length > 1)
    output.err(
      `${resource.id} is active on more than one node, returning the default value for ${name}`,
    );
  const value = valuesOf(call, resource).get(name);
  if (value === undefined) {
    output.err(`Attribute '${name}' not found for '${resource.id}'`);
    return ExitCode.OK;
  }
  output.info(value);
  addList(output, "attributes", [new Element("item", { name }, [new Text(value)])]);
  return ExitCode.OK;
}

function valuesOf(call: ResourceCall, resource: Resource): ReadonlyMap<string, string> {
  const tag = setTag(call);
  if (tag === null) return new Map(resource.xml.entries());
  if (tag === "meta_attributes") return resource.meta;
  if (tag === "utilization") return resource.utilization;
  // As on the node where the resource runs, if that is only one.
  const nodes = nodesOf(resource);
  return resourceParameters(call.working, resource, nodes.length === 1 ? nodes[0]! : null);
}

export function configured({ cib }: ResourceCall, id: string): Element | null {
  return cib.first("configuration")?.first("resources")?.byId(id) ?? null;
}

/** A parameter as it stands in the CIB: sets with rules may each hold a value. */
function findPairs(call: ResourceCall, owner: string, tag: SetTag, name: string): Element[] {
  const { options } = call.tool;
  const [setName, id] = [lastValue(options, "set-name"), lastValue(options, "nvpair")];
  const element = configured(call, owner);
  return (element?.elements(tag) ?? [])
    .filter((set) => set.id === (setName ?? set.id))
    .flatMap((set) => set.elements("nvpair"))
    .filter((pair) => pair.id === (id ?? pair.id) && pair.get("name") === name);
}

function findPair(call: ResourceCall, owner: string, tag: SetTag, name: string): Element | null {
  return findPairs(call, owner, tag, name)[0] ?? null;
}

function refuseSeveral(call: ResourceCall, owner: string, tag: SetTag, name: string): void {
  const pairs = findPairs(call, owner, tag, name);
  if (pairs.length < 2) return;
  const { output } = call.tool;
  output.info(`Multiple attributes match name=${name}`);
  for (const pair of pairs) output.info(`  Value: ${pair.get("value") ?? ""} \t(id=${pair.id})`);
  throw failure(ExitCode.MULTIPLE, "Choose one of them with --nvpair ID");
}

/** All that a change is made on: a member's own meta attribute would override its group's. */
function targetsOf(
  call: ResourceCall,
  named: Resource,
  tag: SetTag,
  name: string,
  doing: string,
): Resource[] {
  const target = targetOf(call, named, tag, name, doing);
  refuseSeveral(call, target.xml.id, tag, name);
  const alone = ["force", ...CHOOSING].some((option) => isGiven(call.tool.options, option));
  if (alone || tag !== "meta_attributes" || target.group === null || target.parent !== null)
    return [target];
  const members = target.children.filter(
    ({ xml }) => findPairs(call, xml.id, tag, name).length === 1,
  );
  return [...members, target];
}

/** The resource that a change of a parameter is about: of a clone, or of what it clones. */
function targetOf(
  call: ResourceCall,
  resource: Resource,
  tag: SetTag,
  name: string,
  doing: string,
): Resource {
  const looksAround = tag === "meta_attributes" || (tag === "utilization" && doing === "update");
  if (isForced(call.tool) || !looksAround) return resource;
  const id = resource === requireResource(call) ? resourceId(call.tool) : resource.id;
  const { parent } = resource;
  if (parent?.isClone === true && tag === "meta_attributes") {
    if (findPair(call, resource.xml.id, tag, name) !== null) return resource;
    tell(call, `Performing ${doing} of '${name}' on '${parent.id}', the parent of '${id}'`);
    return parent;
  }
  const child = resource.isClone && resource.parent === null ? resource.children[0] : undefined;
  if (child?.isPrimitive === true && findPair(call, child.xml.id, tag, name) !== null) {
    tell(
      call,
      `A value for '${name}' already exists in child '${child.xml.id}', performing ${doing} on ` +
        `that instead of '${id}'`,
    );
    return child;
  }
  return resource;
}

/** `--set-parameter`. */
export async function setParameter(call: ResourceCall, name: string): Promise<number> {
  const value = lastValue(call.tool.options, "parameter-value");
  if (typeof value !== "string" || value === "") {
    throw failure(ExitCode.USAGE, "You need to supply a value with the -v option");
  }
  const tag = setTag(call);
  if (tag === null) return changeElement(call, name, value);
  const done = new Map<Resource, Element>();
  await setOn(call, requireResource(call), { tag, name, value }, done);
  call.tool.output.add(new Element("resource-settings", {}, [...done.values()]));
  if (tag === "meta_attributes") await warnOfSetting("primitive", name, value);
  else if (requireResource(call).cls === "stonith") await warnOfSetting("stonith", name, value);
  return ExitCode.OK;
}

/** `--element`: sets an attribute of the resource's own element, or with null deletes it. */
async function changeElement(
  call: ResourceCall,
  name: string,
  value: string | null,
): Promise<number> {
  const input = configured(call, requireResource(call).xml.id)?.clone();
  if (input === undefined) throw plainFailure(ExitCode.NOSUCH);
  if (value === null) input.unset(name);
  else input.set(name, value);
  await change(call, { operation: "replace", scope: "resources", input });
  tell(
    call,
    value === null ? `Deleted attribute: ${name}` : `Set attribute: name=${name} value=${value}`,
  );
  return ExitCode.OK;
}

/** With `--recursive`, a meta attribute goes on to all that is colocated with the resource. */
async function setOn(
  call: ResourceCall,
  named: Resource,
  setting: { tag: SetTag; name: string; value: string },
  done: Map<Resource, Element>,
): Promise<void> {
  const { tag, name, value } = setting;
  for (const resource of targetsOf(call, named, tag, name, "update")) {
    if (done.has(resource)) continue;
    const { xml } = resource;
    if (tag === "instance_attributes" && !isForced(call.tool)) refuseMeta(call, xml.id, name);
    const set = await setPair(call, xml, tag, name, value);
    done.set(resource, new Element(xml.name, { id: xml.id }, [set]));
    if (tag !== "meta_attributes" || !isGiven(call.tool.options, "recursive")) continue;
    for (const { dependent, explicit, score } of resource.withThis) {
      if (explicit && score > 0 && !done.has(dependent))
        await setOn(inAnySet(call), dependent, setting, done);
    }
  }
}

function inAnySet(call: ResourceCall): ResourceCall {
  const { tool } = call;
  const given = tool.options.given.filter(({ name }) => !CHOOSING.includes(name));
  return { ...call, tool: { ...tool, options: { ...tool.options, given } } };
}

function refuseMeta(call: ResourceCall, owner: string, name: string): void {
  const meta = findPair(call, owner, "meta_attributes", name);
  if (meta === null) return;
  if (isQuiet(call.tool)) throw plainFailure(ExitCode.MULTIPLE);
  const { output } = call.tool;
  const what = `'${owner}' called '${name}' (id=${meta.id})`;
  output.err(`WARNING: There is already a meta attribute for ${what}`);
  output.err(`         Delete '${meta.id}' first or use the force option to override`);
  throw plainFailure(ExitCode.MULTIPLE);
}

/** Sets one pair of a resource's set, which is made where it is not there. Answers with what was set. */
export async function setPair(
  call: ResourceCall,
  { id: owner, name: kind }: Element,
  tag: SetTag,
  name: string,
  value: string,
): Promise<Element> {
  const { options } = call.tool;
  const found = findPair(call, owner, tag, name);
  if (found !== null) {
    const input = new Element("nvpair", { id: found.id, name, value });
    await change(call, { operation: "modify", scope: "resources", input });
    tell(call, `Set '${owner}' option: id=${found.id} name=${name} value=${value}`);
    return new Element(tag, { id: found.parent!.id }, [input.clone()]);
  }
  const given = lastValue(options, "nvpair");
  const set = lastValue(options, "set-name") ?? `${owner}-${tag}`;
  const id = given ?? sanitizeId(`${set}-${name}`);
  const pair = new Element("nvpair", { id, name, value });
  const inner = new Element(tag, { id: set }, [pair]);
  // As it is configured: what the scheduler takes for a clone may be a master there.
  const element = configured(call, owner)?.name ?? kind;
  const input = new Element(element, { id: owner }, [inner]);
  await change(call, { operation: "modify", scope: "resources", input, allowCreate: true });
  const shown = typeof given === "string" ? "(null)" : id;
  tell(call, `Set '${owner}' option: id=${shown} set=${set} name=${name} value=${value}`);
  return inner.clone();
}

/** `--delete-parameter`. */
export async function deleteParameter(call: ResourceCall, name: string): Promise<number> {
  const tag = setTag(call);
  if (tag === null) return changeElement(call, name, null);
  for (const { xml } of targetsOf(call, requireResource(call), tag, name, "delete")) {
    const found = findPair(call, xml.id, tag, name);
    if (found === null) throw plainFailure(ExitCode.NOSUCH);
    await deletePair(call, xml.id, found);
  }
  return ExitCode.OK;
}

export async function deletePair(call: ResourceCall, owner: string, pair: Element): Promise<void> {
  const name = pair.get("name") ?? "";
  const input = new Element("nvpair", { id: pair.id, name });
  await change(call, { operation: "delete", scope: "resources", input });
  const given = lastValue(call.tool.options, "set-name");
  const set = typeof given === "string" ? ` set=${given}` : "";
  tell(call, `Deleted '${owner}' option: id=${pair.id}${set} name=${name}`);
}

/** `--delete`: takes a resource out of the configuration. */
export async function deleteResource(call: ResourceCall): Promise<number> {
  const { options } = call.tool;
  const id = resourceId(call.tool);
  const type = lastValue(options, "resource-type");
  if (typeof type !== "string") {
    throw failure(ExitCode.USAGE, "You need to specify a resource type with -t");
  }
  const input = new Element(type, { id });
  const result = await call.source.request({ operation: "delete", scope: "resources", input });
  if (result.ok) return ExitCode.OK;
  const { code, message } = result.error;
  throw failure(code, `Could not delete resource ${id}: ${message}`);
}

/** Makes a change, or fails with the exit code that tells why not. */
export async function change(call: ResourceCall, request: CibRequest): Promise<void> {
  const result = await call.source.request(request);
  if (result.ok) return;
  const { code, legacy } = result.error;
  if (legacy === CibFailures.noObject.legacy && request.operation === "delete") return;
  throw new ToolError(code, `Error performing operation: ${exitCodeText(code)}`);
}
