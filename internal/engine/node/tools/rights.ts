/** Holds requests to the rights that calls.ts gives them. */

import { Limits } from "../../../foundations/base/mod.ts";
import {
  type Access,
  accessTo,
  applyCibRequest,
  ChangeBudget,
  type CibRequest,
  isPrivileged,
  recordedNodeName,
  type View,
} from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { statusChange } from "../../attributes/mod.ts";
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

export interface NodeAttribute {
  node: string;
  name: string;
  value?: string | null;
}

type UpdateCall = Call<"attributeUpdate">;

/** A transient attribute as the CIB has it, else the place where it would be. */
function elementOf(cib: Element, { node, name }: NodeAttribute): Element {
  const holder = transient(statesOf(cib, node)[0]!);
  return holder.descendants("nvpair").find((each) => each.get("name") === name) ?? holder;
}

/** A permission selects only elements, so private and delayed values are judged as if written. */
export function accessToValues(parts: Parts, peer: Peer, values: NodeAttribute[]): Access[] {
  if (viewFor(parts.cib, peer) === null) return values.map(() => "write");
  let { cib } = parts;
  const unwritten = values.filter((each) => elementOf(cib, each).name !== "nvpair");
  if (unwritten.length > 0) {
    const budget = new ChangeBudget();
    const written = applyCibRequest(cib.clone(), writeOf(parts, unwritten), { budget });
    if (!written.ok) return values.map(() => "deny");
    cib = written.value.cib;
  }
  const { access } = viewFor(cib, peer)!;
  return values.map((each) => accessTo(access, elementOf(cib, each)));
}

function writesValues({ parts, peer }: Restricted, values: NodeAttribute[]): boolean {
  return accessToValues(parts, peer, values).every((access) => access === "write");
}

/** Without failures there is nothing to refuse. */
function mayClear(who: Restricted, call: Call<"attributeClearFailures">): boolean {
  const nodes = call.node === undefined ? [] : [call.node];
  return writesValues(who, who.parts.attributes.meant({ ...call, task: "clear-failure", nodes }));
}

/** Private values need the right, too: a name once made private is never written for anybody. */
function mayUpdate(who: Restricted, call: UpdateCall): boolean {
  const { parts, peer } = who;
  if (call.kind === "refresh") return writesOn(who, undefined, transient);
  const node = call.node ?? peer.remote ?? parts.options.nodeName;
  if (call.regex === true) return writesOn(who, node, transient) && mayUpdateAll(who, node, call);
  const meant = { ...call, node };
  const tried = tryWrite(who, writeOf(parts, [meant], call));
  return tried.ok && (tried.value.changed || writes(who, elementOf(parts.cib, meant)));
}

/** A pattern also sets the attributes that only other nodes have so far. */
function mayUpdateAll(who: Restricted, node: string, call: UpdateCall): boolean {
  const { attributes } = who.parts;
  const { name, kind = "update", value = null } = call;
  const meant = attributes.meant({ name, pattern: true, nodes: [node] });
  if (meant.length * (value?.length ?? 0) > Limits.restrictedInputCharacters) return false;
  const held = new Set(attributes.query({ name: null, node }).map((each) => each.name));
  const onlyDeletes = kind === "update" && value === null;
  const values = meant
    .filter((each) => !onlyDeletes || held.has(each.name))
    .map((each) => ({ ...each, value }));
  if (values.length === 0) return true;
  return writesValues(who, values) && tryWrite(who, writeOf(who.parts, values)).ok;
}

function tryWrite({ parts, peer: { user, groups = [] } }: Restricted, write: CibRequest) {
  return applyCibRequest(parts.cib, { ...write, user, groups }, { ...cibRules, dryRun: true });
}

/** The attribute manager's write of some values. `call` says where a new attribute goes. */
function writeOf(parts: Parts, values: NodeAttribute[], call?: UpdateCall): CibRequest {
  const set = call?.setId ?? null;
  const setType = call?.setType === "utilization" ? "utilization" : "instance_attributes";
  const { modify } = statusChange(
    values.map(({ node, name, value }) => ({
      attribute: parts.attributes.placeOf(name) ?? { name, set, setType },
      node,
      nodeId: statesOf(parts.cib, node)[0]!.get("id") ?? node,
      remote: false,
      value: value ?? "",
    })),
  );
  return { operation: "modify", scope: "status", input: modify! };
}
