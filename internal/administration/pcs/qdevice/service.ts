import { parseConf } from "../../../foundations/corosync-conf/mod.ts";
import { quorumDevice } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";

export const DEVICE_SERVICE = "corosync-qdevice";
export const HEURISTICS_FAIL =
  "The heuristics fail on this node, so it loses a split against a node where they pass. " +
  "If they fail on all nodes, they decide nothing. 'journalctl -u corosync-qdevice' names the command";

/** Whether this node's corosync.conf has a quorum device, whose daemon then goes with the cluster. */
export async function usesDevice({ env }: PcsContext): Promise<boolean> {
  const text = await env.corosyncConf.read();
  const conf = text.ok ? parseConf(text.value) : text;
  return conf.ok && quorumDevice(conf.value) !== null;
}

/** What this node's corosync-qdevice says. `problem`: why it is not connected to the arbitrator. */
export async function localDeviceStatus({
  env,
}: PcsContext): Promise<{ problem: string | undefined; heuristicsFail: boolean }> {
  const { stdout } = await env.tool(["corosync-qdevice-tool", "-s", "-v"]);
  return {
    problem: /^Last error:\s*(.*)$/m.exec(stdout)?.[1],
    heuristicsFail: /^Heuristics result:\s*Fail\b/m.test(stdout),
  };
}
