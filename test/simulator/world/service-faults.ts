/** Faults that leave every node alive, and that only a health check notices: the commands of scripts, and how they are drawn. */
import { GATEWAY } from "./clients/view.ts";
import type { SeededRandom } from "./random.ts";
import { type Command, each, nothing, setting } from "./stage.ts";
import type { Drawn, Fault } from "./troubles.ts";

/** A command that has each node named in a set of the clients' view while it lasts. */
function among(set: "hung" | "broken" | "unplugged" | "cut"): Command {
  return (stage, names) => {
    const nodes = stage.cluster.world.clients[set];
    return each(
      ({ name }) => nodes.add(name),
      ({ name }) => nodes.delete(name),
    )(stage, names);
  };
}

export const SERVICE_COMMANDS: Readonly<Record<string, Command>> = {
  "web-hangs": among("hung"),
  "web-breaks": among("broken"),
  unplug: among("unplugged"),
  "cut-clients": (stage, names) => {
    if (names[0] !== GATEWAY) return among("cut")(stage, names);
    const { cut } = stage.cluster.world.clients;
    cut.add(GATEWAY);
    return () => cut.delete(GATEWAY);
  },
  "web-is-overloaded": ({ cluster: { world } }) => {
    world.clients.isOverloaded = true;
    return () => {
      world.clients.isOverloaded = false;
    };
  },
  "web-warms-up": ({ cluster }, words) => {
    cluster.world.clients.warmUpMs = setting(words, "takes") ?? 0;
    return nothing;
  },
  "no-gateway": ({ cluster }) => {
    cluster.world.clients.hasGateway = false;
    return nothing;
  },
  "web-is-busy": (stage, [node = "", ...words]) => {
    const { busyMs } = stage.cluster.world.clients;
    return each(
      ({ name }) => busyMs.set(name, setting(words, "takes") ?? 0),
      ({ name }) => busyMs.delete(name),
    )(stage, [node]);
  },
};

const lasting = (r: SeededRandom): number => r.between(10_000, 120_000);
const where = (r: SeededRandom): string => r.pick(["holder:web", "holder:web", "all"]);

export const SERVICE_FAULTS: readonly Fault[] = [
  { name: "hung-service", draw: (r) => [[`web-hangs ${where(r)}`, lasting(r)]] },
  { name: "broken-service", draw: (r) => [[`web-breaks ${where(r)}`, lasting(r)]] },
  {
    name: "busy-service",
    draw: (r) => [[`web-is-busy ${where(r)} takes=${r.between(3_000, 55_000)}`, lasting(r)]],
  },
  {
    // The clients' network may be that of the ring.
    name: "lost-network",
    draw(r): Drawn[] {
      const [nodes, forMs] = [where(r), lasting(r)];
      const ofRing: Drawn[] = r.between(0, 1) === 0 ? [] : [[`isolate ${nodes}`, forMs]];
      return [[`unplug ${nodes}`, forMs], ...ofRing];
    },
  },
];
