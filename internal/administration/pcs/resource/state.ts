import { isTrue, type LocalTime, parseBoolean } from "../../../foundations/base/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import { primaryRole } from "../cib/attributes.ts";
import type { PcsContext } from "../frame/context.ts";
import { localNow } from "../frame/local-time.ts";
import { error, LibraryError, type Report } from "../frame/report.ts";
import { byCodePoint, formatList, plural } from "../frame/text.ts";

const KINDS = ["resource", "group", "clone", "bundle"];
const RUNNING = ["Started", "Promoted", "Unpromoted", "Master", "Slave"];

/** Where resources run, as crm_mon tells it. */
export class RunningState {
  readonly document: Element;

  constructor(document: Element) {
    this.document = document;
  }

  /** Nodes by role of a resource's running instances. Of a group, its last (or any) member counts. */
  nodesByRole(id: string, expectRunning = true): Map<string, string[]> {
    const roles = new Map<string, Set<string>>();
    for (const primitive of instancesOf(this.document, id, expectRunning)) {
      const role = primitive.get("role") ?? "";
      if (!RUNNING.includes(role)) continue;
      const nodes = roles.get(primaryRole(role)) ?? new Set<string>();
      roles.set(primaryRole(role), nodes);
      for (const node of primitive.descendants("node")) nodes.add(node.get("name") ?? "");
    }
    return new Map([...roles].map(([role, nodes]) => [role, [...nodes].sort(byCodePoint)]));
  }

  /** Whether nothing of a resource is active. What has failed, or is on its way, may still run. */
  isStopped(id: string): boolean {
    return activeParts(this.document, id).length === 0;
  }

  /** Whether a part of a resource is active that the cluster would not stop. */
  runsUnmanaged(id: string): boolean {
    return activeParts(this.document, id).some(
      (part) => parseBoolean(part.get("managed")) === false,
    );
  }

  /** Ids of the primitives that make up a resource, with those that a bundle adds. No instance numbers. */
  primitivesOf(id: string): Set<string> {
    return new Set(partsOf(this.document, id).map((part) => part.id.split(":")[0]!));
  }

  /** Nodes where a part of a resource has failed and is not stopped. */
  failedOn(id: string): string[] {
    return nodeNames(activeParts(this.document, id).filter((part) => isTrue(part.get("failed"))));
  }

  /** Services that are active on a node and that the cluster would not stop. A fence device runs nothing. */
  unmanagedOn(node: string): string[] {
    const ids = this.document
      .descendants("resource")
      .filter((part) => parseBoolean(part.get("managed")) === false)
      .filter((part) => !part.get("resource_agent")?.startsWith("stonith:"))
      .filter((part) => nodeNames([part]).includes(node))
      .map((part) => part.id);
    return [...new Set(ids)];
  }

  /** One line: `resource 'r' is running on node 'a'`. */
  describe(id: string, expectRunning = true): string {
    const roles = this.nodesByRole(id, expectRunning);
    const parts = [...roles].map(([role, nodes]) => {
      const label = role === "Started" ? "running" : role.toLowerCase();
      return `${label} on ${plural(nodes, "node")} ${formatList(nodes)}`;
    });
    const failed = this.failedOn(id);
    if (failed.length > 0)
      parts.push(`failed and not stopped on ${plural(failed, "node")} ${formatList(failed)}`);
    if (parts.length === 0) {
      const stopped = expectRunning || this.isStopped(id);
      parts.push(stopped ? "not running on any node" : "not stopped yet");
    }
    return `resource '${id}' is ${parts.sort(byCodePoint).join("; ")}`;
  }

  /** The same, an error when the resource should run and does not, or the other way round. */
  expect(id: string, running: boolean): Report {
    const runs = running ? this.nodesByRole(id).size > 0 : !this.isStopped(id);
    return { severity: runs === running ? "info" : "error", text: this.describe(id, running) };
  }

  /** Whether the cluster manages a resource; null when it does not know it. */
  isManaged(id: string): boolean | null {
    const flagged = (element: Element | null) =>
      element !== null && parseBoolean(element.get("managed")) === false;
    const primitives: Element[] = [];
    for (const element of this.document.walk()) {
      if (element.name === "resource" && matchesId(element, id)) primitives.push(element);
      else if (element.name === "group" && matchesId(element, id)) {
        primitives.push(...element.elements("resource"));
      }
    }
    if (primitives.length > 0) {
      return !primitives.some(
        (element) =>
          flagged(element) || flagged(element.ancestor("clone") ?? element.ancestor("bundle")),
      );
    }
    for (const element of this.document.walk()) {
      if ((element.name !== "clone" && element.name !== "bundle") || element.id !== id) continue;
      return !flagged(element) && !element.descendants("resource").some(flagged);
    }
    return null;
  }
}

/** Instances of a clone carry their number after a colon. */
function matchesId(element: Element, id: string): boolean {
  const own = element.get("id") ?? "";
  return own === id || own.startsWith(`${id}:`);
}

function partsOf(document: Element, id: string): Element[] {
  return [...document.walk()]
    .filter((element) => KINDS.includes(element.name) && matchesId(element, id))
    .flatMap((element) => [...element.walk()])
    .filter((element) => element.name === "resource");
}

/** The primitives of a resource that are on some node, in whatever state. */
function activeParts(document: Element, id: string): Element[] {
  return partsOf(document, id).filter((part) => part.first("node") !== null);
}

function nodeNames(primitives: readonly Element[]): string[] {
  const nodes = primitives.flatMap((primitive) => primitive.elements("node"));
  return [...new Set(nodes.map((node) => node.get("name") ?? ""))];
}

function instancesOf(document: Element, id: string, expectRunning: boolean): Element[] {
  const ofGroup = (group: Element): Element[] => {
    const members = group.elements("resource");
    return expectRunning ? members.slice(-1) : members;
  };
  const found = new Set<Element>();
  for (const element of document.walk()) {
    if (element.name === "resource" && matchesId(element, id)) found.add(element);
    else if (element.name === "group" && matchesId(element, id)) {
      for (const member of ofGroup(element)) found.add(member);
    } else if (element.name === "clone" && element.id === id) {
      for (const child of element.elements("resource")) found.add(child);
      for (const group of element.elements("group")) {
        for (const member of ofGroup(group)) found.add(member);
      }
    } else if (element.name === "bundle" && element.id === id) {
      for (const replica of element.elements("replica")) {
        for (const child of replica.elements("resource")) found.add(child);
      }
    }
  }
  return [...found].filter((element) => !isTrue(element.get("failed")));
}

/** The state of the cluster now, or that in the CIB file. */
export async function runningState(context: PcsContext): Promise<RunningState> {
  const read = await context.env.cib.read();
  if (!read.ok) throw new LibraryError(error(read.error));
  return stateOf(read.value, localNow(context.env));
}

/** What a CIB's status section says of its resources. */
export async function stateOf(cib: Element, time: LocalTime): Promise<RunningState> {
  const [{ upgradeCib }, { unpackStatus }, { resourcesXml }] = await Promise.all([
    import("../../../foundations/cib/mod.ts"),
    import("../../../engine/scheduler/mod.ts"),
    import("../../../reports/crm-output/mod.ts"),
  ]);
  const upgraded = upgradeCib(cib);
  const working = unpackStatus(upgraded.ok ? upgraded.value : cib, time);
  return new RunningState(resourcesXml(working, { inactive: true }) ?? new Element("resources"));
}
