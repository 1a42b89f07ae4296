import {
  now,
  readCib,
  readOverview,
  readRing,
  required,
} from "../../../internal/command-support/cluster/mod.ts";
import { unpackStatus } from "../../../internal/engine/scheduler/mod.ts";
import { Paths, readDefaults } from "../../../internal/host/os/mod.ts";
import { keepChecked } from "../../../internal/operations/status/mod.ts";
import { absent, metric, type Sample } from "../../../internal/reports/status/mod.ts";
import { availabilityMetrics } from "./availability.ts";
import { engineMetrics } from "./engine.ts";
import { healthMetrics } from "./health.ts";
import { pacemakerMetrics } from "./pacemaker.ts";
import { replicationMetrics } from "./replication.ts";
import { ringMetrics } from "./ring.ts";
import { drbdMetrics, sbdMetrics, splitBrainMetrics } from "./storage.ts";

async function pacemaker(): Promise<string> {
  const working = unpackStatus(required(await readCib()), now());
  return pacemakerMetrics(working) + (await engineMetrics(working));
}

async function corosync(): Promise<string> {
  const ring = await readRing();
  if (ring === null) throw absent("stopped");
  return ringMetrics(ring);
}

/** A collector that fails is told in `ha_cluster_scrape_success`, and costs the others nothing. */
export async function collectMetrics(): Promise<string> {
  const collectors: Record<string, () => Promise<string>> = { pacemaker, corosync };
  if (Object.keys(readDefaults(Paths.sbdDefaults)).length > 0) collectors["sbd"] = sbdMetrics;
  if (Bun.which("drbdsetup") !== null) collectors["drbd"] = drbdMetrics;
  const successes: Sample[] = [];
  const durations: Sample[] = [];
  const health = readOverview().then(
    async (overview) => {
      await keepChecked(overview);
      const past = await availabilityMetrics(overview).catch(() => "");
      return healthMetrics(overview) + replicationMetrics(overview) + past;
    },
    () => "",
  );
  const texts = await Promise.all(
    Object.entries(collectors).map(async ([collector, collect]) => {
      const begun = performance.now();
      const text = await collect().catch(() => null);
      successes.push([{ collector }, text !== null]);
      durations.push([{ collector }, (performance.now() - begun) / 1000]);
      return text ?? "";
    }),
  );
  const marks = "drbd" in collectors ? await splitBrainMetrics().catch(() => "") : "";
  return (
    texts.join("") +
    marks +
    (await health) +
    metric("ha_cluster_scrape_success", "1 if the collector could read its data", successes) +
    metric("ha_cluster_scrape_duration_seconds", "The time that the collector took", durations)
  );
}
