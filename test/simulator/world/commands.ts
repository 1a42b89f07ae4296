import { ADMINISTRATION } from "./administration.ts";
import { propertiesXml } from "./administrator.ts";
import { WRITER_COMMANDS } from "./agents/attribute-writers.ts";
import { FENCE_MS, type FencingMode } from "./cluster.ts";
import { EXPECTATIONS } from "./expectations.ts";
import type { Machine } from "./machine.ts";
import { malformedRequest } from "./malformed.ts";
import { POWER_COMMANDS } from "./power-faults.ts";
import { DEVICE_COMMANDS } from "./qdevice/faults.ts";
import { RING_COMMANDS } from "./ring/commands.ts";
import { SBD_COMMANDS } from "./sbd-faults.ts";
import { SERVICE_COMMANDS } from "./service-faults.ts";
import { MANAGER_MODES } from "./service-manager.ts";
import { type Command, each, machines, nothing, type Stage, setting } from "./stage.ts";
import { WATCHDOG_COMMANDS } from "./watchdogs/commands.ts";
import type { AgentScript, Deed } from "./world.ts";

/** Even the quickest agent is still at work so long after it began. */
const MIDST_MS = 10;

function sides(stage: Stage, words: readonly string[]): number[][] {
  return words
    .join(" ")
    .split("|")
    .map((side) => machines(stage, side.trim().split(/\s+/)).map(({ nodeId }) => nodeId));
}

function agent({ cluster }: Stage, [key = "", ...words]: readonly string[]) {
  const rc = setting(words, "rc");
  const takesMs = setting(words, "takes");
  const errno = words.find((word) => /^E[A-Z0-9]+$/.test(word));
  const script: AgentScript = {
    ...(rc === null ? {} : { rc }),
    ...(takesMs === null ? {} : { takesMs }),
    ...(words.includes("lies") ? { lies: true } : {}),
    ...(words.includes("flaps") ? { flaps: true } : {}),
    ...(words.includes("babbles") ? { babbles: true } : {}),
    ...(words.includes("leaves") ? { leaves: true } : {}),
    ...(errno === undefined ? {} : { errno }),
  };
  cluster.world.script(key, words.includes("honest") ? null : script);
  return () => cluster.world.script(key, null);
}

const FENCING: readonly FencingMode[] = ["works", "fails", "lies", "wrong", "hangs"];

function fencing({ cluster }: Stage, words: readonly string[]) {
  cluster.fencing = FENCING.find((mode) => words.includes(mode)) ?? cluster.fencing;
  cluster.fencingMs = setting(words, "takes") ?? cluster.fencingMs;
  cluster.devices.lagMs = setting(words, "lag") ?? cluster.devices.lagMs;
  cluster.devices.answerMs = setting(words, "answers") ?? cluster.devices.answerMs;
  cluster.world.devicesBabble = words.includes("babbles");
  return () => {
    cluster.world.devicesBabble = false;
    cluster.fencing = "works";
    cluster.fencingMs = FENCE_MS;
    cluster.devices.answerMs = 0;
  };
}

function disk(stage: Stage, [name = "", state]: readonly string[]) {
  const set = (to: string | undefined): void => {
    for (const { disk } of machines(stage, [name])) {
      disk.slow = to === "slow";
      disk.full = to === "full";
      disk.stalled = to === "stalled";
      if (to === "lost") disk.lose();
    }
  };
  set(state);
  return () => set("good");
}

function clock(stage: Stage, [name = "", ...words]: readonly string[]) {
  const [machine] = machines(stage, [name]);
  if (machine === undefined) return nothing;
  const stepMs = setting(words, "step");
  if (stepMs !== null) machine.stepClock(stepMs);
  machine.clockRate = setting(words, "rate") ?? machine.clockRate;
  return () => {
    if (stepMs !== null) machine.stepClock(-stepMs);
    machine.clockRate = 1;
  };
}

const systemd: Command = (stage, [name = "", word]) =>
  each(
    (machine) => {
      machine.systemd.mode = MANAGER_MODES.find((mode) => mode === word) ?? "works";
    },
    (machine) => {
      machine.systemd.mode = "works";
    },
  )(stage, [name]);

const scheduler: Command = (stage, [name = "", ...words]) =>
  each(
    (machine) => {
      machine.schedulerLagMs = setting(words, "takes") ?? 0;
    },
    (machine) => {
      machine.schedulerLagMs = 0;
    },
  )(stage, [name]);

function garbling(on: boolean): (machine: Machine) => void {
  return ({ engine }) => {
    if (engine !== null) engine.garbles = on;
  };
}

function malformedRequests(stage: Stage, [name = "", count]: readonly string[]): () => void {
  const { cluster } = stage;
  for (const machine of machines(stage, [name])) {
    for (let left = Number(count ?? 1); left > 0 && machine.engine !== null; left--) {
      const [command, body] = malformedRequest(cluster.random);
      const what = `${command} ${JSON.stringify(body)}`;
      try {
        machine.request(command, body, ({ ok }) => {
          if (ok) cluster.wrong(`${machine.name} accepts ${what}`);
        });
      } catch (error) {
        cluster.wrong(`${machine.name} accepts ${what}, and its host fails on it: ${error}`);
      }
    }
  }
  return nothing;
}

/** Another command, so many milliseconds into the next `RESOURCE/ACTION[+MS]`; `there` is its node. */
function during(
  stage: Stage,
  [moment = "", command = "", ...words]: readonly string[],
): () => void {
  const [key, afterMs = MIDST_MS] = moment.split("+");
  const { cluster } = stage;
  let waiting = true;
  let undo = nothing;
  cluster.world.listeners.push(({ node, resource, action, rc }: Deed) => {
    if (!waiting || rc !== null || `${resource}/${action}` !== key) return;
    waiting = false;
    const here = words.map((word) => (word === "there" ? node : word));
    undo = cluster.queue.after(Number(afterMs), () => {
      cluster.note("-", "fault", [command, ...here].join(" "));
      undo = COMMANDS[command]!(stage, here);
    });
  });
  return () => {
    waiting = false;
    undo();
  };
}

/** What a script can do, by its first word; the rest of the line are its arguments. */
export const COMMANDS: Readonly<Record<string, Command>> = {
  "power-off": each(
    (machine) => machine.powerOff(),
    (machine) => machine.powerOn(),
  ),
  "power-on": each((machine) => machine.powerOn()),
  "kill-engine": each(
    (machine) => machine.killEngine(),
    (machine) => machine.startEngine(),
  ),
  "start-engine": each((machine) => machine.startEngine()),
  "shut-down": each(
    (machine) => machine.shutDown(),
    (machine) => machine.startAgain(),
  ),
  pause: each(
    (machine) => machine.pause(),
    (machine) => machine.resume(),
  ),
  resume: each((machine) => machine.resume()),
  "pause-engine": each(
    (machine) => machine.pauseEngine(),
    (machine) => machine.resumeEngine(),
  ),
  "pause-ring": (stage, names) =>
    each(
      ({ nodeId }) => stage.cluster.ring.pause(nodeId),
      ({ nodeId }) => stage.cluster.ring.resume(nodeId),
    )(stage, names),
  "resume-engine": each((machine) => machine.resumeEngine()),
  cut: (stage, words) => {
    stage.cluster.ring.partition(sides(stage, words));
    return () => stage.cluster.ring.heal();
  },
  "cut-one-way": (stage, names) => {
    const [from, to] = machines(stage, names);
    if (from !== undefined && to !== undefined && from !== to) {
      stage.cluster.ring.cutOneWay(from.nodeId, to.nodeId);
    }
    return () => stage.cluster.ring.heal();
  },
  heal: ({ cluster }) => {
    cluster.ring.heal();
    return nothing;
  },
  network: ({ cluster }, words) => {
    const loss = setting(words, "loss") ?? 0;
    cluster.ring.weather({
      loss: loss / 100,
      duplicates: (setting(words, "twice") ?? 0) / 100,
      lateMs: setting(words, "late") ?? 0,
    });
    return () => cluster.ring.weather(null);
  },
  clock,
  disk,
  systemd,
  scheduler,
  agent,
  "kill-resource": ({ cluster }, [resource = ""]) => {
    for (const node of cluster.world.where(resource)) {
      cluster.world.kill(node, resource);
      cluster.machine(node).systemd.announce({ type: "unit-crashed", unit: `${resource}.service` });
    }
    return nothing;
  },
  "kill-watched": ({ cluster }, [resource = ""]) => {
    for (const node of cluster.world.where(resource)) {
      cluster.world.kill(node, resource);
      cluster.machine(node).engine?.step({ type: "service-changed", resource });
    }
    return nothing;
  },
  "start-by-hand": ({ cluster }, [resource = "", node = ""]) => {
    const { world, queue } = cluster;
    world.deceived.add(resource);
    world.arrive(node, resource, queue.nowMs);
    cluster.machine(node).systemd.announce({ type: "unit-started", unit: `${resource}.service` });
    return () => world.deceived.delete(resource);
  },
  "change-on": ({ cluster }, [node = "", ...names]) => {
    for (const name of names) {
      const input = propertiesXml({ [name]: "1" });
      cluster
        .machine(node)
        .request(
          "cib",
          { operation: "modify", scope: "crm_config", input, allowCreate: true },
          nothing,
        );
    }
    return nothing;
  },
  "stays-off": (stage, names) =>
    each(
      ({ name }) => stage.cluster.devices.broken.add(name),
      ({ name }) => stage.cluster.devices.broken.delete(name),
    )(stage, names),
  "device-dies": ({ cluster }, [id = ""]) => {
    cluster.devices.dead.add(id);
    return () => cluster.devices.dead.delete(id);
  },
  fencing,
  "hold-engine": each(
    (machine) => {
      machine.engineHeld = true;
    },
    (machine) => {
      machine.engineHeld = false;
      machine.startEngine();
    },
  ),
  "malformed-packets": ({ cluster }, words) => {
    cluster.ring.garble(setting(words, "share") ?? 100);
    return () => cluster.ring.garble(0);
  },
  "malformed-messages": each(garbling(true), garbling(false)),
  "malformed-requests": malformedRequests,
  during,
  ...ADMINISTRATION,
  ...RING_COMMANDS,
  ...DEVICE_COMMANDS,
  ...SBD_COMMANDS,
  ...POWER_COMMANDS,
  ...WATCHDOG_COMMANDS,
  ...SERVICE_COMMANDS,
  ...WRITER_COMMANDS,
  ...EXPECTATIONS,
};

export const COMMAND_NAMES: ReadonlySet<string> = new Set(Object.keys(COMMANDS));
