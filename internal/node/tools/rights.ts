/** Holds requests to the rights that calls.ts gives them. */
import { statusChange } from "../../attributes/mod.ts";
import {
  type Access,
  accessTo,
  applyCibRequest,
  isPrivileged,
  recordedNodeName,
  type View,
} from "../../cib/mod.ts";
import type { Element } from "../../xml/mod.ts";
import { cibRules } from "../group/cib-rules.ts";
import type { Parts } from "../parts.ts";
import type { Peer } from "../types.ts";
import { CALLS, type Call } from "./calls.ts";
import type { LocalCommand } from "./local.ts";
import { viewFor } from "./views.ts";

/** A caller whom the ACLs restrict. */
interface Restricted {
  parts: Parts;
  peer: Peer;
  view: View;
}

type Writing = {
  [K in LocalCommand]: (typeof CALLS)[K]["right"] extends "write" ? K : never;
}[LocalCommand];

/** What each request with the right `write` bears on. */
const MAY_WRITE: { [K in Writing]: (who: Restricted, call: Call<K>) => boolean } = {
  attributeUpdate: mayUpdate,
  attributeClearFailures: mayClear,
  historyDelete: (who, { node, resource }) =>
    writesOn(who, node, (state) => state.byId(resource, "lrm_resource") ?? state.first("lrm")),
  reprobe: (who, { node }) => writesOn(who, node, (state) => state.first("lrm")),
  removeNode(who, { node }) {
    const nodes = who.parts.cib.first("configuration")?.first("nodes")?.elements() ?? [];
    const entries = nodes.filter((entry) => entry.get("uname") === node);
    return writesOn(who, node) && entries.every((entry) => writes(who, entry));
  },
  fence: mayFence,
  fenceConfirm: mayFence,
  fenceHistoryCleanup: (who, { node }) => writesOn(who, node),
};

export function permitted<K extends LocalCommand>(
  parts: Parts,
  command: K,
  call: Call<K>,
  peer: Peer,
): boolean {
  const { right } = CALLS[command];
  if (right === "privileged") return isPrivileged(peer.user);
  const view = right === "write" ? viewFor(parts.cib, peer) : null;
  return view === null || MAY_WRITE[command as Writing]({ parts, peer, view }, call as never);
}

function writes({ view }: Restricted, element: Element): boolean {
  return accessTo(view.access, element) === "write";
}

/** The state of one node or of all; where there is none, what would hold it. */
function statesOf(cib: Element, node: string | undefined): Element[] {
  const status = cib.first("status") ?? cib;
  const states = status
    .elements("node_state")
    .filter((state) => node === undefined || state.get("uname") === node);
  return states.length > 0 ? states : [status];
}

function writesOn(
  who: Restricted,
  node: string | undefined,
  part: (state: Element) => Element | null = () => null,
): boolean {
  return statesOf(who.parts.cib, node).every((state) => writes(who, part(state) ?? state));
}

/** To a fence device, a name that is no node's may be the plug of any of them. */
function mayFence(who: Restricted, { node }: { node: string }): boolean {
  const name = recordedNodeName(who.parts.cib, node);
  return name === null ? writesOn(who, node) && writesOn(who, undefined) : writesOn(who, name);
}

function transient(state: Element): Element {
  return state.first("transient_attributes") ?? state;
}

/** Access to a transient attribute as the CIB has it, else to the place where it would be. */
export function attributeAccess(cib: Element, view: View, node: string, name: string): Access {
  const holder = transient(statesOf(cib, node)[0]!);
  const pair = [...holder.descendants("nvpair")].find((each) => each.get("name") === name);
  return accessTo(view.access, pair ?? holder);
}

/** Without failures there is nothing to refuse. */
function mayClear({ parts, view }: Restricted, call: Call<"attributeClearFailures">): boolean {
  const nodes = call.node === undefined ? [] : [call.node];
  const meant = parts.attributes.meant({ ...call, task: "clear-failure", nodes });
  return meant.every(({ node, name }) => attributeAccess(parts.cib, view, node, name) === "write");
}

/** Private values need the right, too: a name once made private is never written for anybody. */
function mayUpdate(who: Restricted, call: Call<"attributeUpdate">): boolean {
  const { parts, peer, view } = who;
  if (call.kind === "refresh") return writesOn(who, undefined, transient);
  const node = call.node ?? peer.remote ?? parts.options.nodeName;
  const writable = ({ name }: { name: string }): boolean =>
    attributeAccess(parts.cib, view, node, name) === "write";
  if (call.regex === true) {
    const request = { name: call.name, pattern: true, nodes: [node] };
    return writesOn(who, node, transient) && parts.attributes.meant(request).every(writable);
  }
  const tried = tryWrite(who, node, call);
  return tried.ok && (tried.value.changed || writable(call));
}

/** The attribute manager's write, tried out in the caller's name. */
function tryWrite({ parts, peer }: Restricted, node: string, call: Call<"attributeUpdate">) {
  const { name, setId, value } = call;
  const setType = call.setType === "utilization" ? "utilization" : "instance_attributes";
  const attribute =
    parts.attributes.placeOf(name) ?? ({ name, set: setId ?? null, setType } as const);
  const nodeId = statesOf(parts.cib, node)[0]!.get("id") ?? node;
  const { modify } = statusChange([{ attribute, node, nodeId, remote: false, value: value ?? "" }]);
  const write = { operation: "modify", scope: "status", input: modify! } as const;
  const { user, groups = [] } = peer;
  return applyCibRequest(parts.cib, { ...write, user, groups }, { ...cibRules, dryRun: true });
}
