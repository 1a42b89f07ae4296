/** Scripted scenarios on a {@link Site}: three members, two remote nodes, a guest and a promotable bundle. */
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { COMMANDS } from "../commands.ts";
import { play } from "../scenario.ts";
import { parseScript, ScriptError } from "../script.ts";
import { type Command, nothing } from "../stage.ts";
import { GUESTS, PROMOTABLE, place, REMOTES, SERVICES } from "./configuration.ts";
import { ask, modify } from "./faults.ts";
import type { RemoteMachine } from "./machine.ts";
import { Site } from "./site.ts";

/** The cluster has started all services by then. The script's clock includes this time. */
const START_MS = 60_000;

export function runRemoteScenario(scriptText: string): string[] {
  const names = new Set([...Object.keys(COMMANDS), ...Object.keys(REMOTE_COMMANDS)]);
  const script = parseScript(scriptText, names);
  if (script.steps.some(({ atMs }) => atMs < START_MS))
    throw new ScriptError(`no step may come before ${START_MS}`);
  const site = new Site(script.seed);
  site.run(START_MS);
  const resources = [
    ...SERVICES.map(({ id }) => id),
    ...GUESTS.map(({ container }) => container),
    PROMOTABLE,
  ];
  const told = play(site, script, { ...COMMANDS, ...REMOTE_COMMANDS }, resources, (tell) => {
    site.onRemoteFenced = (name) => tell(`fenced ${name}`);
    return null;
  });
  const { cib } = site.machines.find(({ node }) => node !== null)!.node!;
  const { resourcesById } = unpackStatus(cib, { nowMs: site.queue.nowMs });
  for (const id of REMOTES)
    told.push(
      `${id} is connected to: ${
        resourcesById
          .get(id)!
          .activeOn.map(({ name }) => name)
          .join(" ") || "no node"
      }`,
    );
  const promoted = site.world
    .where(PROMOTABLE)
    .filter((node) => site.world.isPromoted(node, PROMOTABLE));
  return [
    ...told,
    `${PROMOTABLE} is promoted on: ${promoted.join(" ") || "no node"}`,
    ...site.world.violations.map((text) => `WRONG ${text}`),
  ];
}

function onSite(act: (site: Site, words: readonly string[]) => (() => void) | undefined): Command {
  return ({ cluster }, words) => act(cluster as Site, words) ?? nothing;
}

function machineNamed(site: Site, name = ""): RemoteMachine {
  const machine = site.outposts.find((each) => each.name === name);
  if (machine === undefined) throw new ScriptError(`${name} is no remote node, guest or replica`);
  return machine;
}

/** What can happen to a remote node, guest or replica. Only after one of these may it be fenced. */
const FAULTS: Record<string, (machine: RemoteMachine) => void> = {
  "power-off": (machine) => machine.powerOff(),
  "kill-daemon": (machine) => machine.killDaemon(),
  cut: (machine) => {
    machine.cut = true;
  },
};

const REMOTE_COMMANDS: Record<string, Command> = {
  remote: onSite((site, [name, word = ""]) => {
    const machine = machineNamed(site, name);
    const fault = FAULTS[word];
    if (word === "stop-daemon") machine.step({ type: "stop" });
    else if (fault === undefined) throw new ScriptError(`no fault ${word}`);
    machine.hurt ||= fault !== undefined;
    fault?.(machine);
    return () => {
      machine.cut = false;
      machine.powerOn();
    };
  }),
  prefer: onSite(
    (site, [resource = "", node = ""]) => void modify(site, "constraints", place(resource, node)),
  ),
  "promotion-score": onSite(
    (site, [name, score = ""]) =>
      void machineNamed(site, name).setAttribute(`master-${PROMOTABLE}`, score),
  ),
  replicas: onSite(
    (site, [count]) =>
      void modify(site, "resources", `<bundle id="box"><podman replicas="${count}"/></bundle>`),
  ),
  reprobe: onSite((site, [node]) => void ask(site, "reprobe", node === undefined ? {} : { node })),
};
