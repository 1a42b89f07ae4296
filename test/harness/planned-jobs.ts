/** The jobs of planned work on a `PaperSite`. Each resolves to null, or to why it has refused or failed. */
import {
  DrillFailure,
  type DrillSite,
  planDrill,
  runDrill,
} from "../../internal/administration/drill/mod.ts";
import { type Run, readRun, work, writeRun } from "../../internal/administration/rolling/mod.ts";
import {
  firstOf,
  healthOf,
  lostSince,
  objections,
  untilChecked,
} from "../../internal/administration/work/mod.ts";
import type { PaperSite } from "./paper-site.ts";

export const RUN: Run = {
  action: "restart",
  script: "patch",
  wait: 30,
  expendable: [],
  started: "today",
  state: "running",
  done: [],
  pending: ["node1"],
  step: "check",
  reason: "",
};

export async function rolling(
  site: PaperSite,
  pending: string[],
  more: Partial<Run> = {},
): Promise<string | null> {
  site.happens(() => writeRun(site.copy.cib, { ...RUN, pending, ...more }));
  await Promise.all(pending.map((node) => work(site.machine(node))));
  const { state, reason } = readRun(site.copy.cib)!;
  return state === "finished" ? null : reason;
}

export async function drillAt(
  port: DrillSite,
  fence?: string,
  planned = () => {},
): Promise<string | null> {
  const before = await untilChecked(port, () => null, { withinMs: 0 });
  if (!before.ok) return before.error;
  const plan = planDrill(before.value, { names: [], fence, recoveryMs: 30_000 });
  if (!plan.ok) return plan.error;
  planned();
  try {
    const ran = await runDrill(port, before.value, plan.value);
    return ran.ok ? null : ran.error;
  } catch (error) {
    if (error instanceof DrillFailure) return error.message;
    throw error;
  }
}

export function drill(site: PaperSite, fence?: string): Promise<string | null> {
  const port: DrillSite = {
    ...site.runner,
    ...site.machine("node2"),
    store: site.store,
    async fence({ node }) {
      site.takeDown(node, "confirmDown");
      site.later(3_000, () => site.boot(node));
      return null;
    },
    print() {},
    printOutages: async () => site.at("between"),
    showingProgress: (waiting) => waiting,
  };
  return drillAt(port, fence, () => void (fence && site.at("between")));
}

/** `can-stop`, the manual's steps, and `recovered`. */
export async function byHand(site: PaperSite, node: string): Promise<string | null> {
  const [port, patience] = [site.machine("node3"), { withinMs: 0 }];
  const before = await untilChecked(
    port,
    (now) => firstOf(objections(now, { kind: "drain", node })),
    patience,
  );
  if (!before.ok) return before.error;
  site.does(() => site.standby(node, "on"));
  site.takeDown(node, "stopNode");
  await site.runner.pause(60_000);
  site.happens(() => site.boot(node));
  site.does(() => site.standby(node, null));
  const after = await untilChecked(
    port,
    (now) => firstOf(lostSince(healthOf(before.value), now)),
    patience,
  );
  return after.ok ? null : after.error;
}
