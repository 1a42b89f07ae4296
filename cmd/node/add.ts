/** `muster node add`: examines a blank machine as `muster init` does, and makes it a node of the running cluster. */

import {
  type Problem,
  type Step,
  startStep,
  stepLine,
  UNPROVEN_NOTE,
  type Wishes,
} from "../../internal/administration/init/mod.ts";
import { explainFailure, type PcsEnvironment } from "../../internal/administration/pcs/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  form,
  type Given,
  JOB_OPTIONS,
  out,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import {
  devicesOf,
  fencesItself,
  readConfiguration,
  supposedWatchdog,
} from "../../internal/engine/fencer/mod.ts";
import { DEFAULT_WATCHDOG } from "../../internal/engine/sbd/mod.ts";
import { shell, votesNeeded } from "../../internal/foundations/base/mod.ts";
import { propertiesAt } from "../../internal/foundations/cib/mod.ts";
import {
  machineOf,
  PASSWORD_OPTION,
  passwordOf,
  proveWatchdog,
  refuse,
  runJob,
  runSteps,
  type Survey,
  surveyNewcomers,
} from "../../internal/operations/setup/mod.ts";
import { neededSyncMs } from "../../internal/ring/qdevice/mod.ts";
import { addRemote } from "./add-remote.ts";
import { type Members, readMembers, survivalWith } from "./members.ts";

const OPTIONS = {
  remote: {
    type: "boolean",
    description: "make it a remote node, which runs services and has no vote",
  },
  watchdog: {
    type: "string",
    valueHint: "PATH",
    description: "another watchdog than this node has",
  },
  "prove-watchdog": {
    type: "boolean",
    description: "let the watchdog RESET the new machine once, and time that",
  },
  ...PASSWORD_OPTION,
  ...JOB_OPTIONS,
} as const;

export const add = form({
  args: "NAME[=ADDRESS[,ADDRESS]]",
  about: "Examines and sets up a blank machine as 'muster init' does, and makes it a node.",
  options: OPTIONS,
  run: addNode,
});

async function addNode(options: Given<typeof OPTIONS>): Promise<number> {
  const node = machineOf(options._[0]!);
  const { name } = node;
  if (options.watchdog?.startsWith("/") === false)
    throw new UsageError("--watchdog takes an absolute path");
  const members = await readMembers();
  const { fencing } = members;
  const provesWatchdogs = options["prove-watchdog"] === true;
  const env = makeEnvironment();
  const askPassword = async (): Promise<string> => {
    const password = await passwordOf(env, options["password-file"]);
    if (password !== "") return password;
    throw new UsageError(
      "give the password of hacluster on standard input, or with --password-file",
    );
  };
  if (options.remote)
    return addRemote(members, {
      ...options,
      node,
      watchdog: options.watchdog,
      provesWatchdog: provesWatchdogs,
      password: askPassword,
    });
  if (provesWatchdogs && fencing.kind !== "watchdog")
    throw new UsageError("--prove-watchdog is for fencing by watchdog alone");
  const misfits = [...clusterProblems(members, node)];
  if (misfits.length > 0) return refuse("node add", misfits);
  const password = await askPassword();
  out(`Examining ${name}...\n`);
  const watchdog = options.watchdog ?? members.watchdog ?? null;
  const asked = {
    name: members.conf.clusterName,
    nodes: [node],
    arbitrator: null,
    fencing,
    watchdog,
    provesWatchdogs,
  };
  const found = await surveyNewcomers(env.nodes, asked, password, members.self);
  if (found.problems.length > 0) return refuse("node add", found.problems);
  const setup = setupSteps(members, found.wishes);
  // A node that has joined is checked at once, so it is enabled before its start.
  const start = [
    ...((await env.service("pacemaker")).enabled ? [{ words: ["cluster", "enable", name] }] : []),
    startStep(name),
  ];
  const proof = provesWatchdogs
    ? `Before its start, ${name} is RESET by its watchdog, to prove that.`
    : UNPROVEN_NOTE;
  const plan = [
    survivalWith(members, 1),
    ...[...setup, ...start].map((step) => `  ${stepLine(step)}`),
    ...(fencing.kind === "watchdog" ? [proof] : []),
  ];
  const work = async (): Promise<string | null> => {
    // The survey and the question may have taken a while.
    const [late] = clusterProblems(await readMembers(), node);
    if (late !== undefined) return late.join(" ");
    const failure =
      (await runSteps(env, setup, found, password)) ??
      (await prepareWatchdog(env, found, name)) ??
      (await runSteps(env, start));
    return (
      failure &&
      `${failure.trimEnd()}\nCorrect the cause. If 'pcs status' lists ${name}, run '${shell`muster node remove ${name}`}'. Then repeat this command.`
    );
  };
  const done = `${name} is a node of the cluster. 'muster check' tells whether it has all that your services need.`;
  const job = { command: "node add", step: { kind: "change" }, plan, work, done } as const;
  return (await runJob(job, options)) === "done" ? 0 : 1;
}

function* clusterProblems(
  { now, conf, self, fencing: { kind } }: Members,
  { name, addresses }: Wishes["nodes"][number],
): Generator<Problem> {
  const { cib, working } = now;
  const votes = now.facts.ring?.votes;
  if (conf.nodes.some((node) => node.name?.toLowerCase() === name.toLowerCase())) {
    yield [
      `${name} is a node already.`,
      `If a 'muster node add' was interrupted, run '${shell`muster node remove ${name}`}', and add it again. Otherwise, '${shell`pcs cluster start ${name}`}' starts it.`,
    ];
    return;
  }
  if ((addresses.length || 1) !== self.addresses.length)
    yield [
      `Each node of this cluster has ${self.addresses.length} address(es).`,
      `Write ${name}=ADDRESS[,ADDRESS] with one address in each network, in the order of ${self.addresses.join()}.`,
    ];
  const needsMajority =
    !conf.quorum.autoTieBreaker && working.properties.get("no-quorum-policy") !== "ignore";
  if (
    conf.nodes.length > 1 &&
    needsMajority &&
    votes &&
    votes.total < votesNeeded(votes.expected + 1)
  )
    yield [
      `The cluster would have no quorum until ${name} has started, and would stop its services.`,
      "First bring back the nodes or the arbitrator that are away, or remove a node that is gone for good.",
    ];
  const canTie = conf.nodes.length % 2 === 1 && !conf.quorum.device && !conf.quorum.autoTieBreaker;
  if (kind === "watchdog" && canTie && !propertiesAt(cib, working.now).get("watchdog-lease"))
    yield [
      "An even number of nodes that fence by watchdog needs leases, or a tie breaker that only a stopped cluster can get.",
      "First run 'pcs property set watchdog-lease=true', which stops no service.",
    ];
  const fencing = readConfiguration(
    cib,
    self.name,
    working.now,
    supposedWatchdog(working.config.haveWatchdog),
  );
  if (
    working.config.fencingEnabled &&
    !fencesItself(fencing.watchdog, name) &&
    devicesOf(fencing.clusterDevices, name).length === 0
  )
    yield [
      `No fence device could fence ${name}.`,
      "First create one for it, or add it to a device's pcmk_host_list or pcmk_host_map with 'pcs stonith update'.",
    ];
}

function setupSteps(
  { conf, timersFor }: Members,
  { nodes: [node], fencing, watchdog }: Wishes,
): Step[] {
  const { name, addresses } = node!;
  const links = addresses.map((address) => `addr=${address}`);
  const disks = fencing.kind === "disks" ? fencing.disks.map((disk) => `device=${disk}`) : [];
  const sbd =
    fencing.kind === "watchdog" || fencing.kind === "disks"
      ? [`watchdog=${watchdog ?? DEFAULT_WATCHDOG}`, ...disks, "--no-watchdog-validation"]
      : [];
  // A larger ring takes longer to form, and the arbitrator has to hear of both sides.
  const syncMs = neededSyncMs(timersFor(conf.nodes.length + 1).consensus);
  const isTooShort =
    fencing.kind === "watchdog" && (conf.quorum.device?.syncTimeoutMs ?? Infinity) < syncMs;
  return [
    ["host", "auth", name, links[0]!, "-u", "hacluster"],
    ...(isTooShort ? [["quorum", "device", "update", `sync_timeout=${syncMs}`]] : []),
    ["cluster", "node", "add", name, ...links, ...sbd],
  ].map((step) => ({ words: step }));
}

/** pcs has copied this node's settings, which need not load softdog. */
async function prepareWatchdog(
  { nodes }: PcsEnvironment,
  { hosts, machines, wishes }: Survey,
  name: string,
): Promise<string | null> {
  if (
    machines.get(name)?.watchdog === "softdog" &&
    ["watchdog", "disks"].includes(wishes.fencing.kind)
  ) {
    let answer = await nodes.call(hosts.get(name)!, "remote/get_sbd_config");
    if (answer.ok) {
      const config = `${answer.body.replace(/^SBD_SOFTDOG=.*\n/m, "").trimEnd()}\nSBD_SOFTDOG=yes\n`;
      answer = await nodes.call(hosts.get(name)!, "remote/set_sbd_config", { config });
    }
    if (!answer.ok) return explainFailure(name, answer);
  }
  const proof = wishes.provesWatchdogs ? await proveWatchdog(nodes, name) : null;
  return proof?.ok === false ? proof.error : null;
}
