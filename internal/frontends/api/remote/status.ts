import { z } from "zod";
import { settingsText } from "../../../foundations/base/mod.ts";
import { Nothing } from "../input.ts";
import { type CallerWorld, Refusal, Route } from "../route.ts";
import { form } from "./form.ts";
import { unitState } from "./unit-state.ts";

/** The output of a program, or its message as the refusal. */
export async function output(world: CallerWorld, argv: string[]): Promise<string> {
  const done = await world.run(argv);
  if (done.code !== 0) throw new Refusal((done.stderr || done.stdout).trim());
  return done.stdout;
}

const nodeStatus = new Route(form, {
  right: "read",
  input: Nothing,
  async handle(world) {
    const systemctl = async (verb: string, unit: string) =>
      (await world.run(["systemctl", verb, "--quiet", `${unit}.service`])).code === 0;
    const units = ["corosync", "pacemaker", "pcsd"];
    const [mon, quorum, active, enabled, remote] = await Promise.all([
      world.run(["crm_mon", "-1", "--output-as=xml"]),
      world.run(["corosync-quorumtool", "-s"]),
      Promise.all(units.slice(0, 2).map((unit) => systemctl("is-active", unit))),
      Promise.all(units.map((unit) => systemctl("is-enabled", unit))),
      unitState(world, "pacemaker_remote"),
    ]);
    const conf = world.disk.read(world.path("/etc/corosync/corosync.conf"));
    const name = /^\s*cluster_name\s*:\s*(.+?)\s*$/m.exec(settingsText(conf ?? new Uint8Array()));
    const nodes = [...mon.stdout.matchAll(/<node name="([^"]*)"[^>]*\bonline="(true|false)"/g)];
    return {
      cluster_name: name?.[1] ?? "",
      node: {
        corosync: active[0],
        pacemaker: active[1],
        pcsd: true,
        corosync_enabled: enabled[0],
        pacemaker_enabled: enabled[1],
        pcsd_enabled: enabled[2],
        services: {
          corosync: { installed: true, running: active[0], enabled: enabled[0] },
          pacemaker: { installed: true, running: active[1], enabled: enabled[1] },
          pacemaker_remote: remote,
        },
        quorum: /^Quorate:\s+Yes/m.test(quorum.stdout),
      },
      pacemaker_online: nodes.filter((match) => match[2] === "true").map((match) => match[1]),
      pacemaker_offline: nodes.filter((match) => match[2] === "false").map((match) => match[1]),
    };
  },
});

const pacemakerNodeStatus = new Route(form, {
  right: "read",
  input: Nothing,
  async handle(world) {
    const mon = await world.run(["crm_mon", "-1", "--output-as=xml"]);
    const local = (await world.run(["crm_node", "-n"])).stdout.trim();
    const tags = [...mon.stdout.matchAll(/<node (name="[^"]*"[^>]*)>/g)].map((match) => match[1]!);
    const own = tags.find((tag) => tag.startsWith(`name="${local}"`));
    if (mon.code !== 0 || own === undefined) return { status: "error", status_msg: mon.stderr };
    const flag = (name: string) => new RegExp(`\\b${name}="true"`).test(own);
    const flags = ["online", "standby", "pending", "unclean", "maintenance", "shutdown"];
    const data = Object.fromEntries(flags.map((name) => [name, flag(name)]));
    // The original pcs reads the state at the top, muster's pcs under `data`.
    return {
      name: local,
      offline: false,
      ...data,
      status: "success",
      data: { name: local, ...data },
    };
  },
});

/** This node's part of an incident file, with secrets removed. */
const incident = new Route(form, {
  right: "full",
  input: z.object({
    period: z
      .string()
      .regex(/^\d{1,15}-\d{1,15}$/)
      .optional(),
  }),
  handle: (world, { period }) =>
    output(world, ["muster", "incident", "part", ...(period ? ["--period", period] : [])]),
});

/** The tool's exit code tells whether there is quorum; the peer reads that from the text. */
const quorumInfo = new Route(form, {
  right: "read",
  input: Nothing,
  async handle(world) {
    const { stdout, stderr } = await world.run(["corosync-quorumtool", "-p", "-s"]);
    return stderr || stdout;
  },
});

export const statusCommands: Record<string, Route> = {
  incident,
  status: nodeStatus,
  pacemaker_node_status: pacemakerNodeStatus,
  get_quorum_info: quorumInfo,
};
