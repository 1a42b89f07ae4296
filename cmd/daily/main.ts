/** `muster move`, `stop`, `standby` and the like. Each chooses a pcs command, and says what it is to achieve. */

import { nearest } from "../../internal/base/mod.ts";
import { isDisabledItself } from "../../internal/cib/mod.ts";
import {
  type CommandMain,
  form,
  type Given,
  ownCommand,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import {
  type Facts,
  type NodeState,
  nounOf,
  type ResourceState,
} from "../../internal/status/mod.ts";
import type { Snapshot } from "../../internal/work/mod.ts";
import { carryOut, clusterNow, EXIT, OPTIONS, result, throughPcs, waitSeconds } from "./job.ts";
import type { Goal } from "./outcome.ts";
import {
  maintenanceOf,
  partsOf,
  type ServiceState,
  sentenceOf,
  serviceNames,
  stateOf,
} from "./services.ts";

/** The words after `pcs`; without any, the cluster is already as it should be. */
type Order = Goal & { words: string[] };
type Choose = (
  now: Snapshot,
  given: Given<typeof OPTIONS> & { all?: boolean | undefined },
) => Order;

const ALL_OPTION = { all: { type: "boolean", description: "the whole cluster" } } as const;

function daily(
  { args, about, takesAll }: { args: string; about: string; takesAll?: boolean },
  examples: Record<string, string>,
  choose: Choose,
): CommandMain {
  const run = async (given: Given<typeof OPTIONS>): Promise<number> => {
    waitSeconds(given);
    const now = await clusterNow();
    const { words, ...goal } = choose(now, given);
    if (words.length > 0) return throughPcs(words, given, now, goal);
    return carryOut(async () => 0, given, now, { ...goal, done: "There is nothing to do." });
  };
  const options = takesAll ? { ...ALL_OPTION, ...OPTIONS } : OPTIONS;
  return ownCommand({
    forms: { "": form({ args, about, options, result, run }) },
    examples,
    ...EXIT,
  });
}

function isNode({ nodes }: Facts, name: string): boolean {
  return nodes.some((node) => node.name === name);
}

function requireService(facts: Facts, name: string): ResourceState[] {
  const parts = partsOf(facts, name);
  if (parts.length > 0) return parts;
  if (isNode(facts, name))
    throw new UsageError(
      `${name} is a node, not a service; see 'muster standby', 'muster rolling' and 'pcs cluster --help'`,
    );
  const near = nearest(
    name,
    facts.resources.flatMap(({ id, parents }) => [id, ...parents]),
  );
  const advice = near === null ? "'muster status' lists them" : `did you mean '${near}'?`;
  throw new UsageError(`there is no service '${name}'; ${advice}`);
}

/** The order would have no effect now, and a surprising one when the maintenance ends. */
function requireManaged(facts: Facts, name: string): void {
  if (requireService(facts, name).some(({ leftAlone }) => leftAlone))
    throw new UsageError(`not started: ${sentenceOf(facts, stateOf(facts, name))}`);
}

function requireActive(facts: Facts, name: string): void {
  requireManaged(facts, name);
  const service = stateOf(facts, name);
  if (service.nodes.length === 0)
    throw new UsageError(`not started: ${sentenceOf(facts, service)}`);
}

function requireNode(facts: Facts, name: string): NodeState {
  const found = facts.nodes.find((node) => node.name === name);
  if (found !== undefined) return found;
  const names = facts.nodes.map((node) => node.name);
  throw new UsageError(`there is no node '${name}'; choose one of ${names.join(", ")}`);
}

/** pcs has other commands for fence devices. */
function nounFor(facts: Facts, names: string[]): string {
  return names.flatMap((name) => requireService(facts, name)).map(nounOf)[0]!;
}

/** pcs waits for a move and a restart itself. */
function ownWait(given: Given<typeof OPTIONS>): string {
  return `--wait=${waitSeconds(given)}`;
}

export const move = daily(
  {
    args: "SERVICE [NODE]",
    about: `Moves a service to NODE, or to the best other node, and leaves no constraint behind. Of a replicated
database it moves the promoted role. It runs 'pcs resource move', which refuses if the service would move straight back.`,
  },
  {
    "muster move web node2": "move a service",
    "muster move db --dry-run": "see a switchover first",
  },
  moveOrder,
);

export function moveOrder({ facts }: Snapshot, given: Given<typeof OPTIONS>): Order {
  const [name, node] = given._ as [string, string | undefined];
  const { promotable, parents } = requireService(facts, name)[0]!;
  requireActive(facts, name);
  const state = node === undefined ? "online" : requireNode(facts, node).state;
  if (state !== "online")
    throw new UsageError(
      `not started: ${node} is ${["standby", "maintenance"].includes(state) ? "in " : ""}${state}, so it cannot take ${name}`,
    );
  const placeOf = (service: ServiceState): string[] =>
    promotable ? service.promoted : service.nodes;
  const from = `${placeOf(stateOf(facts, name))}`;
  const hasMoved = (now: ServiceState): boolean =>
    node === undefined ? `${placeOf(now)}` !== from : placeOf(now).includes(node);
  const target = promotable ? [parents[0]!, ...given._.slice(1), "--promoted"] : given._;
  return {
    words: from === node ? [] : ["resource", "move", ...target, ownWait(given)],
    services: [name],
    isMet: (now) => now.state === "running" && hasMoved(now),
    about: (now) => {
      const service = stateOf(now, name);
      return service.state === "running" && !hasMoved(service)
        ? [["The move has FAILED.", false]]
        : [];
    },
    // The cluster goes on with what it has begun, and stickiness then keeps the service there.
    givenUp: (rest) =>
      rest && hasMoved(stateOf(rest, name))
        ? "The move was made all the same, and has left no constraint."
        : `The move has been given up, and has left no constraint${rest ? "" : `, but ${name} may still end up on another node`}.`,
  };
}

export const restart = daily(
  {
    args: "SERVICE [NODE]",
    about: `Stops a service and starts it again, together with what depends on it. For a clone, NODE chooses one
instance. It runs 'pcs resource restart', and then watches the service for 15 seconds. To restart the nodes, use
'muster rolling'.`,
  },
  { "muster restart web": "have a service read its configuration again" },
  ({ facts }, given) => {
    const [name, node] = given._ as [string, string | undefined];
    requireActive(facts, name);
    if (node !== undefined) requireNode(facts, node);
    return {
      words: ["resource", "restart", ...given._, ownWait(given)],
      services: [name],
      isMet: ({ state }) => state === "running",
      watched: [name],
      givenUp: () => `The restart has been given up, so ${name} may not have been restarted.`,
    };
  },
);

export const stop = daily(
  {
    args: "SERVICE...",
    about: `Stops services, and what depends on them, until 'muster start'. It runs 'pcs resource disable'. To stop
the cluster on a node, use 'pcs cluster stop'.`,
  },
  { "muster stop web --dry-run": "see what else would stop", "muster stop web": "stop it" },
  ({ facts }, { _: names }) => {
    for (const name of names) requireManaged(facts, name);
    return {
      words: [nounFor(facts, names), "disable", ...names],
      services: names,
      isMet: ({ state }) => state === "stopped",
    };
  },
);

export const start = daily(
  {
    args: "SERVICE...",
    about: `Lets services run again, with all their members. It runs 'pcs resource enable', and then watches
them for 15 seconds. To start the cluster on a node, use 'pcs cluster start'.`,
  },
  { "muster start web": "start a service that was stopped" },
  ({ facts, cib }, { _: names }) => {
    for (const name of names) requireManaged(facts, name);
    const parts = names.flatMap((name) => partsOf(facts, name));
    const family = parts.flatMap(({ id, parents }) => [...parents, id]);
    const disabled = [...cib.ensure("configuration").ensure("resources").walk()]
      .filter((each) => family.includes(each.id) && isDisabledItself(each))
      .map(({ id }) => id);
    const whole = disabled.find((id) => partsOf(facts, id).some((part) => !parts.includes(part)));
    if (whole !== undefined)
      throw new UsageError(
        `not started: the whole group ${whole} is stopped; 'muster start ${whole}' starts it with all its members`,
      );
    return {
      words: [nounFor(facts, names), "enable", ...new Set([...names, ...disabled])],
      services: names,
      isMet: ({ state, needs }) => state === "running" && needs.length === 0,
      watched: names.filter((name) => partsOf(facts, name).some(({ disabled }) => disabled)),
    };
  },
);

function standbyOrder(isOn: boolean): Choose {
  return ({ facts }, { _: names }) => {
    for (const name of names) requireNode(facts, name);
    // Otherwise the standby would take effect later, when the maintenance ends.
    for (const service of isOn ? serviceNames(facts) : [])
      if (stateOf(facts, service).nodes.some((node) => names.includes(node)))
        requireManaged(facts, service);
    const about = (now: Facts): [string, boolean][] =>
      now.nodes
        .filter(({ name }) => names.includes(name))
        .map(({ name, state, standby }) => {
          const left = serviceNames(now).filter((each) => stateOf(now, each).nodes.includes(name));
          if (!isOn) return [`${name} is ${standby ? "still in standby" : state}.`, !standby];
          return left.length === 0
            ? [`${name} is in standby, and runs nothing.`, true]
            : [`${name} is in standby, but still runs ${left.join(", ")}.`, false];
        });
    return { words: ["node", isOn ? "standby" : "unstandby", ...names], services: [], about };
  };
}

export const standby = daily(
  {
    args: "NODE...",
    about: `Moves all services away from a node, until 'muster unstandby'. The node still votes. It runs
'pcs node standby'.`,
  },
  { "muster standby node2": "empty a node before you work on it" },
  standbyOrder(true),
);

export const unstandby = daily(
  { args: "NODE...", about: "Lets a node run services again. It runs 'pcs node unstandby'." },
  { "muster unstandby node2": "give a node back to the cluster" },
  standbyOrder(false),
);

/** For the whole cluster or for one node. */
function maintenanceGoal(before: Facts, node: string | undefined, isOn: boolean): Goal {
  const isSet = (facts: Facts): boolean =>
    node === undefined ? facts.maintenance : requireNode(facts, node).maintenance;
  const about = (now: Facts): [string, boolean][] => {
    const whose = node ?? "The cluster";
    if (isOn || isSet(now))
      return [[`${whose} is ${isSet(now) ? "in" : "not in"} maintenance.`, isSet(now) === isOn]];
    const parts = now.resources.filter(
      ({ instances }) => node === undefined || instances.some((each) => each.node === node),
    );
    // If there was none to end, the user has meant one of the others.
    const others = maintenanceOf(
      now,
      parts,
      node === undefined ? now.nodes.map(({ name }) => name) : [node],
    );
    return [
      [`${whose} ${others.length > 0 ? "itself " : ""}is not in maintenance.`, true],
      ...others.map((sentence): [string, boolean] => [sentence, isSet(before)]),
    ];
  };
  return { services: [], about };
}

function maintenanceOrder(isOn: boolean): Choose {
  return ({ facts }, { all, _: [name] }) => {
    if ((name === undefined) !== (all === true))
      throw new UsageError("name one service or node, or give --all; see --help");
    if (name === undefined || isNode(facts, name))
      return {
        words:
          name === undefined
            ? ["property", "set", `maintenance-mode=${isOn}`]
            : ["node", isOn ? "maintenance" : "unmaintenance", name],
        ...maintenanceGoal(facts, name, isOn),
      };
    return {
      words: [nounFor(facts, [name]), "meta", name, `maintenance=${isOn ? "true" : ""}`],
      services: [name],
      isMet: ({ managed }) => managed !== isOn,
    };
  };
}

export const maintenance = daily(
  {
    args: "[SERVICE|NODE]",
    takesAll: true,
    about: `Has the cluster leave a service, a node's services or all services alone, so that you can work on them by
hand. They keep running, but are not monitored and do not fail over. It runs 'pcs resource meta', 'pcs node maintenance'
or 'pcs property set'.`,
  },
  { "muster maintenance db": "before you upgrade a database by hand" },
  maintenanceOrder(true),
);

export const unmaintenance = daily(
  {
    args: "[SERVICE|NODE]",
    takesAll: true,
    about: `Ends a maintenance. If you have stopped or started a service meanwhile, first run
'pcs resource refresh SERVICE', so that the cluster knows its true state.`,
  },
  { "muster unmaintenance db": "give a service back to the cluster" },
  maintenanceOrder(false),
);
