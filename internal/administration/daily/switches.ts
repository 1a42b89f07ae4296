/** The daily commands that make one lasting change, which pcs writes: stop, start, standby and maintenance. */
import { isDisabledItself, type Service, serviceNamed } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { ClusterCopy, pairsOf, placementOf, setPair, suppose } from "../../reports/forecast/mod.ts";
import { type Facts, historyOf, nodesOf, partsOf, serviceState } from "../../reports/status/mod.ts";
import { keptTo, type Snapshot } from "../work/mod.ts";
import { type Move, moveStage, movesAmong } from "./move.ts";
import { isNode, nounFor, requireManaged, requireNode, requireService } from "./names.ts";
import { NotStarted, type Order, type Sentence, type Stage, type Wish } from "./order.ts";
import { maintenanceOf } from "./sentences.ts";
import { AGENT_MS, onlineNodes, tryBans } from "./trial.ts";

function pcsStage(words: readonly string[]): Stage {
  return { command: ["pcs", ...words] };
}

function resourcesIn(cib: Element, ids: readonly string[]): Element[] {
  return [...cib.ensure("configuration").ensure("resources").walk()].filter(
    ({ name, id }) => ids.includes(id) && /^(primitive|group|clone|master|bundle)$/.test(name),
  );
}

export function stopOrder(now: Snapshot, { args: names }: Wish): Order {
  const services = names.map((name) => requireManaged(now, name));
  const ids = services.flatMap(({ name, kind, main, attached, resources }) => [
    // pcs disables a clone by the name of what is in it too.
    kind === "single" ? main : name,
    ...attached.flatMap(({ id, follows }) => (follows ? [] : id)),
    // A member's own target-role overrides that of its group.
    ...resourcesIn(now.cib, resources)
      .filter((each) => pairsOf(each, "meta_attributes", "target-role").length > 0)
      .flatMap((each) => (isDisabledItself(each) ? [] : each.id)),
  ]);
  const pcs = [nounFor(now.facts, services[0]!), "disable", ...new Set(ids)];
  return {
    verb: "stop",
    pcs,
    stages: [pcsStage(pcs)],
    names,
    isMet: ({ state, resources }, { facts }) =>
      state === "stopped" && nodesOf(partsOf(facts, resources)).length === 0,
  };
}

export function startOrder(now: Snapshot, { args: names }: Wish): Order {
  const { facts, cib } = now;
  const services = names.map((name) => requireManaged(now, name));
  const parts = partsOf(
    facts,
    services.flatMap(({ resources }) => resources),
  );
  const family = parts.flatMap(({ id, parents }) => [...parents, id]);
  const disabled = resourcesIn(cib, family)
    .filter(isDisabledItself)
    .map(({ id }) => id);
  const whole = disabled.find((id) => partsOf(facts, [id]).some((part) => !parts.includes(part)));
  if (whole !== undefined)
    throw new NotStarted(
      `not started: the whole group ${whole} is stopped; 'muster start ${whole}' starts it with all its members`,
    );
  const pcs = [nounFor(facts, services[0]!), "enable", ...new Set([...names, ...disabled])];
  const starting = services.filter(({ resources }) =>
    partsOf(facts, resources).some((each) => each.disabled),
  );
  const proof: Stage = {
    lacks: (later) => {
      const late = starting.find((each) => serviceState(later.facts, each).state !== "running");
      return late ? `${late.name} does not run` : null;
    },
    watched: starting.map(({ name }) => name).join(", "),
    ...(parts.some(({ promotable }) => promotable) && { patienceMs: AGENT_MS }),
  };
  const order: Order = {
    verb: "start",
    pcs,
    stages: [{ ...pcsStage(pcs), ...(starting.length > 0 && proof) }],
    names,
    isMet: ({ state, needs }) => state === "running" && needs.length === 0,
  };
  const bans = returns(now, starting, disabled).map((each) => keptTo(now.working, each, [each.to]));
  return bans.length === 0 ? order : { ...order, stages: [{ ...order.stages[0], bans }] };
}

/**
 * A stopped service has no stickiness, and the check sees local data only while it runs. So it is started where it
 * last ran, if it would stay there.
 */
function returns(now: Snapshot, services: readonly Service[], disabled: string[]): Move[] {
  const history = historyOf(now.cib);
  const moves = services.flatMap(({ kind, main, programs }): Move[] => {
    const stop = history.find(
      ({ action, resource }) => action === "stop" && programs.includes(resource),
    );
    const isTop = now.working.resourcesById.get(main)?.parent === null;
    const mayReturn =
      kind === "single" && isTop && onlineNodes(now.facts).includes(stop?.node ?? "");
    return mayReturn ? [{ id: main, promoted: false, to: stop!.node }] : [];
  });
  if (moves.length === 0) return [];
  const cib = now.cib.clone();
  for (const each of resourcesIn(cib, disabled))
    for (const pair of pairsOf(each, "meta_attributes", "target-role")) pair.remove();
  const bans = moves.map((each) => keptTo(now.working, each, [each.to]));
  const [free] = tryBans({ ...now, cib }, []);
  const [, kept] = tryBans({ ...now, cib }, bans, []);
  const isOn = (facts: Facts, { id, to }: Move): boolean =>
    `${nodesOf(partsOf(facts, [id]))}` === to;
  return moves.filter((each) => !isOn(free!, each) && isOn(kept!, each));
}

export function standbyOrder(now: Snapshot, { args: names, force }: Wish): Order {
  for (const name of names) requireNode(now.facts, name);
  const leaving = runningOn(now.facts, names);
  // Otherwise the standby would take effect later, when the maintenance ends.
  for (const service of leaving.flatMap((id) => serviceNamed(now.cib, id) ?? []))
    requireManaged(now, service.name);
  const about = ({ facts }: Snapshot): Sentence[] =>
    names.map((name) => {
      const left = runningOn(facts, [name]).map((id) => serviceNamed(now.cib, id)?.name ?? id);
      if (!requireNode(facts, name).standby)
        return [`${name} is NOT in standby, and runs ${left.join(", ") || "nothing"}.`, false];
      return left.length === 0
        ? [`${name} is in standby, and runs nothing.`, true]
        : [`${name} is in standby, but still runs ${left.join(", ")}.`, false];
    });
  const pcs = ["node", "standby", ...names];
  const [first] = force ? [] : migrationStages(now, names);
  const title = `Putting ${names.join(", ")} into standby`;
  const stages = first ? [first, { ...pcsStage(pcs), title, bans: first.bans! }] : [pcsStage(pcs)];
  const givenUp = (): string => "The standby has not begun.";
  return { verb: "standby", pcs, stages, names: [], awaited: leaving, about, givenUp };
}

/** The top-level resources. */
function runningOn({ resources }: Facts, nodes: readonly string[]): string[] {
  const there = resources.filter(({ instances }) =>
    instances.some(({ node }) => nodes.includes(node)),
  );
  return [...new Set(there.map(({ id, parents }) => parents[0] ?? id))];
}

/** In standby, a guest whose migration fails has to be restarted elsewhere. So the guests leave before the standby begins. */
function migrationStages(now: Snapshot, nodes: readonly string[]): Stage[] {
  const { cib, time, votes, working } = now;
  const mayMigrate = (id: string): boolean => working.resourcesById.get(id)?.allowMigrate === true;
  if (!runningOn(now.facts, nodes).some(mayMigrate)) return [];
  const copy = new ClusterCopy(cib, { ...time, votes });
  for (const node of nodes) suppose(copy, { kind: "standby", node });
  const after = placementOf(copy.settle());
  const guests = copy.journal.steps.flatMap(({ action, resource: id }) => {
    const isGuest =
      action === "migrate_to" && working.resourcesById.get(id!)?.isConnection === false;
    return isGuest && runningOn(now.facts, nodes).includes(id!) ? { id: id!, promoted: false } : [];
  });
  const moves =
    guests.length === 0 ? null : movesAmong(now, guests, ({ id }) => after.get(id)!.nodes);
  const title = `Migrating ${guests.map(({ id }) => id).join(", ")}`;
  return moves === null ? [] : [{ ...moveStage(now, moves), title }];
}

export function unstandbyOrder({ facts }: Snapshot, { args: names }: Wish): Order {
  const untilReboot = names.filter((name) => requireNode(facts, name).standbyUntil === "reboot");
  const endsItToo = (node: string): Stage => ({
    command: ["crm_attribute", "--node", node, "--name", "standby", "-l", "reboot", "--delete"],
    lacks: (later) =>
      requireNode(later.facts, node).standbyUntil === "reboot"
        ? `${node} is still in standby`
        : null,
  });
  const about = (now: Snapshot): Sentence[] =>
    names.map((name) => {
      const { standby, standbyUntil, state } = requireNode(now.facts, name);
      if (!standby) return [`${name} is ${state}.`, true];
      const cause = `, because of a failure. Repair the cause, and run 'pcs resource cleanup node=${name}'`;
      return [`${name} is still in standby${standbyUntil === "cleanup" ? cause : ""}.`, false];
    });
  const pcs = ["node", "unstandby", ...names];
  return {
    verb: "unstandby",
    pcs,
    stages: [pcsStage(pcs), ...untilReboot.map(endsItToo)],
    names: [],
    about,
  };
}

export function maintenanceOrder(now: Snapshot, { all, args: [name] }: Wish, isOn: boolean): Order {
  const { facts } = now;
  const verb = isOn ? "maintenance" : "unmaintenance";
  if ((name === undefined) !== (all === true))
    throw new NotStarted("name one service or node, or give --all; see --help");
  if (name === undefined || isNode(facts, name)) {
    const pcs =
      name === undefined ? ["property", "set", `maintenance-mode=${isOn}`] : ["node", verb, name];
    const awaited =
      name === undefined ? facts.resources.map(({ id }) => id) : runningOn(facts, [name]);
    return {
      verb,
      pcs,
      stages: [pcsStage(pcs)],
      names: [],
      awaited,
      about: aboutMaintenance(facts, name, isOn),
    };
  }
  const service = requireService(now, name);
  const tops = [service.main, ...service.attached.map(({ id }) => id)];
  const change = (cib: Element): void => {
    // A member's own setting would override that of its group.
    for (const each of resourcesIn(cib, [...tops, ...service.resources])) {
      for (const pair of pairsOf(each, "meta_attributes", "maintenance")) pair.remove();
      if (isOn && tops.includes(each.id)) setPair(each, "meta_attributes", "maintenance", "true");
    }
  };
  const title = `${isOn ? "Beginning" : "Ending"} the maintenance of ${tops.join(", ")}`;
  return {
    verb,
    pcs: [nounFor(facts, service), "meta", service.main, `maintenance=${isOn ? "true" : ""}`],
    stages: [{ change, ...(tops.length > 1 && { title }) }],
    names: [name],
    isMet: ({ resources }, later) =>
      partsOf(later.facts, resources).every(({ managed }) => managed !== isOn),
  };
}

/** For the whole cluster or for one node. */
function aboutMaintenance(
  before: Facts,
  node: string | undefined,
  isOn: boolean,
): (now: Snapshot) => Sentence[] {
  const isSet = (facts: Facts): boolean =>
    node === undefined ? facts.maintenance : requireNode(facts, node).maintenance;
  return ({ facts }) => {
    const whose = node ?? "The cluster";
    if (isOn || isSet(facts))
      return [
        [`${whose} is ${isSet(facts) ? "in" : "not in"} maintenance.`, isSet(facts) === isOn],
      ];
    const parts = facts.resources.filter(
      ({ instances }) => node === undefined || instances.some((each) => each.node === node),
    );
    // If there was none to end, the user has meant one of the others.
    const others = maintenanceOf(
      facts,
      parts,
      node === undefined ? facts.nodes.map(({ name }) => name) : [node],
    );
    return [
      [`${whose} ${others.length > 0 ? "itself " : ""}is not in maintenance.`, true],
      ...others.map((sentence): Sentence => [sentence, isSet(before)]),
    ];
  };
}
