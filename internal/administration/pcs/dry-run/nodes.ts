/** What a dry run does when a verb commands the services of this machine or of others. */
import type { ServiceVerb, ToolResult } from "../frame/environment.ts";
import type { KnownHost, NodeAccess, NodeAnswer } from "../nodes/access.ts";
import { tryReload } from "./reload.ts";
import { tryRequest } from "./requests.ts";
import { DONE } from "./tools.ts";
import type { Trial } from "./trial.ts";

export async function tryService(
  trial: Trial,
  verb: ServiceVerb,
  name: string,
): Promise<ToolResult> {
  const { env } = trial;
  if (!(await env.service(name)).known)
    return { ...DONE, code: 1, stderr: "systemd does not run here" };
  trial.effects.add(`${verb} ${name} on this machine`);
  if (name !== "pacemaker" && name !== "corosync") return DONE;
  const here = (await env.tool(["crm_node", "-n"])).stdout.trim();
  if (verb === "start") await trial.happen((copy) => copy.startNode(here));
  if (verb === "stop") await trial.happen((copy) => copy.stopNode(here));
  if (verb === "kill") {
    await trial.happen((copy) => copy.loseNode(here));
    trial.unknowns.add(
      `Whether the other nodes declare ${here} lost before systemd has started its daemons again: this prediction assumes that they do.`,
    );
  }
  return DONE;
}

export function dryNodes(trial: Trial): NodeAccess {
  const { effects } = trial;
  return {
    ...trial.env.nodes,
    remember: async (add, remove) => {
      if (add.size > 0) effects.add(`store the tokens of ${[...add.keys()].join(", ")}`);
      if (remove.length > 0) effects.add(`forget the tokens of ${remove.join(", ")}`);
    },
    revoke: async (tokens) => {
      effects.add(`revoke ${tokens.length === 0 ? "all" : tokens.length} tokens`);
      if (tokens.length > 0) trial.unknowns.add("Whether pcsd knows these tokens.");
      return [];
    },
    accept: async () => void effects.add("have pcsd on this machine accept the token"),
    call: (host, path, form = {}) => tryCall(trial, host, path, form),
  };
}

async function tryCall(
  trial: Trial,
  host: KnownHost,
  path: string,
  form: Record<string, string>,
): Promise<NodeAnswer> {
  const { nodes } = trial.env;
  const name = await nameOf(nodes, host);
  const tried = tryRequest(name, path, form);
  if (tried === null) return nodes.call(host, path, form);
  // A node that is away, or does not know us, would fail the real request in the same way.
  const reached = await nodes.call(host, "remote/check_auth");
  const logsIn = path === "remote/auth";
  if (!reached.ok && !(logsIn && reached.layer === "authentication")) return reached;
  if (logsIn) trial.unknowns.add("Whether the password is right: a dry run does not log in.");
  trial.commanded.add(name);
  for (const step of tried.steps) trial.effects.add(step);
  if (tried.event !== null) await trial.happen(tried.event);
  if (tried.corosyncConf !== null) await noteCorosyncConf(trial, tried.corosyncConf);
  if (path === "remote/reload_corosync_conf") await tryReload(trial);
  return { ok: true, body: tried.body };
}

async function nameOf(nodes: NodeAccess, host: KnownHost): Promise<string> {
  const addr = host.destinations[0]?.addr ?? "";
  for (const [name, each] of await nodes.known()) {
    if (each.destinations.some((destination) => destination.addr === addr)) return name;
  }
  return addr;
}

async function noteCorosyncConf({ env, files }: Trial, after: string): Promise<void> {
  const old = await env.corosyncConf.read();
  // The nodes all get the same.
  if (files.some((file) => file.after === after)) return;
  files.push({ path: env.corosyncConf.path, before: old.ok ? old.value : "", after });
}
