/** `muster drill --fence NODE --prove-watchdog`. The node is emptied first, since its watchdog may turn out not to fire. */

import { startStep } from "../../internal/administration/init/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import { UsageError } from "../../internal/command-support/program/mod.ts";
import { shell } from "../../internal/foundations/base/mod.ts";
import {
  commandUnit,
  type NodeJob,
  proveWatchdog,
  runningCluster,
  runSteps,
  watchdogOf,
} from "../../internal/operations/setup/mod.ts";

const RECOVERY_MS = 900_000;

export async function watchdogDrill(node: string, recoveryMs = RECOVERY_MS): Promise<NodeJob> {
  const { facts } = await runningCluster();
  const { state, type } = facts.nodes.find(({ name }) => name === node) ?? {};
  if (type !== "member" && type !== "remote")
    throw new UsageError(`'${node}' is neither a cluster node nor a remote node`);
  if (!facts.fencing.watchdog || facts.fencing.livesOnDisks)
    throw new UsageError("--prove-watchdog is for fencing by watchdog alone");
  const env = makeEnvironment();
  const known = await watchdogOf(env.nodes, node);
  if (!known.ok) throw new UsageError(known.error);
  const isRemote = type === "remote";
  const turn = (command: "start" | "stop"): Promise<string | null> =>
    isRemote
      ? commandUnit(env.nodes, node, command, "pacemaker_remote")
      : runSteps(env, [
          command === "start" ? startStep(node) : { words: ["cluster", "stop", node] },
        ]);
  const work = async (): Promise<string | null> => {
    const unstopped = await turn("stop");
    if (unstopped !== null) return unstopped;
    const proof = await proveWatchdog(env.nodes, node);
    if (proof.ok) return turn("start");
    const start = isRemote
      ? "'systemctl start pacemaker_remote' there"
      : `'${shell`pcs cluster start ${node}`}'`;
    return `${proof.error}\n${node} was not started again. Repeat this drill after the repair, or run ${start}.`;
  };
  const plan = [
    `The services of ${node} move to other nodes, and the cluster is stopped there.`,
    `Its watchdog is then left to expire, which RESETS ${node} without a shutdown. Afterwards the node joins again.`,
  ];
  return {
    command: "drill",
    step: { kind: state === "offline" ? "change" : "drain", node },
    plan,
    work,
    done: `The drill has passed: ${node} is back, and the wait for its watchdog now follows from that time.`,
    recoveryMs,
  };
}
