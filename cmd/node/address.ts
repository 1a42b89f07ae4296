/** `muster node address`: a node gets other addresses, and keeps its id, attributes and constraints. */

import { MachineReport, PORTS } from "../../internal/administration/init/mod.ts";
import { explainFailure, moveNode } from "../../internal/administration/pcs/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  errOut,
  form,
  type Given,
  JOB_OPTIONS,
  out,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { DEFAULT_WATCHDOG } from "../../internal/engine/sbd/mod.ts";
import { machineOf, refuse, runJob } from "../../internal/operations/setup/mod.ts";
import { readMembers, survivalWith, takingOut } from "./members.ts";

export const address = form({
  args: "NODE=ADDRESS[,ADDRESS]",
  about: "Moves a node to addresses that its machine already has. It keeps its attributes.",
  options: JOB_OPTIONS,
  run: changeAddress,
});

async function changeAddress(options: Given<typeof JOB_OPTIONS>): Promise<number> {
  const { name, addresses } = machineOf(options._[0]!);
  const members = await readMembers();
  const step = takingOut(members, name);
  if (members.conf.transport !== "knet")
    throw new UsageError("only the transport knet can change an address while the cluster runs");
  if (addresses.length !== members.self.addresses.length)
    throw new UsageError(
      `write ${name}=ADDRESS[,ADDRESS] with one address for each of the ${members.self.addresses.length} link(s)`,
    );
  const env = makeEnvironment();
  const known = (await env.nodes.known()).get(name);
  // Only that node accepts its token, so another machine at the address is noticed.
  const host = {
    token: known?.token ?? "",
    destinations: [{ addr: addresses[0]!, port: known?.destinations[0]?.port ?? PORTS.pcsd }],
  };
  const question = JSON.stringify({ names: [], watchdog: DEFAULT_WATCHDOG, disks: [], agents: [] });
  const answer = await env.nodes.call(host, "remote/init_machine", { question });
  const fix = `First give ${name} its new addresses. While the cluster runs there, it must keep the old ones too.`;
  if (!answer.ok)
    return refuse("node address", [[explainFailure(`${name} at ${addresses[0]}`, answer), fix]]);
  const report = MachineReport.parse(JSON.parse(answer.body));
  const missing = addresses.filter((each) => !report.addresses.includes(each));
  if (missing.length > 0)
    return refuse("node address", [[`${name} does not have ${missing.join(", ")}.`, fix]]);
  const plan = [
    survivalWith(members, 0),
    `The services of ${name} move to other nodes. The cluster is stopped there, and started with ${addresses.join(", ")}.`,
  ];
  const work = async (): Promise<string | null> =>
    (await moveNode({ name, host }, addresses, env, { out, err: errOut })) === 0
      ? null
      : "correct the cause, and repeat this command";
  return (await runJob({ command: "node address", step, plan, work }, options)) === "done" ? 0 : 1;
}
