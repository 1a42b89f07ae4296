/** `muster apply` and `muster diff`. */

import { dirname, resolve } from "node:path";
import {
  type Applied,
  type ApplyOptions,
  applyPlan,
  bansWithoutConsent,
  type Failure,
  type FileText,
  type Message,
  messageText,
  OUTDATED,
  type Plan,
  type Planned,
  planFile,
  planText,
} from "../../internal/administration/config-file/mod.ts";
import type { PcsEnvironment } from "../../internal/administration/pcs/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  confirm,
  DRY_RUN_OPTION,
  errOut,
  fileErrorText,
  form,
  type Given,
  out,
  ownCommand,
  printJson,
  REPORT_OPTIONS,
  readStdinBytes,
  readUserFile,
  type Schema,
  UsageError,
  waitOption,
  withClock,
  YES_OPTION,
} from "../../internal/command-support/program/mod.ts";
import {
  decodeSettings,
  decodeText,
  err,
  Limits,
  printable,
  type Result,
  shell,
} from "../../internal/foundations/base/mod.ts";
import { isDisabledItself } from "../../internal/foundations/cib/mod.ts";
import { lastLinesOf } from "../../internal/operations/service-output/mod.ts";
import { complain, refuseRemoteCib } from "./arguments.ts";

const DIFF_OPTIONS = {
  prune: {
    type: "boolean",
    description: "delete what the file lacks; resources are stopped first",
  },
  force: {
    type: "boolean",
    description:
      "override the checks that pcs's --force overrides, such as a missing agent, and stop or move resources although other planned work is under way",
  },
  "agent-validation": {
    type: "boolean",
    description: "have the agents check all changed parameters, and stop if one objects",
  },
  ...REPORT_OPTIONS,
} as const;

const APPLY_OPTIONS = {
  ...YES_OPTION,
  ...DRY_RUN_OPTION,
  ...waitOption(
    "0",
    "wait until the cluster is idle, and fail if an enabled resource of FILE is down",
  ),
  "lift-ban": {
    type: "string",
    valueHint: "ID,...",
    description: "agree to lift these bans of a promoted role, which may guard data",
  },
  "drop-fencing": { type: "boolean", description: "agree that nodes lose their fencing" },
  "if-version": {
    type: "string",
    valueHint: "VERSION",
    description: "apply only if the configuration still has the version that a plan showed",
  },
  ...DIFF_OPTIONS,
} as const;

const document: Schema = async (z) => {
  const { Applied } = await import("../../internal/reports/status/mod.ts");
  const failure = z.looseObject({ kind: z.string(), cause: z.string(), next: z.string() });
  return z.union([
    Applied.extend({ failure: failure.nullish(), heldBack: z.array(z.string()).optional() }),
    z.object({ applied: z.literal(false), errors: Applied.shape.warnings }),
  ]);
};

export const main = ownCommand({
  forms: {
    "": form({
      args: "FILE...",
      about: `Shows how FILE differs from the cluster and what the cluster would do, asks, and makes the change.
FILE is YAML as 'muster export' prints it, or - for standard input. Several files are read as one.
See 'muster help config-file'.`,
      options: APPLY_OPTIONS,
      document,
      run: (args) => planAndApply(args, args["dry-run"] ? "dry-run" : "apply"),
    }),
  },
  examples: {
    "muster apply web.yaml": "see the plan, and confirm it",
    "muster apply web.yaml --yes --wait 60": "in a script, also wait until the services run",
  },
  exitCodes: {
    0: "applied, or nothing to do",
    1: "an error, not confirmed, or a wrong command line",
    3: "the configuration has changed since the plan",
  },
  usageCode: 1,
});

export const diff = ownCommand({
  forms: {
    "": form({
      args: "FILE...",
      about: `Shows what 'muster apply FILE' would change and what the cluster would do. Changes nothing.
A setting that is not in the file counts as a difference only with --prune.`,
      options: DIFF_OPTIONS,
      document,
      run: (args) => planAndApply(args, "diff"),
    }),
  },
  examples: { "muster diff cluster.yaml --prune --quiet": "notice changes that were made by hand" },
  exitCodes: {
    0: "no difference",
    1: "an error, or a wrong command line",
    2: "the cluster differs from the file",
  },
  usageCode: 1,
});

const Exit = { ok: 0, error: 1, differs: 2, outdated: 3 } as const;

interface Request extends ApplyOptions {
  yes: boolean;
  json: boolean;
  version: string | undefined;
}

async function planAndApply(
  args: Given<typeof DIFF_OPTIONS> & Partial<Given<typeof APPLY_OPTIONS>>,
  job: "apply" | "dry-run" | "diff",
): Promise<number> {
  refuseRemoteCib();
  const paths = [...new Set(args._)];
  if (!/^\d{1,7}$/.test(args.wait ?? "0")) throw new UsageError("--wait takes a number of seconds");
  const json = args.json === true;
  const env = makeEnvironment();
  const planned = await plan(env, paths, {
    prune: args.prune === true,
    force: args.force === true,
    agentValidation: args["agent-validation"] === true,
  });
  const messages = planned.ok ? planned.value.plan.warnings : planned.error;
  if (!json) complain(...messages.map((message) => messageText(paths.join(", "), message)));
  if (!planned.ok) {
    if (json) printJson({ applied: false, errors: messages });
    return Exit.error;
  }
  if (!json) out(planText(planned.value.plan).replace(/.+/g, (line) => printable(line)));
  if (job !== "apply") {
    const code = reportDifference(planned.value.plan, json);
    if (job === "diff") return code;
    if (!json) out("\nDry run: nothing was done.\n");
    return planned.value.plan.refusal === null ? Exit.ok : Exit.error;
  }
  const waitS = args.wait === undefined ? null : Number(args.wait);
  return apply(env, planned.value, {
    yes: args.yes === true,
    json,
    waitS,
    liftBans: args["lift-ban"]?.split(",") ?? [],
    dropFencing: args["drop-fencing"] === true,
    version: args["if-version"],
  });
}

async function plan(
  env: PcsEnvironment,
  paths: readonly string[],
  options: { prune: boolean; force: boolean; agentValidation: boolean },
): Promise<Result<Planned, Message[]>> {
  const texts: FileText[] = [];
  for (const name of paths) {
    const text = readText(name, Limits.configFileBytes, decodeSettings);
    if (!text.ok)
      return err([
        {
          severity: "error",
          file: name,
          line: null,
          key: "",
          message: `cannot read it: ${text.error}`,
        },
      ]);
    texts.push({ name, text: text.value });
  }
  return planFile(env, texts, {
    ...options,
    source: {
      variable: env.variable,
      file: (name, beside) =>
        readText(resolve(dirname(beside), name), Limits.secretFileBytes, decodeText),
    },
  });
}

function readText(
  path: string,
  limitBytes: number,
  decode: (bytes: Uint8Array) => Result<string>,
): Result<string> {
  try {
    const bytes = path === "-" ? readStdinBytes(limitBytes) : readUserFile(path, limitBytes);
    return bytes === null ? err(`it is larger than ${limitBytes} bytes`) : decode(bytes);
  } catch (error) {
    return err(fileErrorText(error));
  }
}

function reportDifference(plan: Plan, json: boolean): number {
  if (json) printJson({ applied: false, ...plan });
  else if (plan.refusal !== null) complain(`Warning: Applying this would fail. ${plan.refusal}`);
  return plan.changes.length === 0 ? Exit.ok : Exit.differs;
}

async function apply(env: PcsEnvironment, planned: Planned, request: Request): Promise<number> {
  const { plan } = planned;
  const hasChanges = plan.changes.length > 0;
  const refusal = hasChanges ? whyNot(plan, request) : null;
  if (refusal !== null) return report(plan, { applied: false, failure: refusal }, request);
  const options = { ...request, ...consents(plan, request) };
  if (hasChanges && !request.yes && plan.refusal === null) await offerSyncs(env, planned);
  const code = await withClock(async (clock) =>
    report(plan, await applyPlan(env, planned, options, clock), request),
  );
  if (code === Exit.ok && !request.json) await noteDisabled(env, planned.prepared.draft.listed);
  if (code === Exit.ok && request.waitS !== null)
    await noteContent(env, planned.prepared.draft.listed);
  if (code !== Exit.ok && request.waitS !== null && !request.json) errOut(await lastLinesOf(null));
  return code;
}

/** Only where somebody has just answered a question. A script learns of different settings from `--wait`. */
async function offerSyncs(env: PcsEnvironment, { prepared }: Planned): Promise<void> {
  const { look, mayCheck } = await import("../../internal/command-support/cluster/mod.ts");
  const now = env.cib.live && env.cib.standIn !== true && mayCheck() ? await look() : null;
  if (now === null) return;
  const { offerFirstSyncs } = await import("../../internal/operations/sync/mod.ts");
  await offerFirstSyncs(prepared.stored, prepared.draft.cib, now.facts.seenFrom);
}

/** A file leaves it to the administrator whether a resource is disabled, so applying it starts none of these. */
async function noteDisabled(env: PcsEnvironment, listed: ReadonlySet<string>): Promise<void> {
  const cib = await env.cib.read();
  if (!cib.ok || env.cib.standIn === true) return;
  const disabled = [...cib.value.ensure("configuration").ensure("resources").walk()]
    .filter((each) => listed.has(each.id) && isDisabledItself(each))
    .map(({ id }) => id);
  if (disabled.length > 0)
    complain(
      `Note: These resources are disabled, and stay stopped until 'muster start': ${disabled.join(", ")}`,
    );
}

/** Only a service that runs shows where it keeps its data. */
async function noteContent(env: PcsEnvironment, listed: ReadonlySet<string>): Promise<void> {
  if (env.cib.standIn === true) return;
  const { findingsOfContent } = await import("../../internal/operations/check/mod.ts");
  for (const { severity, text, effect, next, fix } of await findingsOfContent(listed)) {
    const label = severity === "notice" ? "Note" : "Warning";
    complain(printable(`${label}: ${text}. ${effect} ${next} ${fix}`.trimEnd()));
  }
}

function report(
  plan: Plan,
  { applied, failure, heldBack = [] }: Applied,
  request: Request,
): number {
  if (request.json) printJson({ applied, ...plan, failure, heldBack });
  else if (failure !== null)
    complain(`Error: ${failure.cause}${failure.cause.includes("\n") ? "\n" : " "}${failure.next}`);
  else if (applied)
    out(request.waitS === null ? "\nApplied.\n" : "\nApplied, and the cluster is idle.\n");
  if (heldBack.length > 0)
    complain(
      `Warning: Not running because of a disabled resource: ${heldBack.join(", ")}. '${shell`pcs resource explain ${heldBack[0]!}`}' tells which.`,
    );
  if (failure === null) return Exit.ok;
  return failure.kind === "outdated" ? Exit.outdated : Exit.error;
}

/** Asks, unless something else speaks against the change already. */
function whyNot(plan: Plan, { yes, version }: Request): Failure | null {
  if (version !== undefined && version !== plan.version) return OUTDATED;
  if (yes || plan.refusal !== null) return null;
  const refusal = confirm("\nApply these changes? Type 'yes' to continue: ");
  if (refusal === null) return null;
  return { kind: "failed", cause: `Nothing was changed: ${refusal}.`, next: "" };
}

/** Each ban that may guard data, and a loss of fencing, gets a question of its own, which `--yes` does not answer. */
function consents(plan: Plan, request: Request): Partial<ApplyOptions> {
  if (request.yes || plan.refusal !== null) return {};
  const agreed = bansWithoutConsent(plan, request.liftBans).filter(
    (id) =>
      confirm(
        `Do the nodes that '${id}' bans have the newest data? Type 'yes' to lift the ban: `,
      ) === null,
  );
  const question = `Leave ${plan.unfenced.join(", ")} without fencing? Type 'yes' to remove it: `;
  return {
    liftBans: [...request.liftBans, ...agreed],
    dropFencing: request.dropFencing || (plan.unfenced.length > 0 && confirm(question) === null),
  };
}
