import {
  compareAge,
  digestOf,
  digestParameters,
  intervalOf,
} from "../../../internal/engine/scheduler/mod.ts";
import { ExitCode } from "../../../internal/foundations/base/mod.ts";
import { Element } from "../../../internal/foundations/xml/mod.ts";
import { namedNode, plainFailure, type ResourceCall, requireResource } from "./context.ts";

const KINDS = [
  ["all", "all"],
  ["nonprivate", "non-private"],
  ["nonreloadable", "non-reloadable"],
] as const;

const ACTIVATING = new Set(["monitor", "start", "promote", "migrate_from"]);

/** `--digests`: what the cluster compares to see that a resource's parameters changed. */
export function digests(call: ResourceCall): number {
  const { output, options } = call.tool;
  const resource = requireResource(call);
  const node = namedNode(call)!;
  if (!resource.isPrimitive) throw plainFailure(ExitCode.UNIMPLEMENT_FEATURE);
  const overrides = new Map(options.rest.map(nameAndValue));
  const xml = decisiveOperation(call.working.cib, resource.id, node.name);
  const task = xml?.get("operation") ?? "start";
  const recordedMs = xml === null ? 0 : intervalOf(xml);
  const askedMs = Number.parseInt(overrides.get("CRM_meta_interval") ?? "", 10);
  const intervalMs = askedMs >= 0 ? askedMs : recordedMs;
  const sets = digestParameters(call.working, resource, node, { task, intervalMs, xml }, overrides);
  const list = output.add(
    new Element("digests", {
      resource: resource.id,
      node: node.name,
      task,
      interval: `${intervalMs}ms`,
    }),
  );
  for (const [type, meaning] of KINDS) {
    const parameters = sets[type];
    if (parameters === null) continue;
    const hash = digestOf(parameters);
    output.info(`${hash} (${meaning} parameters)`);
    const element = new Element("parameters", Object.fromEntries(parameters));
    list.append(new Element("digest", { type, hash }, [element]));
  }
  return ExitCode.OK;
}

function nameAndValue(word: string): [string, string] {
  const at = word.indexOf("=");
  return [word.slice(0, at), word.slice(at + 1)];
}

/** The history entry that tells best which parameters are private and which can be reloaded. */
function decisiveOperation(cib: Element, resource: string, node: string): Element | null {
  const state = cib
    .first("status")
    ?.elements("node_state")
    .find((each) => each.get("uname") === node);
  const history = state?.descendants("lrm_resource").find(({ id }) => id === resource);
  const entries = history?.elements("lrm_rsc_op") ?? [];
  if (entries.length === 0) return null;
  return entries.reduce((best, next) =>
    compareAge(best, next) > 0 || MERITS.some((merit) => merit(best) > merit(next)) ? best : next,
  );
}

/** A newer entry is passed over when it has less of any of these. */
const MERITS: ((op: Element) => number)[] = [
  (op) => (intervalOf(op) > 0 ? 1 : 2 * Number(ACTIVATING.has(op.get("operation") ?? ""))),
  (op) => Number(!op.id.endsWith("_last_failure_0")),
  (op) => Number(op.has("op-restart-digest")),
];
