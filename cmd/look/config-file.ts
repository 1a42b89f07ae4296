/** Export and apply for the API. */

import {
  applyPlan,
  exportCluster,
  type Failure,
  messageText,
  OUTDATED,
  planFile,
} from "../../internal/administration/config-file/mod.ts";
import { readCibText, required } from "../../internal/command-support/cluster/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import { takeUnsaved, withClock } from "../../internal/command-support/program/mod.ts";
import { err, ok } from "../../internal/foundations/base/mod.ts";
import { Problem, type Questions } from "../../internal/reports/status/mod.ts";
import { confined } from "./confined.ts";

const STATUS: Record<Failure["kind"], number> = { outdated: 409, denied: 403, failed: 422 };

function problemOf({ kind, cause, next }: Failure): Problem {
  return new Problem(STATUS[kind], kind === "denied" ? "access" : "engine", cause, next);
}

export async function exportFile(withState: boolean): Promise<Questions["export"][1]> {
  required(await readCibText());
  const exported = await exportCluster(confined(makeEnvironment(), new Map()), withState);
  if (exported.ok) return { text: exported.value.text, leftOut: exported.value.leftOut };
  const next = "Change that part with pcs, or read the CIB at /api/v1/cib.";
  throw new Problem(422, "request", exported.error.join("\n"), next);
}

/** Secrets come only from the request: this process has root's files and pcsd's variables. */
export async function applyFile(call: Questions["apply"][0]): Promise<Questions["apply"][1]> {
  required(await readCibText());
  const env = confined(makeEnvironment(), new Map());
  const variables = new Map(Object.entries(call.variables));
  const files = new Map(Object.entries(call.files));
  const planned = await planFile(env, [{ name: "text", text: call.text }], {
    ...call,
    source: {
      variable: (name) => variables.get(name) ?? null,
      file: (name) => (files.has(name) ? ok(files.get(name)!) : err("send its text in 'files'")),
    },
  });
  if (!planned.ok) {
    const cause = planned.error.map((message) => messageText("text", message)).join("\n");
    throw new Problem(422, "request", cause, "Correct the file, and send it again.");
  }
  const { plan } = planned.value;
  if (call.dryRun) return { applied: false, ...plan };
  if (
    !call.mayGrant &&
    plan.changes.some(({ key }) => /^acls\b|^properties\b.*enable-acl$/.test(key))
  ) {
    const next =
      "Log in as hacluster, or have an administrator give you 'grant' in /var/lib/pcsd/pcs_settings.conf.";
    throw new Problem(403, "access", "Changing ACLs requires pcsd's permission 'grant'", next);
  }
  if (plan.changes.length > 0 && (call.ifVersion ?? plan.version) !== plan.version)
    throw problemOf(OUTDATED);
  const { applied, failure } = await withClock((clock) =>
    applyPlan(env, planned.value, { ...call, waitS: call.wait ?? null }, clock),
  );
  if (failure !== null) throw problemOf(failure);
  const unsaved = takeUnsaved();
  if (unsaved !== null) throw new Problem(422, "engine", unsaved, "The change was made.");
  return { applied, ...plan };
}
