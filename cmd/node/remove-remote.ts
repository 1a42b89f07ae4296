/** `muster node remove` of a remote node. */

import { type Step, stepLine } from "../../internal/administration/init/mod.ts";
import { isUp } from "../../internal/administration/work/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import { errOut } from "../../internal/command-support/program/mod.ts";
import { printable } from "../../internal/foundations/base/mod.ts";
import { commandUnit, refuse, runJob, runSteps } from "../../internal/operations/setup/mod.ts";
import type { Members } from "./members.ts";

export async function removeRemote(
  { now: { facts } }: Members,
  name: string,
  options: Parameters<typeof runJob>[1],
): Promise<number> {
  if (facts.nodes.some((node) => node.name === name && node.state === "unclean"))
    return refuse("node remove", [
      [
        `${name} is lost and not fenced, so its services could run twice.`,
        `Wait for its fencing, or power it off and run 'pcs stonith confirm ${name}'.`,
      ],
    ]);
  const isOnline = isUp(facts, name);
  const skip = isOnline ? [] : ["--skip-offline"];
  const remove: Step = { words: ["cluster", "node", "remove-remote", name, ...skip] };
  const plan = [
    isOnline
      ? `The services of ${name} move to other nodes. Its daemon and its SBD are turned off, and its key is deleted.`
      : `${name} is offline, so it may keep its daemon, its SBD and the cluster's key.`,
    `  ${stepLine(remove)}`,
  ];
  const work = async (): Promise<string | null> => {
    const env = makeEnvironment();
    const failure = await runSteps(env, [remove]);
    const left = failure === null && (await commandUnit(env.nodes, name, "disable", "sbd_remote"));
    if (left)
      errOut(
        `Warning: ${printable(left)}. When ${name} is on, run 'systemctl disable sbd_remote; pcs cluster destroy --force' there.\n`,
      );
    return failure;
  };
  const step = { kind: isOnline ? "drain" : "change", node: name } as const;
  const job = { command: "node remove", step, plan, work, done: `${name} is removed.` };
  return (await runJob({ ...job, removed: name }, options)) === "done" ? 0 : 1;
}
