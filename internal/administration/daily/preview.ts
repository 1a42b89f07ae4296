/** What an order would do, and what the gate says to that. The shell and the page both ask here. */
import { setJobBans } from "../../foundations/cib/mod.ts";
import type { Message } from "../../foundations/messages/mod.ts";
import type { Forecast } from "../../reports/forecast/mod.ts";
import { type Finding, partsOf } from "../../reports/status/mod.ts";
import {
  type Output,
  type PcsEnvironment,
  type Prediction,
  predict,
  readCommandLine,
  runPcs,
} from "../pcs/mod.ts";
import { objections, type Snapshot, type Step } from "../work/mod.ts";
import { requireService } from "./names.ts";
import { NotStarted, type Order, type Stage } from "./order.ts";

export interface Preview {
  order: Order;
  prediction: Prediction;
  /** The resources that the order names, stops or starts. */
  touched: string[];
  /** Harms, which only `--force` overrides. */
  refusals: Message[];
  /** What the user has to agree to. */
  questions: Message[];
  warnings: Message[];
}

export interface PreviewSite {
  env: PcsEnvironment;
  /** The findings of `muster check`. They take seconds, so they are asked for only if something is to move. */
  findings(): Promise<Finding[]>;
}

const AN_HOUR_MS = 3_600_000;
/** A longer list is not worth its room in the lock, and such an order concerns the whole cluster anyway. */
const MOST_LOCKED = 100;

/**
 * The first way of carrying out `wanted` that the gate allows, or else `wanted` itself with its refusals. With
 * `isShown`, the prediction also has the findings that `muster check` would have afterwards.
 */
export async function previewOrder(
  site: PreviewSite,
  now: Snapshot,
  wanted: Order,
  isShown: boolean,
): Promise<Preview> {
  let checked: Finding[] | undefined;
  const judge = async (order: Order): Promise<Preview> => {
    const prediction = await predictOrder(site.env, order, isShown);
    const { forecast } = prediction;
    if (takesAndGives(forecast)) checked ??= await site.findings();
    const named = order.names.flatMap((name) => requireService(now, name).resources);
    const moving = (forecast?.steps ?? []).flatMap(({ resource, anyway }) =>
      anyway ? [] : (resource ?? []),
    );
    const parts = partsOf(now.facts, [...named, ...(order.awaited ?? [])]).map(({ id }) => id);
    const touched = [...new Set([...parts, ...moving.map((id) => id.split(":")[0]!)])];
    const job = { id: "", kind: "", ...lockScope(order, touched) };
    const step: Step = {
      kind: "order",
      forecast,
      expendable: [...named, ...(order.deletes ?? [])],
      job,
    };
    const ask = (which: Parameters<typeof objections>[2]): Message[] => [
      ...objections({ ...now, checked }, step, which),
    ];
    const [refusals, questions, warnings] = [ask("refusals"), ask("questions"), ask("warnings")];
    return { order, prediction, touched, refusals, questions, warnings };
  };
  const first = await judge(wanted);
  try {
    for (let other: Preview = first; other.refusals.length > 0; ) {
      const order = other.order.otherwise?.();
      if (!order) return first;
      other = await judge(order);
      if (other.refusals.length === 0) return other;
    }
  } catch (error) {
    if (!(error instanceof NotStarted)) throw error;
  }
  return first;
}

/** An order for services is in the way only of another for the same resources. */
export function lockScope(
  { names }: Order,
  touched: string[],
): { resources?: string[]; isOrder: true } {
  const isNarrow = names.length > 0 && touched.length <= MOST_LOCKED;
  return { isOrder: true, ...(isNarrow && { resources: touched }) };
}

function takesAndGives(forecast: Forecast | null): boolean {
  const has = (...actions: string[]): boolean =>
    forecast?.steps.some(({ action, anyway }) => !anyway && actions.includes(action)) === true;
  return has("stop", "demote", "migrate_to") && has("start", "promote", "migrate_from");
}

async function predictOrder(
  real: PcsEnvironment,
  { verb, stages }: Order,
  isShown: boolean,
): Promise<Prediction> {
  const job = { id: "muster-job-preview", kind: verb };
  const tryAll = async (env: PcsEnvironment): Promise<number> => {
    for (const { bans = [], change, ...stage } of [...stages, {} as Stage]) {
      const read = await env.cib.read();
      if (!read.ok) throw new NotStarted(read.error);
      const cib = read.value.clone();
      setJobBans(cib, job, bans, real.nowMs + AN_HOUR_MS);
      change?.(cib);
      const written = await env.cib.write(read.value, cib);
      const failure = written.ok ? await runCommandOf(stage, env) : written.error;
      if (failure !== null) throw new NotStarted(`not started: ${failure.trim()}`);
      if (stage.lacks) await env.tool(["crm_resource", "--wait"]);
    }
    return 0;
  };
  const prediction = await predict(tryAll, real, { out() {}, err() {} }, isShown);
  const effects = stages.flatMap(({ act, title }) => (act && title ? title : []));
  return { ...prediction, effects: [...effects, ...prediction.effects] };
}

/** Resolves to the error of the stage's command, or to null. */
export async function runCommandOf(
  { command }: Pick<Stage, "command">,
  env: PcsEnvironment,
  warn: (text: string) => void = () => {},
): Promise<string | null> {
  if (command === undefined) return null;
  if (command[0] !== "pcs") {
    const { code, stderr } = await env.tool(command);
    return code === 0 ? null : stderr;
  }
  const said: string[] = [];
  const output: Output = { out() {}, err: (text) => void said.push(text) };
  const invocation = await readCommandLine(command.slice(1), output);
  const code = typeof invocation === "number" ? 1 : await runPcs(invocation, env, output);
  if (code !== 0) return said.join("").replace(/^Error: /, "");
  for (const text of said) warn(text);
  return null;
}
