/** SBD on a node that `cluster node add` adds: it gets what this node has. */
import { DEFAULT_WATCHDOG, splitDevices } from "../../../engine/sbd/mod.ts";
import type { KeyValues } from "../frame/arguments.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { appearsAtStart, localSbdConfig, usesSbd } from "../stonith/sbd-config.ts";
import {
  checkDeviceList,
  checkNodes,
  distributeConfig,
  enableService,
  type SbdNode,
} from "../stonith/sbd-nodes.ts";
import { checkNewWatchdog } from "./check-watchdogs.ts";
import { askAll, type Target } from "./everywhere.ts";

/** Stops if SBD could not start on the new node. Null where the cluster does not use SBD. */
export async function checkNewSbdNode(
  context: PcsContext,
  target: Target,
  given: KeyValues,
  options: Options,
): Promise<SbdNode | null> {
  const { name } = target;
  const [watchdog] = given.repeated("watchdog");
  if (!(await usesSbd(context))) {
    await checkNewWatchdog(context, target, watchdog !== undefined, options.force);
    return null;
  }
  const devices = given.repeated("device");
  const config = await localSbdConfig(context);
  const withDisks = splitDevices(config["SBD_DEVICE"]).length > 0;
  if (withDisks && devices.length === 0) {
    context.report.error(
      "Cluster uses SBD with shared storage so SBD devices must be specified for all nodes, " +
        `no device specified for node '${name}'`,
    );
  } else if (!withDisks && devices.length > 0) {
    context.report.error(
      `Cluster is not configured to use SBD with shared storage, cannot specify SBD devices for node '${name}'`,
    );
  }
  context.report.all(checkDeviceList({ name, devices }));
  context.report.stopOnErrors();
  if (!watchdog) {
    context.report.info(
      `No watchdog has been specified for node '${name}'. Using default watchdog '${DEFAULT_WATCHDOG}'`,
    );
  }
  const node = { ...target, watchdog: watchdog || DEFAULT_WATCHDOG, devices };
  const validateWatchdog =
    !options.has("--no-watchdog-validation") && !appearsAtStart(node.watchdog, config);
  await checkNodes(context, [node], { validateWatchdog, forced: options.force });
  return node;
}

/** `node` is what {@link checkNewSbdNode} gave. */
export async function setUpSbd(
  context: PcsContext,
  target: Target,
  node: SbdNode | null,
): Promise<void> {
  if (node !== null) {
    await distributeConfig(context, [node], await localSbdConfig(context));
    return enableService(context, [node]);
  }
  context.report.info("Disabling sbd...");
  const told = ({ name }: Target): void => context.report.info(`${name}: sbd disabled`);
  await askAll(context, [target], "remote/sbd_disable", () => ({}), told);
}
