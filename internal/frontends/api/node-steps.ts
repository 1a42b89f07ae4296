/** Commands of API v1 that are one node's share of a pcs command, and no pcs command themselves. */
import { z } from "zod";
import { NodeName, Nothing, Word } from "./input.ts";
import { unitState } from "./remote/unit-state.ts";
import { type CallerWorld, Route } from "./route.ts";
import { v1, v1Answer } from "./v1.ts";
import type { CommandResult } from "./world.ts";

/** A fence agent's `status` ends so when the node is fenced. */
const FENCED = 2;

const DONE: CommandResult = { code: 0, stdout: "", stderr: "" };

function failed(what: string, { stdout, stderr }: CommandResult = DONE): CommandResult {
  const why = `${stderr} ${stdout}`.trim().replace(/\s+/g, " ");
  return { ...DONE, code: 1, stderr: `Error: ${what}${why && `: ${why}`}` };
}

const Devices = z.object({ original_devices: z.array(Word), updated_devices: z.array(Word) });

/** Gives this node access to the new disks, unless it is fenced off those that stay. */
async function unfence(
  world: CallerWorld,
  agent: string,
  plug: string,
  { original_devices: before, updated_devices: after }: z.infer<typeof Devices>,
): Promise<CommandResult> {
  const added = after.filter((device) => !before.includes(device));
  if (added.length === 0) return DONE;
  const run = (action: string, devices: string[]): Promise<CommandResult> =>
    world.run([agent, `--action=${action}`, `--devices=${devices.join(",")}`, `--plug=${plug}`]);
  for (const device of after.filter((each) => before.includes(each))) {
    const status = await run("status", [device]);
    if (status.code === FENCED) {
      return { ...DONE, stderr: `Unfencing skipped, device '${device}' is fenced` };
    }
    if (status.code !== 0) {
      return failed(`Unfencing failed, unable to check status of device '${device}'`, status);
    }
  }
  const done = await run("on", added);
  return done.code === 0 ? DONE : failed("Unfencing failed", done);
}

/** The cluster writes the property anew, from corosync.conf, when it starts. */
async function removeClusterName(world: CallerWorld): Promise<CommandResult> {
  if ((await unitState(world, "pacemaker")).running) return failed("Pacemaker is running");
  const file = world.path("/var/lib/pacemaker/cib/cib.xml");
  if (world.disk.read(file) === null) return DONE;
  const xpath = "/cib/configuration/crm_config/cluster_property_set/nvpair[@name='cluster-name']";
  const onFile = ["env", `CIB_file=${file}`, "cibadmin"];
  const done = await world.run([...onFile, "--delete-all", "--force", `--xpath=${xpath}`]);
  return done.code === 0 ? DONE : failed("CIB cluster name property removal failed", done);
}

export const nodeSteps: Record<string, Route> = {
  "scsi-unfence-node/v2": new Route(v1, {
    right: "full",
    input: Devices.extend({ node: NodeName }),
    handle: async (world, input) => v1Answer(await unfence(world, "fence_scsi", input.node, input)),
  }),
  "scsi-unfence-node-mpath/v1": new Route(v1, {
    right: "full",
    input: Devices.extend({ key: Word }),
    handle: async (world, input) => v1Answer(await unfence(world, "fence_mpath", input.key, input)),
  }),
  "cluster-property-remove-name/v1": new Route(v1, {
    right: "full",
    input: Nothing,
    handle: async (world) => v1Answer(await removeClusterName(world)),
  }),
};
