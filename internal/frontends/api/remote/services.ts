import { z } from "zod";
import { Paths } from "../../../host/os/mod.ts";
import { dataJson, NodeName, Nothing } from "../input.ts";
import type { Right } from "../permissions.ts";
import { type CallerWorld, Refusal, Route } from "../route.ts";
import { form } from "./form.ts";
import { unitState } from "./unit-state.ts";

/** Names in `check_host`, and the units behind them. */
const UNITS: Record<string, string> = {
  pacemaker: "pacemaker",
  pacemaker_remote: "pacemaker_remote",
  corosync: "corosync",
  pcsd: "pcsd",
  sbd: "sbd",
  qdevice: "corosync-qdevice",
  booth: "booth",
};

const VERSIONS: Record<string, string[]> = {
  pacemaker: ["pacemakerd", "--version"],
  corosync: ["corosync", "-v"],
};

async function version(world: CallerWorld, name: string): Promise<string | null> {
  if (name === "pcsd") return world.version;
  const command = VERSIONS[name];
  if (command === undefined) return null;
  const { code, stdout } = await world.run(command);
  return code === 0 ? (/\d+(\.\d+)+/.exec(stdout)?.[0] ?? null) : null;
}

const checkHost = new Route(form, {
  right: "read",
  input: Nothing,
  async handle(world) {
    const states = Object.entries(UNITS).map(async ([name, unit]) => {
      const state = await unitState(world, unit);
      return [name, { ...state, version: state.installed ? await version(world, name) : null }];
    });
    const services = Object.fromEntries(await Promise.all(states)) as Record<string, object>;
    const files = ["/etc/corosync/corosync.conf", "/var/lib/pacemaker/cib/cib.xml"];
    const exists = files.some((file) => world.disk.read(world.path(file)) !== null);
    return { services, cluster_configuration_exists: exists };
  },
});

/** Not a route of the original: whether this cluster node is known to run no resources. A remote node cannot tell. */
const checkStopped = new Route(form, {
  right: "read",
  input: Nothing,
  handle({ disk, path }) {
    const exists = (file: string): boolean => disk.read(path(file)) !== null;
    return { stopped: exists(Paths.corosyncConf) && !exists(Paths.engineMarker) };
  },
});

/** Which services a peer may command, and how. */
const Actions = z.record(
  z.string(),
  z.object({
    type: z.literal("service_command"),
    service: z.enum(["pacemaker_remote", "booth", "pacemaker", "corosync", "sbd", "sbd_remote"]),
    command: z.enum(["start", "stop", "enable", "disable"]),
  }),
);

const manageServices = new Route(form, {
  right: "write",
  input: dataJson(Actions),
  async handle(world, wanted) {
    const actions: Record<string, { code: string; message: string }> = {};
    for (const [id, action] of Object.entries(wanted)) {
      const done = await world.run(["systemctl", action.command, `${action.service}.service`]);
      actions[id] = { code: done.code === 0 ? "success" : "fail", message: done.stderr.trim() };
    }
    return { actions };
  },
});

const ClusterVerb = z.object({
  component: z
    .string()
    .default("")
    .transform((list) => list.toLowerCase().split(",").filter(Boolean))
    .pipe(z.array(z.enum(["pacemaker", "corosync"]))),
  force: z.string().optional(),
  all: z.string().optional(),
  name: NodeName.optional(),
});

/** `cluster_start` and the like are the pcs commands, for this node, the named one or all. */
function clusterVerb(verb: string, right: Right): Route {
  return new Route(form, {
    right,
    input: ClusterVerb,
    async handle(world, { component, force, all, name }) {
      const nodes = [...(all === "1" ? ["--all"] : []), ...(name === undefined ? [] : [name])];
      if (name !== undefined && (verb === "destroy" || component.length > 0))
        throw new Refusal(
          `This request cannot be forwarded: send it to ${name} itself, without 'name'`,
        );
      const options = component.map((each) => `--${each}`);
      if (force !== undefined) options.push("--force");
      const done = await world.run(["pcs", "cluster", verb, ...options, ...nodes]);
      if (done.code !== 0) throw new Refusal(done.stdout + done.stderr);
      return done.stdout + done.stderr;
    },
  });
}

export const serviceCommands: Record<string, Route> = {
  check_host: checkHost,
  check_stopped: checkStopped,
  manage_services: manageServices,
  cluster_start: clusterVerb("start", "write"),
  cluster_stop: clusterVerb("stop", "write"),
  cluster_enable: clusterVerb("enable", "write"),
  cluster_disable: clusterVerb("disable", "write"),
  cluster_destroy: clusterVerb("destroy", "full"),
};
