/** What is done to all services at once. */
import { ensure } from "../../harness/checks.ts";
import { lab, must, on, until } from "../../harness/machines.ts";
import { allOnline, holderOf } from "../../harness/services.ts";
import type { Service } from "./recipes.ts";

const LIMIT_S = 300;

export interface Scene {
  nodes: string[];
  services: Service[];
  /** Has all addresses at first. */
  victim: string;
  /** Where the administrator types. */
  other: string;
}

export interface Fault {
  name: string;
  fences?: boolean;
  run: (scene: Scene) => unknown;
}

/** All nodes and services are up, and all copies in step. */
export async function whole({ nodes, services }: Pick<Scene, "nodes" | "services">): Promise<void> {
  await slowly("all nodes are online", () => allOnline("node1", nodes.length));
  await idle("node1");
  for (const { name, tend = () => true } of services) {
    await slowly(`${name} is whole`, () => tend(nodes) && holderOf(`${name}-ip`, "node1") !== null);
  }
}

/** The original's `--wait` can go on for ever after a ban of a promoted instance, while its DC is idle. */
function idle(node: string): Promise<number> {
  const dcIdle = 'crmadmin -q -S "$(crmadmin -q -D)" 2>&1 | grep -q S_IDLE';
  const line = `crm_resource --wait --timeout 15 || { ${dcIdle} && sleep 3 && ${dcIdle}; }`;
  return slowly("the cluster comes to rest", () => on(node, line).ok);
}

/** Asking costs processor time that the services need. */
function slowly(what: string, test: () => boolean): Promise<number> {
  return until(what, test, LIMIT_S, 2_000);
}

/** Brings the services to where the first one is, so that the loss of a node hits them all. */
export async function gather(nodes: string[], services: Service[]): Promise<Scene> {
  const victim = holderOf(`${services[0]!.name}-ip`, "node1")!;
  const scene = { nodes, services, victim, other: nodes.find((node) => node !== victim)! };
  const strays = (): string[] =>
    services.map(({ name }) => name).filter((name) => holderOf(`${name}-ip`, victim) !== victim);
  if (strays().length > 0) {
    forEach(
      scene,
      ({ movable }) => `crm_resource --move -r ${movable} -N ${victim} || [ $? = 108 ]`,
    );
    await whole(scene);
    for (const { forgetPreferredNode } of services) forgetPreferredNode?.(nodes);
    forEach(scene, ({ movable }) => `crm_resource --clear -r ${movable}`);
    await whole(scene);
  }
  ensure(strays().length === 0, `${strays().join(", ")} did not stay on ${victim}`);
  return scene;
}

function forEach({ services, other }: Scene, line: (service: Service) => string): void {
  for (const service of services) must(other, line(service));
}

async function takenOver({ services, victim, other }: Scene): Promise<void> {
  for (const { name } of services) {
    await slowly(
      `${name} is taken over`,
      () => (holderOf(`${name}-ip`, other) ?? victim) !== victim,
    );
  }
}

async function kill({ services, victim, other }: Scene): Promise<void> {
  for (const { name, pid } of services) {
    must(holderOf(`${name}-ip`, other) ?? victim, `p=$(${pid}) && [ $p -gt 1 ] && kill -9 $p`);
  }
  for (const { name } of services) {
    await slowly(`the failure of ${name} is recorded`, () =>
      on(other, "cibadmin -Q -o status").out.includes(`fail-count-${name}#`),
    );
  }
}

/** The fault lasts until all services have left its node. */
function untilTakenOver(begin: Fault["run"], end: Fault["run"]): Fault["run"] {
  return async (scene) => {
    begin(scene);
    await takenOver(scene);
    end(scene);
  };
}

/** pcs may fail for a service that needs tending: PostgreSQL's former primary does not come back. */
function restart({ services, other }: Scene): void {
  for (const { resource, tend } of services)
    (tend ? on : must)(other, `pcs resource restart ${resource}`);
}

async function disable(scene: Scene): Promise<void> {
  const all = scene.services.map(({ resource }) => resource).join(" ");
  must(scene.other, `pcs resource disable ${all}`);
  await idle(scene.other);
  must(scene.other, `pcs resource enable ${all}`);
}

async function rollingReboot(scene: Scene): Promise<void> {
  for (const node of scene.nodes) {
    must(node, "systemctl stop pacemaker");
    // The lab waits only ten seconds for a shutdown, and tidies up only after one that it saw end.
    if (!lab("stop", node).ok) {
      await slowly(`${node} is off`, () => !on(node, "true").ok);
      lab("kill", node);
    }
    const boot = lab("boot", node);
    ensure(boot.ok, `${node} did not boot: ${boot.out}`);
    await whole(scene);
  }
}

export const FAULTS: Fault[] = [
  { name: "kill", run: kill },
  { name: "cleanup", run: ({ other }) => must(other, "pcs resource cleanup") },
  {
    name: "power",
    fences: true,
    run: untilTakenOver(
      ({ victim }) => lab("kill", victim),
      ({ victim }) => lab("boot", victim),
    ),
  },
  {
    name: "cut",
    fences: true,
    run: untilTakenOver(
      ({ victim }) => lab("cut", victim),
      ({ victim }) => [lab("heal", victim), lab("boot", victim)],
    ),
  },
  {
    name: "standby",
    run: untilTakenOver(
      ({ victim, other }) => must(other, `pcs node standby ${victim}`),
      ({ victim, other }) => must(other, `pcs node unstandby ${victim}`),
    ),
  },
  {
    name: "move",
    run: untilTakenOver(
      (scene) =>
        forEach(scene, ({ movable }) => `crm_resource --ban -r ${movable} -N ${scene.victim}`),
      (scene) => forEach(scene, ({ movable }) => `crm_resource --clear -r ${movable}`),
    ),
  },
  { name: "rolling", run: rollingReboot },
  {
    name: "restart",
    run: restart,
  },
  { name: "disable", run: disable },
];
