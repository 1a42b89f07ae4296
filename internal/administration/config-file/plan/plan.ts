/** What applying a file would change, and what the cluster would then do. */

import { err, Limits, ok, type Result, shell } from "../../../foundations/base/mod.ts";
import {
  applyStopsIn,
  propertiesOf,
  sameElement,
  upgradeCib,
  usualNvpairs,
  validateCib,
} from "../../../foundations/cib/mod.ts";
import { english } from "../../../foundations/messages/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { costsData, type Forecast } from "../../../reports/forecast/mod.ts";
import type { PcsEnvironment } from "../../pcs/mod.ts";
import { localNow, predict, quietContext } from "../../pcs/mod.ts";
import { type Lock, objections, type Runner, snapshotOf, withLock } from "../../work/mod.ts";
import { readCib } from "../cluster.ts";
import type { Message } from "../format/load.ts";
import { type FileText, loadFiles } from "../format/merge.ts";
import { MASK } from "../mapping/attributes.ts";
import type { Change, Draft } from "../mapping/place.ts";
import { resourceKey } from "../mapping/resources.ts";
import type { SecretSource } from "../secrets.ts";
import { expandServices } from "../short/expand.ts";
import { addAgentDefaults, agentNames, loadAgents, secretTest } from "./agents.ts";
import { type LiftedBan, liftedBans } from "./bans.ts";
import { carryOut, mustStopFirst, type Prepared } from "./carry-out.ts";
import { checkReferences, checkResult, checkSettings } from "./checks.ts";
import { type Drafted, draftChange } from "./draft.ts";
import { type CheckOptions, checkResources } from "./parameters.ts";
import { newUnfencedData, unfencedNodes } from "./protection.ts";
import { withNewNames } from "./rename.ts";
import { checkTwins } from "./twins.ts";
import { awaitOutcome, type Waiting } from "./wait.ts";
import { type Failure, updateRecord, versionOf, withConfiguration } from "./write.ts";

export interface PlanOptions extends CheckOptions {
  /** Deletes what the file lacks. */
  prune: boolean;
  source: SecretSource;
}

export interface Plan {
  cluster: string | null;
  /** The version of the configuration that the plan is for: `admin_epoch.epoch`. */
  version: string;
  changes: Change[];
  kept: Draft["kept"];
  warnings: Message[];
  /** The resources that are stopped before the change, because it deletes or renames them. */
  stopsFirst: string[];
  liftedBans: LiftedBan[];
  /** The nodes that would lose their fencing. */
  unfenced: string[];
  /** Null if nothing changes, or if ACLs hide a part of the cluster. */
  forecast: Forecast | null;
  unknowns: string[];
  /** Why the change would fail; null if it would not. */
  refusal: string | null;
}

export interface Planned {
  plan: Plan;
  prepared: Prepared & { refusal: Failure | null; force: boolean };
}

function failure(message: string): Result<never, Message[]> {
  return err([{ severity: "error", line: null, key: "", message }]);
}

/** The error holds at least one message of the severity `error`. */
export async function planFile(
  env: PcsEnvironment,
  texts: readonly FileText[],
  options: PlanOptions,
): Promise<Result<Planned, Message[]>> {
  const file = loadFiles(texts);
  if (!file.ok) return file;
  const read = await readCib(env);
  if (!read.ok) return failure(read.error);
  const stored = read.value;
  const upgraded = upgradeCib(stored);
  if (!upgraded.ok) return failure(upgraded.error.message);
  const before = upgraded.value;
  const expanded = expandServices(file.value, before);
  if (!expanded.ok) return expanded;
  const { data, locate, fileOf, warnings } = expanded.value;
  const names = agentNames(before, data);
  const [agents, isSecret] = await Promise.all([
    loadAgents(env.agents, names),
    secretTest(env.agents, names),
  ]);
  addAgentDefaults(data, before, agents, options.prune);
  const draftFor = (cib: Element): Drafted =>
    draftChange(cib, data, { ...options, isSecret, fileOf });
  const draft = draftFor(before);
  const hasErrors = (): boolean => draft.remarks.some(({ severity }) => severity === "error");
  checkReferences(draft.base, draft, options.force);
  checkTwins(draft, draft.base, draft.cib, options.force);
  await checkSettings(quietContext(env), draft, options.force);
  await checkResources(draft.base, draft, agents, env.agents, options);
  if (!hasErrors()) checkResult(draft.base, draft, localNow(env));
  const messages = shortList(
    [...draft.remarks.map(locate), ...warnings].map((each) => masked(each, draft)),
  );
  if (hasErrors()) return err(messages);
  const prepared = { stored, draft, draftFor };
  const { forecast, unknowns, refusal } = await tryOut(env, prepared, before, options.force);
  const plan: Plan = {
    cluster: clusterName(before),
    version: versionOf(stored),
    changes: [...unfinishedStops(stored), ...draft.changes],
    kept: draft.kept,
    warnings: messages,
    stopsFirst: mustStopFirst(env, draft),
    liftedBans: liftedBans(draft.base, draft.cib),
    unfenced: draft.changes.length === 0 ? [] : unfencedNodes(draft.base, draft.cib, localNow(env)),
    forecast: forecast && withNewNames(forecast, draft.newNames),
    unknowns,
    refusal: refusal?.cause ?? null,
  };
  if (env.cib.standIn !== true && plan.changes.length > 0) {
    const now = snapshotOf(before, localNow(env));
    // Only a user who sees the whole cluster gets a forecast, and can judge its health.
    const ofHealth =
      forecast && disturbs(plan) ? objections(now, { kind: "change" }, "warnings") : [];
    for (const each of [...objections(now, { kind: "change" }), ...ofHealth])
      messages.push({ severity: "warning", line: null, key: "", message: english(each) });
  }
  return ok({ plan, prepared: { ...prepared, refusal, force: options.force } });
}

/** Whether the change stops or moves something. */
function disturbs({ stopsFirst, forecast }: Plan): boolean {
  const ending = ["stop", "demote", "migrate_to", "fence"];
  const steps = forecast?.steps ?? [];
  return (
    stopsFirst.length > 0 || steps.some(({ action, anyway }) => !anyway && ending.includes(action))
  );
}

export interface ApplyOptions {
  /** Null does not wait for the outcome, and 0 waits without a limit of its own. */
  waitS: number | null;
  /** The ids of the bans that the user has agreed to lift, of those that need consent. */
  liftBans: readonly string[];
  /** The user has agreed that nodes lose their fencing. */
  dropFencing?: boolean;
}

/** The ids of the bans that need a consent which has not been given. */
export function bansWithoutConsent({ liftedBans }: Plan, agreed: readonly string[]): string[] {
  return liftedBans.flatMap(({ id, needsConsent }) =>
    needsConsent && !agreed.includes(id) ? id : [],
  );
}

function missingConsent(ids: string[]): Failure {
  return {
    kind: "failed",
    cause: `This would lift a ban of a promoted role that no applied file has listed: ${ids.join(", ")}. A replication tool may have set it to keep outdated data from being promoted.`,
    next: `Nothing was changed. If you know that the banned nodes have the newest data, add '${shell`--lift-ban ${ids.join(",")}`}'.`,
  };
}

export interface Applied {
  applied: boolean;
  failure: Failure | null;
  /** After waiting: the enabled resources of the file that are down because they depend on a disabled one. */
  heldBack?: string[];
}

/** Makes the change of a plan. */
export async function applyPlan(
  env: PcsEnvironment,
  { plan, prepared }: Planned,
  { waitS, liftBans, dropFencing }: ApplyOptions,
  runner: Runner,
): Promise<Applied> {
  if (prepared.refusal !== null) return { applied: false, failure: prepared.refusal };
  const unagreed = bansWithoutConsent(plan, liftBans);
  if (unagreed.length > 0) return { applied: false, failure: missingConsent(unagreed) };
  if (plan.unfenced.length > 0 && !dropFencing) {
    const cause = `This would leave ${plan.unfenced.join(", ")} without fencing. After such a node fails, its services stay down or can run twice.`;
    const next =
      "Nothing was changed. Keep the fencing in the file, or add the line 'scope: services' to a file that describes only services. If you mean to remove the fencing, add '--drop-fencing'.";
    return { applied: false, failure: { kind: "failed", cause, next } };
  }
  const waiting = { ...runner, timeoutS: waitS || undefined };
  const run = (lock?: Lock): Promise<Applied> =>
    change(env, { plan, prepared }, waitS !== null, waiting, lock);
  if (env.cib.standIn === true || !disturbs(plan)) return run();
  const ran = await withLock({ store: env.cib, runner, kind: "apply", force: prepared.force }, run);
  if (ran.ok) return ran.value;
  const cause = `This change stops or moves a resource, and cannot begin: ${ran.error}.`;
  const next =
    "Nothing was changed. Let that job end or cancel it, or add --force if this change is the repair.";
  return { applied: false, failure: { kind: "failed", cause, next } };
}

async function change(
  env: PcsEnvironment,
  { plan, prepared }: Planned,
  waits: boolean,
  waiting: Waiting,
  lock?: Lock,
): Promise<Applied> {
  const applied = plan.changes.length > 0;
  if (!applied) await updateRecord(env, prepared.stored, prepared.draft);
  const done = applied ? await carryOut(env, prepared, waiting, lock) : ok(null);
  if (!done.ok) return { applied: false, failure: done.error };
  if (!waits || env.cib.standIn === true) return { applied, failure: null };
  const outcome = await awaitOutcome(env, prepared.stored, prepared.draft.listed, waiting);
  return outcome.ok
    ? { applied, failure: null, heldBack: outcome.value }
    : { applied, failure: outcome.error };
}

/** Every apply ends the stops of one that was killed. */
function unfinishedStops(stored: Element): Change[] {
  return applyStopsIn(stored).map(({ parent }) => ({
    action: "remove",
    key: `${resourceKey(parent!)}.meta[stopped by an unfinished apply]`,
  }));
}

function clusterName(cib: Element): string | null {
  const properties = cib.ensure("configuration").ensure("crm_config");
  return usualNvpairs(properties, "cluster_property_set").get("cluster-name") ?? null;
}

/** Agents and pcs quote the values that they complain of. */
function masked(message: Message, { secretValues }: Drafted): Message {
  const hide = (text: string, secret: string): string => text.replaceAll(secret, MASK);
  return { ...message, message: [...secretValues].reduce(hide, message.message) };
}

function shortList(messages: Message[]): Message[] {
  const errorsFirst = messages.toSorted(
    (a, b) => a.severity.localeCompare(b.severity) || (a.line ?? 0) - (b.line ?? 0),
  );
  const rest = errorsFirst.splice(Limits.configFileMessages);
  if (rest.length === 0) return errorsFirst;
  const message = `${rest.length} more messages are not shown`;
  return [...errorsFirst, { severity: rest[0]!.severity, line: null, key: "", message }];
}

/** An upgrade of the schema cannot be taken back, so it is left to the administrator. */
function fitsStoredSchema(stored: Element, upgraded: Element, after: Element): boolean {
  if (stored === upgraded) return true;
  return (
    sameElement(stored.ensure("configuration"), upgraded.ensure("configuration")) &&
    validateCib(withConfiguration(stored, after)) === null
  );
}

interface Trial {
  forecast: Forecast | null;
  unknowns: string[];
  refusal: Failure | null;
}

/** Runs the very steps of the apply against a copy of the cluster. */
async function tryOut(
  env: PcsEnvironment,
  prepared: Prepared,
  upgraded: Element,
  force: boolean,
): Promise<Trial> {
  const { stored, draft } = prepared;
  const trial: Trial = { forecast: null, unknowns: [], refusal: null };
  const next = "Nothing was changed.";
  if (draft.changes.length + unfinishedStops(stored).length === 0) return trial;
  if (!fitsStoredSchema(stored, upgraded, draft.cib)) {
    const cause = `The CIB has the older schema ${stored.get("validate-with")}: run 'pcs cluster cib-upgrade' first.`;
    return { ...trial, refusal: { kind: "failed", cause, next } };
  }
  const withData = newUnfencedData(draft.base, draft.cib, localNow(env));
  if (withData.length > 0) {
    const ids = withData.join(", ");
    const [cause, way] = propertiesOf({ cib: draft.cib, nowMs: env.nowMs }).get("stonith-enabled")
      ? [
          `This cluster is stateless: it gives a silent node up after about 2 s, so a hiccup of the network would stop ${ids} or reset its node.`,
          "A service with data needs the usual timers; 'muster help haproxy' tells how to get them.",
        ]
      : [
          `This cluster is stateless: it has no fencing, so both nodes would run ${ids} after a split, and damage the data.`,
          "A service with data needs fencing; 'muster help two-nodes' tells how to add it.",
        ];
    return { ...trial, refusal: { kind: "failed", cause, next: `${next} ${way}` } };
  }
  // No time passes on a copy.
  const waiting: Waiting = {
    nowMs: () => env.nowMs,
    elapsedMs: () => 0,
    pause: () => new Promise(() => {}),
    isInterrupted: () => false,
    timeoutS: undefined,
  };
  const frozen = { ...env, cib: { ...env.cib, read: async () => ok(stored.clone()) } };
  const { forecast, unknowns } = await predict(
    async (copy) => {
      const done = await carryOut(copy, prepared, waiting);
      trial.refusal = done.ok ? null : { ...done.error, next };
      return done.ok ? 0 : 1;
    },
    frozen,
    { out: () => {}, err: () => {} },
  );
  return trial.refusal === null
    ? { forecast, unknowns, refusal: dangerIn(forecast, force) }
    : trial;
}

/** A pipeline reads no warnings, so what can cost data is refused. */
function dangerIn(forecast: Forecast | null, force: boolean): Failure | null {
  const warnings = forecast?.coded ?? [];
  const certain = warnings.find(costsData);
  const found = certain ?? warnings.find(({ code }) => code === "demotes-while-stale" && !force);
  if (found === undefined) return null;
  const otherwise =
    certain === undefined
      ? "or add --force"
      : "or make this change with pcs if you accept the risk";
  return {
    kind: "failed",
    cause: found.text,
    next: `Nothing was changed. Repair what 'muster status' reports first, ${otherwise}.`,
  };
}
