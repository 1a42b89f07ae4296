/** `muster node remove`: takes a node out of the running cluster, and gives a remaining pair its arbitrator. */

import {
  arbitratorSteps,
  type Step,
  stepLine,
  type Wishes,
} from "../../internal/administration/init/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  form,
  type Given,
  JOB_OPTIONS,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import {
  machineOf,
  PASSWORD_OPTION,
  passwordOf,
  refuse,
  runJob,
  runSteps,
  surveyNewcomers,
} from "../../internal/operations/setup/mod.ts";
import { readMembers, survivalWith, takingOut } from "./members.ts";
import { removeRemote } from "./remove-remote.ts";

const OPTIONS = {
  arbitrator: {
    type: "string",
    valueHint: "HOST",
    description: "a machine that gives the remaining pair its third vote",
  },
  ...PASSWORD_OPTION,
  ...JOB_OPTIONS,
} as const;

export const remove = form({
  args: "NODE",
  about: "Moves the node's services away, and takes it out of the cluster.",
  options: OPTIONS,
  run: removeNode,
});

async function removeNode(options: Given<typeof OPTIONS>): Promise<number> {
  const { name } = machineOf(options._[0]!);
  const arbitrator = options.arbitrator === undefined ? null : machineOf(options.arbitrator);
  const members = await readMembers();
  const { conf, fencing, self } = members;
  if (members.now.facts.nodes.some((node) => node.name === name && node.type === "remote")) {
    if (arbitrator) throw new UsageError("a remote node has no vote; leave out --arbitrator");
    return removeRemote(members, name, options);
  }
  const step = takingOut(members, name);
  const staying = conf.nodes.filter((node) => node.name !== name);
  if (arbitrator && conf.quorum.device)
    throw new UsageError("the cluster has an arbitrator already; leave out --arbitrator");
  if (staying.some((node) => node.name === arbitrator?.name))
    throw new UsageError("the arbitrator must not be a node");
  if (fencing.kind === "watchdog" && staying.length === 2 && !arbitrator && !conf.quorum.device)
    return refuse("node remove", [
      [
        "Two nodes cannot fence by watchdog alone: the loss of one would stop the other.",
        `Add --arbitrator HOST. That can be ${name}, if that machine stays.`,
      ],
    ]);
  const env = makeEnvironment();
  const password = arbitrator ? await passwordOf(env, options["password-file"]) : "";
  const asked: Wishes = {
    name: conf.clusterName,
    nodes: [],
    arbitrator,
    fencing: { kind: "none" },
    watchdog: null,
  };
  const found = await surveyNewcomers(env.nodes, asked, password, self);
  if (found.problems.length > 0) return refuse("node remove", found.problems);
  const third = found.wishes.arbitrator;
  const skip = step.kind === "drain" ? [] : ["--skip-offline"];
  const timers = fencing.kind === "watchdog" ? members.timersFor(staying.length) : null;
  const steps: Step[] = [
    ...(third ? [{ words: ["host", "auth", third.addresses[0]!, "-u", "hacluster"] }] : []),
    ...(third ? arbitratorSteps(third, timers) : []).map((each) =>
      each.on ? each : { words: [...each.words, ...skip] },
    ),
    { words: ["cluster", "node", "remove", name, ...skip] },
  ];
  const plan = [
    survivalWith(members, -1, third !== null),
    `The services of ${name} move to other nodes, and its cluster configuration is deleted.`,
    ...steps.map((each) => `  ${stepLine(each)}`),
  ];
  const work = (): Promise<string | null> => runSteps(env, steps, found, password);
  const job = { command: "node remove", step, plan, work, done: `${name} is removed.` };
  return (await runJob({ ...job, removed: name }, options)) === "done" ? 0 : 1;
}
