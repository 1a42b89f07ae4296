/** This node's answer. It goes by its own CIB: the asker names no unit and no file. */
import { resolve } from "node:path";
import { callersReadAccess, now } from "../../command-support/cluster/mod.ts";
import { isTrigger, unitName } from "../../engine/executor/mod.ts";
import { type Resource, resourceParameters, unpackStatus } from "../../engine/scheduler/mod.ts";
import { Limits, printable, withoutInstance } from "../../foundations/base/mod.ts";
import { healthCheckOf } from "../../foundations/cib/mod.ts";
import type { StoredEvent } from "../../foundations/events/mod.ts";
import { outputWithoutSecrets } from "../../foundations/secrets/mod.ts";
import { readSecret, SECRET } from "../../host/agents/mod.ts";
import { primitivesNamed } from "../../reports/forecast/mod.ts";
import {
  type OutputRequest,
  type PrintedLine,
  Problem,
  type ServiceOutput,
} from "../../reports/status/mod.ts";
import { linesOf } from "../../reports/timeline/mod.ts";
import { anyCib, showUnits } from "../check/mod.ts";
import { collectPart } from "../incident/mod.ts";
import { journalLines } from "./journal.ts";
import { isOwnRequest } from "./own-requests.ts";
import { programLines } from "./program.ts";

const LOG_BYTES = 1024 * 1024;
/** The CIB has whole seconds, and the asker may have another clock. */
const SAME_FAILURE_MS = 10_000;

export async function ownOutput(request: OutputRequest): Promise<ServiceOutput> {
  if ((await callersReadAccess()) !== "unrestricted") {
    const cause = "ACLs apply to you, and a service's output can hold secrets";
    throw new Problem(403, "access", cause, "Ask as root or hacluster.");
  }
  const [read, part] = await Promise.all([anyCib(), collectPart(Date.now(), LOG_BYTES)]);
  if (!read.ok) return { lines: [], problems: [read.error] };
  const working = unpackStatus(read.value.cib, now());
  const node = working.nodesByName.get(request.node) ?? null;
  const log = linesOf(request.node, part.log, part.clock!, () => {});
  const { fromMs, count } = request;
  const toMs = request.untilFailure
    ? failureTime(part.events ?? [], request)
    : (request.toMs ?? Date.now());
  const { lines, problems }: ServiceOutput = { lines: [], problems: [] };
  const primitives = primitivesNamed(working, request.resource);
  for (const [resource, primitive] of new Map(
    primitives.map((each) => [instanceName(each), each]),
  )) {
    const parameters = new Map(resourceParameters(working, primitive, node));
    const hidden = new Set(parameters.keys().filter((name) => parameters.get(name) === SECRET));
    const found = agentLines(log, resource).filter(({ atMs }) => atMs <= toMs);
    try {
      for (const name of hidden)
        parameters.set(name, readSecret(withoutInstance(resource), name).toString());
      // Before a failure, the check's own requests would displace what the service had to say.
      const check = request.untilFailure ? healthCheckOf(primitive.xml) : null;
      const period = { fromMs, toMs, count: check?.ok ? Limits.outputLines : count };
      const printed = await serviceLines(primitive, parameters, period);
      found.unshift(
        ...printed
          .filter(({ text }) => !(check?.ok && isOwnRequest(text, check.value.target)))
          .slice(-count),
      );
    } catch (error) {
      problems.push(`${resource}: ${(error as Error).message}`);
    }
    for (const line of found.filter(({ atMs }) => atMs >= fromMs)) {
      const masked = outputWithoutSecrets(
        Bun.stripANSI(line.text.slice(0, 4 * Limits.outputLineCharacters)),
        parameters,
        hidden,
      );
      lines.push({ ...line, resource, text: printable(masked, Limits.outputLineCharacters) });
    }
  }
  return { lines: lines.sort((a, b) => a.atMs - b.atMs).slice(-count), problems };
}

/** The instances of an anonymous clone share one name on a node. */
function instanceName({ id, unique }: Resource): string {
  return unique ? id : withoutInstance(id);
}

/** To the millisecond, because a restart follows at once, and its lines would displace those of the failure. */
function failureTime(
  events: readonly StoredEvent[],
  { resource, node, toMs = Date.now() }: OutputRequest,
): number {
  const distance = ({ atMs }: StoredEvent): number => Math.abs(atMs - toMs);
  const [nearest] = events
    .filter(
      ({ event }) =>
        event.kind === "operation" &&
        event.phase === "failed" &&
        event.resource === resource &&
        event.node === node,
    )
    .filter((each) => distance(each) < SAME_FAILURE_MS)
    .sort((a, b) => distance(a) - distance(b));
  return nearest?.atMs ?? toMs + 1_000;
}

async function serviceLines(
  primitive: Resource,
  parameters: ReadonlyMap<string, string>,
  { fromMs, toMs, count }: { fromMs: number; toMs: number; count: number },
): Promise<PrintedLine[]> {
  const { cls, provider, type } = primitive;
  if (["systemd", "service", "lsb"].includes(cls) && !type.includes("/"))
    return journalLines(await withJobs(unitName(type)), Math.min(fromMs, toMs), toMs, count);
  if (provider !== "muster" || type !== "process") return [];
  const logfile = parameters.get("logfile");
  const path = logfile ? resolve("/", parameters.get("directory") ?? "", logfile) : undefined;
  return programLines(instanceName(primitive), path, toMs);
}

/** A timer prints nothing itself. */
async function withJobs(unit: string): Promise<string[]> {
  const jobs = isTrigger(unit) ? (await showUnits([unit])).get(unit)?.jobs : undefined;
  return [unit, ...(jobs ?? [])];
}

/** What a resource's agent wrote to standard error, from the engine's log. */
export function agentLines(
  log: readonly { atMs: number; text: string }[],
  resource: string,
): PrintedLine[] {
  const ofAgent = new RegExp(
    String.raw`^${RegExp.escape(resource)}(?::\d+)?_(?:migrate_)?[a-z-]+(?:_\d+| \(\S+\)) error output \[ (?:ocf-exit-reason:)?(.*) \]$`,
  );
  return log.flatMap(({ atMs, text }) => {
    const printed = ofAgent.exec(text)?.[1];
    return printed === undefined ? [] : { id: String(atMs), atMs, text: printed };
  });
}
