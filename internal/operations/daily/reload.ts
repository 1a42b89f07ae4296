/** Has a service read its settings again. The node goes by its own CIB: the asker names no unit and no program. */
import { z } from "zod";
import { builtinAgents } from "../../../agents/mod.ts";
import { NotStarted } from "../../administration/daily/mod.ts";
import { now, readCib, required } from "../../command-support/cluster/mod.ts";
import { askNode } from "../../command-support/peers/mod.ts";
import { agentEnvironment, unitName } from "../../engine/executor/mod.ts";
import {
  type Resource,
  resourceParameters,
  unpackStatus,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { CRM_FEATURE_SET, shell } from "../../foundations/base/mod.ts";
import { baseEnvironment, environmentWithSecrets, findAgent } from "../../host/agents/mod.ts";
import { underRoot } from "../../host/os/mod.ts";
import { agentName } from "../../reports/crm-output/mod.ts";
import { primitivesNamed } from "../../reports/forecast/mod.ts";
import { Problem, type Questions } from "../../reports/status/mod.ts";
import { advisedBy, reasonOf, run, withoutSecrets } from "../check/mod.ts";
import { installed } from "../packages/mod.ts";
import { isAdministrator } from "../service-output/mod.ts";

/** systemd's own limit for a reload is 90 s by default. */
const RELOAD_MS = 100_000;
const ANSWER_MS = 20_000;

const Answer = z.object({ reloaded: z.array(z.string()), failure: z.string().nullable() });

/** Resolves to why the reload has failed, or to null. `self` is this node's name. */
export async function reloadOn(
  node: string,
  resources: string[],
  self: string,
): Promise<string | null> {
  if (!isAdministrator())
    throw new NotStarted("a reload runs a program on the nodes; run it as root");
  const request = { node, resources };
  const asked =
    node === self
      ? null
      : await askNode(node, "reload", request, resources.length * RELOAD_MS + ANSWER_MS);
  if (asked?.ok === false) {
    const next = {
      unauthorized: shell`pcs host auth ${node}`,
      older: "muster restart",
      unreachable: "muster check",
    };
    return `${node} cannot be asked: ${asked.error.reason}; try '${next[asked.error.cause]}'`;
  }
  const answer = asked === null ? await reloadHere(request) : Answer.safeParse(asked.value).data;
  if (answer === undefined) return `the answer of ${node} has an unexpected format`;
  if (answer.failure === null && answer.reloaded.length === 0)
    throw new NotStarted(
      `not started: ${resources.join(", ")} has no way to reload; use 'muster restart'`,
    );
  return answer.failure;
}

/** Those of the resources that run here and can reload do so, one after the other. */
export async function reloadHere({
  node,
  resources,
}: Questions["reload"][0]): Promise<Questions["reload"][1]> {
  if (!isAdministrator()) throw new Problem(403, "access", "A reload needs root", "Ask as root.");
  const working = unpackStatus(required(await readCib()), now());
  const here = resources
    .flatMap((id) => primitivesNamed(working, id))
    .filter(({ activeOn }) => activeOn.some(({ name }) => name === node));
  const reloaded: string[] = [];
  for (const resource of here) {
    if (!(await canReload(resource))) continue;
    const failure = await reloadOne(working, resource, node);
    const { id } = resource.xml;
    if (failure !== null)
      return { reloaded, failure: `${id} could not reload on ${node}: ${failure}` };
    reloaded.push(id);
  }
  return { reloaded, failure: null };
}

/** Those of these resources that have a way to reload, as far as this node can tell. */
export async function reloadable(working: WorkingSet, ids: readonly string[]): Promise<string[]> {
  const able = await Promise.all(
    ids.map((id) => primitivesNamed(working, id)[0]).map((each) => each && canReload(each)),
  );
  return ids.filter((_, at) => able[at]);
}

/** `unit` is null unless systemd runs it. */
function agentOf({ cls, provider, type }: Resource) {
  const agent = { class: cls, provider, type };
  const found = findAgent(agent, builtinAgents);
  const isUnit = cls === "systemd" || (cls === "service" && found === null);
  return { agent, found, unit: isUnit ? unitName(type) : null };
}

async function canReload(resource: Resource): Promise<boolean> {
  const { found, unit } = agentOf(resource);
  if (unit !== null)
    return (
      (
        await installed(["systemctl", "show", "--property=CanReload", "--value", "--", unit])
      )?.trim() === "yes"
    );
  if (found === null || resource.cls !== "ocf") return found !== null && resource.cls !== "stonith";
  const name = agentName(resource);
  return ((await advisedBy([name]))?.[name] ?? []).some((each) => each.name === "reload");
}

/** Null if it has reloaded. */
async function reloadOne(
  working: WorkingSet,
  resource: Resource,
  node: string,
): Promise<string | null> {
  const { agent, found, unit } = agentOf(resource);
  if (unit !== null) {
    const ran = await run({
      argv: ["systemctl", "reload", "--", unit],
      env: baseEnvironment(),
      timeoutMs: RELOAD_MS,
    });
    return ran.outcome === "exited" && ran.code === 0
      ? null
      : `see '${shell`muster logs ${resource.xml.id}`}'`;
  }
  if (found === null) return "its agent is not installed";
  const own = resourceParameters(working, resource, working.nodesByName.get(node) ?? null);
  const meta = {
    CRM_meta_on_node: node,
    CRM_meta_timeout: String(RELOAD_MS),
    crm_feature_set: CRM_FEATURE_SET,
  };
  const request = {
    resource: resource.unique ? resource.id : resource.xml.id,
    agent,
    parameters: { ...Object.fromEntries(own), ...meta },
  };
  const plain = agentEnvironment(request, {
    env: baseEnvironment(),
    ocfRoot: found.ocfRoot,
    runFolder: underRoot("/run"),
  });
  const { value: env, faults } = environmentWithSecrets(plain);
  if (faults[0] !== undefined) return faults[0];
  const argv = [...found.argv, "reload"];
  // An agent may reload a service by starting it again.
  const ran = await run({ argv, env, timeoutMs: RELOAD_MS, keepsPriority: false });
  const secrets = Object.keys(env).flatMap((key) => (env[key] === plain[key] ? [] : env[key]!));
  return ran.outcome === "exited" && ran.code === 0
    ? null
    : reasonOf(withoutSecrets(ran, secrets, own));
}
