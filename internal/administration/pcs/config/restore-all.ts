import type { PcsContext } from "../frame/context.ts";
import type { ArchiveEntry } from "../frame/environment.ts";
import { explainFailure } from "../nodes/access.ts";
import { askAll, type Target, targets } from "../nodes/everywhere.ts";
import { parse } from "../nodes/files.ts";
import { nodesOfBackup } from "./backup-nodes.ts";
import { restoreSbd } from "./sbd-backup.ts";

/** A backup is restored only while none of these runs. */
export const SERVICES = ["corosync", "pacemaker", "pacemaker_remote"];

/** Restores a backup on every node that its corosync.conf names. All must be stopped. */
export async function restoreOnAllNodes(
  context: PcsContext,
  entries: readonly ArchiveEntry[],
): Promise<void> {
  await restoreOnNodes(context, await targets(context, nodesOfBackup(context, entries)), entries);
}

export async function restoreOnNodes(
  context: PcsContext,
  nodes: readonly Target[],
  entries: readonly ArchiveEntry[],
): Promise<void> {
  await requireAllStopped(context, nodes);
  const tarball = await context.env.archive.bytes(entries);
  if (!tarball.ok) context.die(`unable to restore the cluster: ${tarball.error}`);
  // First, so that no node can start without the watchdog on which the others count.
  await restoreSbd(context, nodes, entries);
  const failures = await Promise.all(
    nodes.map(async ({ name, host }) => {
      const binary = { tarball: tarball.value };
      const answer = await context.env.nodes.call(
        host,
        "remote/config_restore",
        {},
        Infinity,
        binary,
      );
      if (!answer.ok) return [explainFailure(name, answer)];
      // The original's pcsd reports a failure as an ordinary answer.
      if (answer.body.trim() !== "Succeeded") return [`${name}: ${answer.body.trim()}`];
      context.completed.add("the backup was restored", name);
      context.report.info(`${name}: Succeeded`);
      return [];
    }),
  );
  if (failures.flat().length === 0) return;
  context.die(
    `unable to restore all nodes\n${failures.flat().join("\n")}\nDo not start the cluster yet: run ` +
      "this command again, or 'pcs config restore --local' on those nodes",
  );
}

async function requireAllStopped(context: PcsContext, nodes: readonly Target[]): Promise<void> {
  type Host = { services?: Record<string, { running?: boolean }> };
  await askAll(
    context,
    nodes,
    "remote/check_host",
    () => ({}),
    ({ name }, answer) => {
      const services = answer.ok ? parse<Host>(answer.body)?.services : undefined;
      if (!answer.ok) context.report.error(explainFailure(name, answer));
      else if (services === undefined) {
        context.report.error(`unable to determine status of the node ${name}`);
      } else if (SERVICES.some((service) => services[service]?.running === true)) {
        context.report.error(
          `Cluster is currently running on node ${name}. You need to stop the cluster in order to ` +
            "restore the configuration.",
        );
      }
    },
  );
  context.report.stopOnErrors();
}
