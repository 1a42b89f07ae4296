import { transientPairsOf } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { primitivesById } from "../actions/config-changes.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { unpackStatus } from "../schedule.ts";
import { compareFencingDigest, digestsNow, needsRemoteName } from "./digests.ts";
import { unfencingDevices } from "./unfencing-digests.ts";

const MD5 = /\b[0-9a-f]{32}\b/g;
const OF_OPERATIONS = ["op-digest", "op-secure-digest", "op-restart-digest"];
const OF_UNFENCING = { "#digests-all": "all", "#digests-secure": "secure" } as const;

/**
 * Makes the digests in the history of `hidden`, a copy of `original` with some parameters' values
 * hidden, tell the same as those of `original`: whatever matched its definition there matches here,
 * and all others become `unfit`, since they may be made of a secret that is configured no more.
 * Both are CIBs of the newest schema; `nowMs` is the moment that rules in them are read for.
 * Changes the history of `hidden` only.
 */
export function carryDigests(
  original: Element,
  hidden: Element,
  nowMs: number,
  localOffset: number,
  unfit: string,
): void {
  const harmless = carryMatchingDigests(original, hidden, nowMs, localOffset);
  replaceDigests(hidden, (digest) => (harmless.has(digest) ? digest : unfit));
}

/**
 * Each digest in the history that matches its definition in `original` is made anew from the definition
 * in `hidden`, the changed copy; the others stay. Returns the digests that tell nothing of `original`.
 */
export function carryMatchingDigests(
  original: Element,
  hidden: Element,
  nowMs: number,
  localOffset: number,
): Set<string> {
  const states = hidden.first("status")?.elements("node_state") ?? [];
  const harmless = new Set<string>();
  if (states.length === 0) return harmless;
  const [before, after] = [original, hidden].map((cib) => new Known(cib, nowMs, localOffset));
  for (const state of states) {
    const nodes = [before!, after!].map((known) => known.node(state.get("uname")));
    if (nodes[0] === undefined || nodes[1] === undefined) continue;
    for (const entry of state.first("lrm")?.descendants("lrm_resource") ?? []) {
      const resources = [before!, after!].map((known) => known.resources.get(entry.id)?.[0]);
      if (resources[0] === undefined || resources[1] === undefined) continue;
      for (const op of entry.elements("lrm_rsc_op")) {
        // Its digests hold a host that is known only once the container is placed, and no secret.
        if (needsRemoteName(before!.ws, resources[0]))
          for (const name of OF_OPERATIONS) harmless.add(op.get(name) ?? "");
        const old = digestsNow(before!.ws, resources[0], nodes[0], op);
        const now = digestsNow(after!.ws, resources[1], nodes[1], op);
        for (const [name, digest] of Object.entries(old)) {
          const other = now[name] ?? null;
          if (digest === null || other === null || op.get(name) !== digest) continue;
          op.set(name, other);
          harmless.add(other);
        }
      }
    }
    for (const digest of carryUnfencing(before!, after!, nodes as Node[], state))
      harmless.add(digest);
  }
  return harmless;
}

/** Those of all operations and unfencings in the status of `cib`. */
export function replaceDigests(cib: Element, by: (digest: string) => string): void {
  for (const element of cib.first("status")?.walk() ?? []) {
    const isUnfencing = Object.hasOwn(OF_UNFENCING, element.get("name") ?? "");
    for (const name of isUnfencing ? ["value"] : OF_OPERATIONS) {
      const text = element.get(name);
      if (text !== null) element.set(name, text.replace(MD5, by));
    }
  }
}

/**
 * What a node was unfenced by stands in its transient attributes: `DEVICE:AGENT:DIGEST,…`.
 * Returns the digests of the devices without their secrets.
 */
function carryUnfencing(before: Known, after: Known, nodes: Node[], state: Element): string[] {
  const digests: string[] = [];
  const pairs = transientPairsOf(state);
  for (const device of unfencingDevices(before.ws.resources)) {
    const same = after.resources.get(device.id)?.[0];
    if (same === undefined) continue;
    const old = compareFencingDigest(before.ws, device, device.type, nodes[0]!);
    const now = compareFencingDigest(after.ws, same, same.type, nodes[1]!);
    digests.push(now.all, now.secure);
    for (const pair of pairs) {
      const kind = OF_UNFENCING[pair.get("name") as keyof typeof OF_UNFENCING];
      if (kind === undefined) continue;
      const [from, to] = [old, now].map((each) => `${device.id}:${device.type}:${each[kind]}`);
      pair.set("value", (pair.get("value") ?? "").replace(from!, to!));
    }
  }
  return digests;
}

class Known {
  readonly ws: WorkingSet;
  readonly resources: Map<string, Resource[]>;

  constructor(cib: Element, nowMs: number, localOffset: number) {
    this.ws = unpackStatus(cib, { nowMs, localOffset });
    this.resources = primitivesById(this.ws.resources, new Map());
  }

  node(name: string | null): Node | undefined {
    return this.ws.nodes.find((node) => node.name === name);
  }
}
