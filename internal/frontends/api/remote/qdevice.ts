/** The routes by which pcs sets up a quorum device: on the arbitrator, and on each node. */
import { z } from "zod";
import { ARBITRATOR_CERTIFICATES } from "../../../ring/qdevice/mod.ts";
import { Nothing, Text, Word } from "../input.ts";
import { type CallerWorld, Refusal, Route } from "../route.ts";
import { form } from "./form.ts";
import { unitState } from "./unit-state.ts";

const DONE = { enable: "enabled", disable: "disabled", start: "started", stop: "stopped" };

/** Runs a program. What it complains of becomes the refusal. */
async function must(world: CallerWorld, argv: string[], stdin = ""): Promise<string> {
  const { code, stderr } = await world.run(argv, stdin);
  if (code !== 0) throw new Refusal(stderr.replace(/^Error: /, "").trim());
  return "";
}

function arbitratorFile(world: CallerWorld, name: string): string {
  const content = world.disk.read(world.path(`${ARBITRATOR_CERTIFICATES}/${name}`));
  if (content !== null) return content.toBase64();
  throw new Refusal(
    "This host is not set up as a quorum device: run 'pcs qdevice setup model net --enable --start' on it",
  );
}

/** The daemon is enabled or started only where the ring is. */
function service(verb: keyof typeof DONE, requires?: "enabled" | "running"): Route {
  return new Route(form, {
    right: "write",
    input: Nothing,
    async handle(world) {
      if (requires !== undefined && !(await unitState(world, "corosync"))[requires])
        return `corosync is not ${requires}, skipping`;
      await must(world, ["systemctl", verb, "corosync-qdevice.service"]);
      return `corosync-qdevice ${DONE[verb]}`;
    },
  });
}

const NET_CLIENT = ["pcs", "qdevice", "net-client"];

export const qdeviceCommands: Record<string, Route> = {
  qdevice_client_enable: service("enable", "enabled"),
  qdevice_client_disable: service("disable"),
  qdevice_client_start: service("start", "running"),
  qdevice_client_stop: service("stop"),
  qdevice_net_get_ca_certificate: new Route(form, {
    right: "read",
    input: Nothing,
    handle: (world) => arbitratorFile(world, "qnetd-cacert.crt"),
  }),
  qdevice_net_sign_node_certificate: new Route(form, {
    right: "write",
    input: z.object({ certificate_request: Text, cluster_name: Word }),
    async handle(world, { certificate_request: request, cluster_name: name }) {
      await must(world, ["corosync-qnetd-certutil", "-s", "-c", "-", "-n", name], request);
      return arbitratorFile(world, `cluster-${name}.crt`);
    },
  }),
  qdevice_net_client_init_certificate_storage: new Route(form, {
    right: "write",
    input: z.object({ ca_certificate: Text }),
    handle: (world, input) => must(world, [...NET_CLIENT, "setup"], input.ca_certificate),
  }),
  qdevice_net_client_import_certificate: new Route(form, {
    right: "write",
    input: z.object({ certificate: Text }),
    handle: (world, input) => must(world, [...NET_CLIENT, "import-certificate"], input.certificate),
  }),
  qdevice_net_client_destroy: new Route(form, {
    right: "write",
    input: Nothing,
    handle: (world) => must(world, [...NET_CLIENT, "destroy"]),
  }),
  /** Not in the original. An arbitrator that is already set up keeps its certificates. */
  init_arbitrator: new Route(form, {
    right: "full",
    input: Nothing,
    async handle(world) {
      if (world.disk.read(world.path(`${ARBITRATOR_CERTIFICATES}/qnetd-cacert.crt`)) === null)
        await must(world, ["pcs", "qdevice", "setup", "model", "net"]);
      await must(world, ["pcs", "qdevice", "enable", "net"]);
      return must(world, ["pcs", "qdevice", "start", "net"]);
    },
  }),
  /** Not in the original: whether the arbitrator of that file accepts this node. */
  qdevice_net_client_check: new Route(form, {
    right: "full",
    input: z.object({ corosync_conf: Text, node_id: z.string().regex(/^\d+$/) }),
    handle: (world, input) =>
      must(world, ["corosync-qdevice", "-t", input.node_id], input.corosync_conf),
  }),
};
