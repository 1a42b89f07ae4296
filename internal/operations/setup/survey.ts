/** Logs in to all machines and looks at them. Nothing is stored, so a problem leaves nothing behind here. */

import type { z } from "zod";
import {
  type Attempt,
  addressesOf,
  devicesIn,
  MachineReport,
  type Machines,
  machineProblems,
  newNodeProblems,
  PORTS,
  PortReport,
  type Problem,
  portProblems,
  type Stage,
  stageOf,
  type Wishes,
} from "../../administration/init/mod.ts";
import type { KnownHost, NodeAccess } from "../../administration/pcs/mod.ts";
import { DEFAULT_WATCHDOG } from "../../engine/sbd/mod.ts";
import { skewOf } from "../../foundations/base/mod.ts";
import type { PortQuestion } from "../../reports/status/mod.ts";
import { isFiltered, knock, machineReport } from "../init/mod.ts";

const LOGIN_MS = 15_000;

export interface Survey {
  /** With the addresses filled in. */
  wishes: Wishes;
  hosts: Map<string, KnownHost>;
  machines: Machines;
  stage: Stage;
  problems: Problem[];
}

interface Examined extends Omit<Survey, "stage"> {
  /** Of the machine that asks. */
  here: MachineReport;
  tryPorts(name: string, question: PortQuestion): Promise<PortReport>;
}

async function examine(access: NodeAccess, asked: Wishes, password: string): Promise<Examined> {
  const problems: Problem[] = [];
  const hosts = new Map<string, KnownHost>();
  const ask = async <T>(
    name: string,
    route: string,
    question: object,
    schema: z.ZodType<T>,
  ): Promise<T | null> => {
    const answer = await access.call(hosts.get(name)!, route, {
      question: JSON.stringify(question),
    });
    if (answer.ok) return schema.parse(JSON.parse(answer.body));
    problems.push([
      `${name} cannot be examined (${answer.message}).`,
      "Install the same version of muster there, and run 'systemctl restart pcsd'.",
    ]);
    return null;
  };
  const { fencing } = asked;
  const question = {
    names: everyMachine(asked).map(({ name }) => name),
    watchdog: asked.watchdog ?? DEFAULT_WATCHDOG,
    disks: fencing.kind === "disks" ? fencing.disks : [],
    agents:
      fencing.kind === "disks"
        ? ["fence_sbd"]
        : [...new Set(devicesIn(fencing).map(([agent]) => agent!))],
  };
  const reports = everyMachine(asked).map(async (machine) => {
    const host = await logIn(access, machine, password, problems);
    if (host === null) return [];
    hosts.set(machine.name, host);
    const askedMs = Date.now();
    const report = await ask(machine.name, "remote/init_machine", question, MachineReport);
    if (report === null) return [];
    const skewMs = skewOf(report.nowMs, askedMs, Date.now());
    return [[machine.name, { ...report, skewMs }] as const];
  });
  const machines = new Map((await Promise.all(reports)).flat());
  const here = await machineReport(question);
  const resolvers = new Map([...machines, ["", { ...here, skewMs: 0 }]]);
  const located = (each: Wishes["nodes"][number]): typeof each => ({
    ...each,
    addresses: addressesOf(each, resolvers),
  });
  const wishes = {
    ...asked,
    nodes: asked.nodes.map(located),
    arbitrator: asked.arbitrator && located(asked.arbitrator),
  };
  const tryPorts: Examined["tryPorts"] = async (name, ports) =>
    (await ask(name, "remote/init_ports", ports, PortReport)) ?? [];
  return { wishes, hosts, machines, problems, here, tryPorts };
}

/** For a node or an arbitrator that is to join the running cluster of `self`, which is this node. */
export async function surveyNewcomers(
  access: NodeAccess,
  asked: Wishes,
  password: string,
  self: Wishes["nodes"][number],
): Promise<Survey> {
  const { tryPorts, ...found } = await examineNewcomers(access, asked, password);
  const { wishes, problems } = found;
  for (const { name, addresses } of problems.length === 0 ? wishes.nodes : []) {
    using _knocking = knock(self.addresses, addresses);
    const closed = await tryPorts(name, {
      own: addresses,
      peers: [self.addresses],
      arbitrator: null,
    });
    problems.push(...portProblems({ ...wishes, nodes: [...wishes.nodes, self] }, closed));
  }
  return found;
}

/** For a machine that is to be a remote node. Its daemon does not listen yet, so only a firewall can be found. */
export async function surveyRemote(
  access: NodeAccess,
  asked: Wishes,
  password: string,
): Promise<Survey> {
  const { tryPorts: _, ...found } = await examineNewcomers(access, asked, password);
  const [to] = found.wishes.nodes[0]!.addresses;
  if (found.problems.length > 0 || !(await isFiltered(to!, PORTS.remote))) return found;
  const closed = { protocol: "tcp", port: PORTS.remote, from: "this node", to: to! } as const;
  return { ...found, problems: portProblems(found.wishes, [closed]) };
}

async function examineNewcomers(
  access: NodeAccess,
  asked: Wishes,
  password: string,
): Promise<Survey & Pick<Examined, "tryPorts">> {
  const { here, ...found } = await examine(access, asked, password);
  const stage = stageOf(asked, found.machines, null);
  const disks = asked.fencing.kind === "disks" ? asked.fencing.disks : [];
  found.problems.push(...newNodeProblems(found.wishes, found.machines, stage, here, disks));
  return { ...found, stage };
}

export async function survey(
  access: NodeAccess,
  asked: Wishes,
  password: string,
  earlier: Attempt | null,
): Promise<Survey> {
  const { wishes, hosts, machines, problems, here, tryPorts } = await examine(
    access,
    asked,
    password,
  );
  const stage = stageOf(asked, machines, earlier);
  problems.sort().push(...machineProblems(wishes, machines, stage, here, earlier?.disks));

  // A ring that runs has the ports itself.
  const testable = everyMachine(wishes).filter((machine) => {
    const report = machines.get(machine.name);
    const isFree = machine === wishes.arbitrator || report?.hasStarted === false;
    return (
      isFree &&
      machine.addresses.length > 0 &&
      machine.addresses.every((each) => report?.addresses.includes(each))
    );
  });
  const nodes = testable.filter((each) => each !== wishes.arbitrator);
  const arbitrator = testable.find((each) => each === wishes.arbitrator)?.addresses[0] ?? null;
  const closed = testable.map((machine) => {
    const peers = nodes.filter((other) => other !== machine).map(({ addresses }) => addresses);
    const own = nodes.includes(machine) ? machine.addresses : [];
    return tryPorts(machine.name, { own, peers, arbitrator });
  });
  problems.push(...portProblems(wishes, (await Promise.all(closed)).flat()));
  return { wishes, hosts, machines, stage, problems };
}

function everyMachine({ nodes, arbitrator }: Wishes): Wishes["nodes"] {
  return arbitrator === null ? nodes : [...nodes, arbitrator];
}

async function logIn(
  access: NodeAccess,
  { name, addresses }: Wishes["nodes"][number],
  password: string,
  problems: Problem[],
): Promise<KnownHost | null> {
  const destinations = [{ addr: addresses[0] ?? name, port: PORTS.pcsd }];
  const answer = await access.call(
    { destinations, token: "" },
    "remote/auth",
    { username: "hacluster", password },
    LOGIN_MS,
  );
  if (answer.ok && answer.body.trim() !== "") return { destinations, token: answer.body.trim() };
  if (answer.ok)
    problems.push([
      `${name} does not accept the password.`,
      "Run 'passwd hacluster' there, and give all machines the same password.",
    ]);
  else if (answer.layer === "name")
    problems.push([
      `The name ${name} is unknown here.`,
      `Write ${name}=ADDRESS, or add the name to /etc/hosts.`,
    ]);
  else
    problems.push([
      `${name} does not answer on TCP port ${PORTS.pcsd} (${answer.message}).`,
      "Install muster there, run 'systemctl enable --now pcsd', and open that port.",
    ]);
  return null;
}
