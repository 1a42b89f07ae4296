/** Questions to pacemaker-controld. */
import { CRM_FEATURE_SET, ExitCode, isTrue, ok } from "../../../../foundations/base/mod.ts";
import {
  CibFailures,
  ClusterProperties,
  cibVersion,
  formatVersion,
  lastOperation,
} from "../../../../foundations/cib/mod.ts";
import { Element } from "../../../../foundations/xml/mod.ts";
import { showsStopped } from "../../../controller/mod.ts";
import { DONE, failed, noMember } from "../../tools/asked.ts";
import type { ClusterInfo } from "../../tools/local.ts";
import { PEER_TIMEOUT_MS } from "../../tools/waiting.ts";
import { type Attributes, attributesOf, tag } from "../lrmd/xml.ts";
import { isDown, routerOf } from "../takeover.ts";
import { findInCib } from "./ask-cib.ts";
import type { Asker, Conversation, Question } from "./conversation.ts";

const IDLE_POLL_MS = 500;
/** A ping that finds no DC is dropped without a word. */
const DC_PATIENCE_MS = 5_000;
/** The form of a transition key, for what belongs to no transition. */
const NO_TRANSITION = "0:0:0:00000000-0000-0000-0000-000000000000";

export function question(task: string, fields: Attributes = {}, data = ""): Question {
  const head = { t: "crmd", subt: "request", version: CRM_FEATURE_SET, reference: task };
  const route = { crm_sys_from: "muster", crm_sys_to: "crmd", crm_task: task };
  const inner = data === "" ? "" : tag("crm_xml", {}, data);
  const xml = tag("message", { ...head, ...route, ...fields }, inner);
  return { server: "crmd", xml, repeatable: task === "node-info" || task === "list-nodes" };
}

/** Of this node, unless another is named. */
export function* nodeInfo(
  uname?: string,
): Conversation<{ name: string; remote: boolean; quorate: boolean }> {
  const [node = new Element("node")] = (yield question("node-info", { uname })).descendants("node");
  return {
    name: node.get("uname") ?? "",
    remote: isTrue(node.get("remote_node")),
    quorate: isTrue(node.get("have-quorum")),
  };
}

function peerOf(node: Element): ClusterInfo["peers"][number] {
  const member = node.get("in_ccm") === "member";
  const names = { nodeId: Number(node.id), uuid: node.id, name: node.get("uname") ?? "" };
  return { ...names, member, engine: member, since: 0 };
}

export const info: Asker<"info"> = function* () {
  const { name, quorate } = yield* nodeInfo();
  const peers = (yield question("list-nodes")).descendants("node").map(peerOf);
  const xpath = "/cib | /cib/configuration/crm_config//nvpair | /cib/status/*[@remote_node='true']";
  const found = [...((yield* findInCib({ xpath, noChildren: true }))?.walk() ?? [])];
  const root = found.find((each) => each.name === "cib") ?? new Element("cib");
  const property = (key: string) => found.find((each) => each.get("name") === key)?.get("value");
  const remotes = found.filter((each) => each.name === "node_state");
  return ok({
    nodeId: 0,
    nodeName: name,
    uuid: name,
    pid: 0,
    startedAt: 0,
    clusterName: property("cluster-name") ?? "",
    dc: peers.find(({ uuid }) => uuid === root.get("dc-uuid"))?.name ?? null,
    dcVersion: property("dc-version") ?? null,
    quorate,
    state: "running",
    peers: peers.toSorted((a, b) => a.nodeId - b.nodeId),
    remotes: remotes.map((each) => ({
      name: each.id,
      state: /^(0|false)$/.test(each.get("in_ccm") ?? "0") ? "lost" : "member",
    })),
    cibVersion: formatVersion(cibVersion(root)),
  });
};

function ping(node?: string): Question {
  return question("ping", node ? { crm_host_to: node } : { crm_sys_to: "dc" });
}

function stateIn(reply: Element): string {
  return reply.descendants("ping_response")[0]?.get("crmd_state") ?? "";
}

export const controllerStatus: Asker<"controllerStatus"> = function* ({ node }) {
  const reply = yield ping(node);
  const state = stateIn(reply);
  const isDc = /IDLE|ENGINE|INTEGRATION|FINALIZE/.test(state);
  return ok({ node: reply.get("src") ?? node ?? "", state, isDc });
};

/** The longest of them, if sets with rules give several. */
function* transitionDelayMs(): Conversation<number> {
  const name = "transition-delay";
  const xpath = `/cib/configuration/crm_config//nvpair[@name='${name}']`;
  const delays = [...((yield* findInCib({ xpath }))?.walk() ?? [])].map((pair) =>
    new ClusterProperties(new Map([[name, pair.get("value") ?? ""]])).get(name),
  );
  return Math.max(0, ...delays);
}

/** Idle for a while: the DC may not yet have heard of the last change, or be sitting out its delay. */
export const waitIdle: Asker<"waitIdle"> = function* ({ timeoutMs }) {
  let idleMs = 0;
  let delayMs: number | undefined;
  for (let leftMs = timeoutMs || PEER_TIMEOUT_MS; leftMs >= 0; leftMs -= IDLE_POLL_MS) {
    const state = stateIn(yield { ...ping(), patienceMs: DC_PATIENCE_MS });
    if (state === "") leftMs -= DC_PATIENCE_MS;
    if (state === "S_IDLE") {
      delayMs ??= yield* transitionDelayMs();
      if (idleMs > delayMs) return DONE;
      idleMs += IDLE_POLL_MS;
    } else idleMs = 0;
    yield IDLE_POLL_MS;
  }
  return failed({ code: ExitCode.TIMEOUT, message: "Timer expired", legacy: -62 });
};

export const reprobe: Asker<"reprobe"> = function* ({ node }) {
  const cib = (node ? yield* findInCib({}) : null) ?? new Element("cib");
  if (node && isDown(cib, node)) return noMember(node);
  const router = node && routerOf(cib, node);
  const data = tag("data_for_probe_again", { on_node: node, router_node: router });
  yield question("probe_again", { crm_host_to: router ?? node }, data);
  return DONE;
};

export const historyDelete: Asker<"historyDelete"> = function* ({ node, resource }) {
  const cib = yield* findInCib({});
  if (cib === null) return failed(CibFailures.accessDenied);
  const state = cib.descendants("node_state").find((each) => each.get("uname") === node);
  const history = state?.byId(resource, "lrm_resource");
  if (history == null) return DONE;
  // A node that is down gives no answer. Nobody can probe there, so what may still run is not forgotten.
  const mode = isDown(cib, node) ? "cib" : null;
  const last = lastOperation(history);
  if (mode !== null && last !== undefined && !showsStopped(last)) return noMember(node);
  const router = routerOf(cib, node);
  const operation = tag(
    "rsc_op",
    { "transition-key": NO_TRANSITION, on_node: node, router_node: router, mode },
    tag("primitive", attributesOf(history)) +
      tag("attributes", { crm_feature_set: CRM_FEATURE_SET, CRM_meta_timeout: 60_000 }),
  );
  yield question("lrm_delete", { crm_host_to: router ?? node }, operation);
  return DONE;
};
