/** `muster node add --remote`: examines a blank machine, sees to its fencing, and makes it a remote node. */

import {
  type Problem,
  type Step,
  stepLine,
  UNPROVEN_NOTE,
  type Wishes,
} from "../../internal/administration/init/mod.ts";
import { until } from "../../internal/administration/work/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import { out, UsageError } from "../../internal/command-support/program/mod.ts";
import {
  devicesOf,
  fencesItself,
  hostCheck,
  readConfiguration,
  supposedWatchdog,
} from "../../internal/engine/fencer/mod.ts";
import { DEFAULT_WATCHDOG, isSbdAgent } from "../../internal/engine/sbd/mod.ts";
import { shell } from "../../internal/foundations/base/mod.ts";
import { LIVE_SITE } from "../../internal/operations/check/mod.ts";
import {
  proveWatchdog,
  refuse,
  runJob,
  runSteps,
  setUpRemoteSbd,
  surveyRemote,
} from "../../internal/operations/setup/mod.ts";
import type { Members } from "./members.ts";

/** The connection host counts on a watchdog once the daemon has answered twice. */
const COUNTED_MS = 30_000;

export interface RemoteWish {
  node: Wishes["nodes"][number];
  watchdog: string | undefined;
  provesWatchdog: boolean;
  password(): Promise<string>;
  yes?: boolean | undefined;
  "dry-run"?: boolean | undefined;
}

/** How the new node will be fenced. */
type Method = { kind: "none" | "watchdog" | "disks" } | { kind: "devices"; ids: string[] };

export async function addRemote(members: Members, wish: RemoteWish): Promise<number> {
  const { name } = wish.node;
  const method = methodFor(members, wish);
  if (wish.provesWatchdog && method?.kind !== "watchdog")
    throw new UsageError("--prove-watchdog is for fencing by watchdog alone");
  const misfits = [...clusterProblems(members, wish.node, method)];
  if (method === null || misfits.length > 0) return refuse("node add", misfits);
  const usesSbd = method.kind === "watchdog" || method.kind === "disks";
  const [env, password] = [makeEnvironment(), await wish.password()];
  out(`Examining ${name}...\n`);
  const disks = members.fencing.kind === "disks" ? members.fencing.disks : [];
  const asked: Wishes = {
    name: members.conf.clusterName,
    nodes: [wish.node],
    arbitrator: null,
    // A remote node runs no fence agent.
    fencing: !usesSbd
      ? { kind: "none" }
      : method.kind === "disks"
        ? { kind: "disks", disks }
        : { kind: "watchdog" },
    watchdog: wish.watchdog ?? members.watchdog ?? null,
    provesWatchdogs: wish.provesWatchdog,
  };
  const found = await surveyRemote(env.nodes, asked, password);
  if (found.problems.length > 0) return refuse("node add", found.problems);
  const address = found.wishes.nodes[0]!.addresses[0]!;
  const login: Step = { words: ["host", "auth", name, `addr=${address}`, "-u", "hacluster"] };
  const monitor = ["op", "monitor", "interval=10s", "timeout=30s"];
  const add: Step = { words: ["cluster", "node", "add-remote", name, address, ...monitor] };
  const watchdog = asked.watchdog ?? DEFAULT_WATCHDOG;
  const plan = [
    `${name} becomes a remote node: it runs services, and has no vote.`,
    `  ${stepLine(login)}`,
    ...(usesSbd
      ? [`  # ${name} gets this node's SBD settings, with the watchdog ${watchdog}`]
      : []),
    `  ${stepLine(add)}`,
    ...notesOn(name, method, wish.provesWatchdog),
  ];
  const prepare = async (): Promise<string | null> => {
    const isSoftdog = found.machines.get(name)?.watchdog === "softdog";
    const failure = await setUpRemoteSbd(env.nodes, name, { watchdog, isSoftdog });
    const proof = !failure && wish.provesWatchdog ? await proveWatchdog(env.nodes, name) : null;
    return proof?.ok === false ? proof.error : failure;
  };
  const work = async (): Promise<string | null> => {
    const failure =
      (await runSteps(env, [login], found, password)) ??
      (usesSbd ? await prepare() : null) ??
      (await runSteps(env, [{ words: [...add.words, "--wait=120"] }])) ??
      (method.kind === "watchdog" ? await awaitWatchdog(name) : null);
    return (
      failure &&
      `${failure.trimEnd()}\nCorrect the cause. If 'pcs status' lists ${name}, run '${shell`muster node remove ${name}`}'. Then repeat this command.`
    );
  };
  const done = `${name} is a remote node of the cluster. 'muster check' tells whether it has all that your services need.`;
  const job = { command: "node add", step: { kind: "change" }, plan, work, done } as const;
  return (await runJob(job, wish)) === "done" ? 0 : 1;
}

/** A device that names the node goes before a watchdog, unless one is asked for. Null if nothing could fence it. */
function methodFor({ now, self, fencing }: Members, wish: RemoteWish): Method | null {
  const { config, now: date } = now.working;
  if (!config.fencingEnabled) return { kind: "none" };
  const own = supposedWatchdog(config.haveWatchdog);
  const { clusterDevices, watchdog } = readConfiguration(now.cib, self.name, date, own);
  const devices = devicesOf(clusterDevices, wish.node.name).filter(
    ({ agent }) => !isSbdAgent(agent) && agent !== "fence_watchdog",
  );
  const isNamed = devices.some((device) => hostCheck(device, null) === "static-list");
  const byDevices = { kind: "devices", ids: devices.map(({ id }) => id) } satisfies Method;
  if (isNamed && wish.watchdog === undefined && !wish.provesWatchdog) return byDevices;
  if (fencing.kind === "disks") return { kind: "disks" };
  if (fencing.kind === "watchdog" && fencesItself(watchdog, wish.node.name))
    return { kind: "watchdog" };
  return devices.length > 0 ? byDevices : null;
}

function* clusterProblems(
  { now }: Members,
  { name, addresses }: RemoteWish["node"],
  method: Method | null,
): Generator<Problem> {
  if (now.facts.nodes.some((node) => node.name.toLowerCase() === name.toLowerCase()))
    return yield [
      `${name} is a node already.`,
      `If a 'muster node add' was interrupted, run '${shell`muster node remove ${name}`}', and add it again.`,
    ];
  if (addresses.length > 1)
    yield [
      "A remote node has one address.",
      `Write ${name}=ADDRESS, and use a bond for two networks.`,
    ];
  if (method === null)
    yield [
      `No fence device could fence ${name}.`,
      "First create one for it, or add it to a device's pcmk_host_list or pcmk_host_map with 'pcs stonith update'.",
    ];
  if (!now.working.properties.get("symmetric-cluster") && !allowsConnection(now.cib, name))
    yield [
      `With symmetric-cluster=false, no cluster node may connect to ${name}, so it would be fenced.`,
      `First run '${shell`pcs constraint location ${`regexp%^${name}$`} prefers`} NODE=0...' with the cluster nodes.`,
    ];
}

/** Before its connection exists, only a pattern can name it. */
function allowsConnection(cib: Members["now"]["cib"], name: string): boolean {
  return cib.descendants("rsc_location").some((each) => each.get("rsc-pattern")?.includes(name));
}

function notesOn(name: string, method: Method, isProven: boolean): string[] {
  switch (method.kind) {
    case "none":
      return [`Fencing is off, so the services of ${name} can run twice when it is cut off.`];
    case "disks":
      return [`${name} is fenced through the SBD disks.`];
    case "devices":
      return [
        `${name} is fenced by ${method.ids.join(" or ")}. '${shell`muster drill --fence ${name}`}' proves that, and resets the machine.`,
      ];
    case "watchdog":
      return [
        `With a watchdog, ${name} can RESET itself when it loses the cluster, with all else that runs on it. Give a compute node a fence device instead, before you add it.`,
        isProven
          ? `Before it is added, ${name} is RESET by its watchdog, to prove that.`
          : UNPROVEN_NOTE,
      ];
  }
}

async function awaitWatchdog(name: string): Promise<string | null> {
  const counted = await until(
    LIVE_SITE,
    ({ facts }) =>
      facts.fencing.targets.some(
        ({ node, devices }) => node === name && devices.includes("watchdog"),
      )
        ? null
        : `the cluster does not count on the watchdog of ${name}; see 'sbd status' there`,
    { withinMs: COUNTED_MS },
  );
  return counted.ok ? null : counted.error;
}
