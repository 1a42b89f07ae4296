import { z } from "zod";
import { settingsText } from "../../../foundations/base/mod.ts";
import { isPair } from "../certificate-pair.ts";
import { dataJson, json, Nothing } from "../input.ts";
import { KnownHostSchema } from "../known-hosts.ts";
import { type CallerWorld, Refusal, Route } from "../route.ts";
import { form } from "./form.ts";

const Change = z.object({
  known_hosts_add: z.record(z.string(), KnownHostSchema),
  known_hosts_remove: z.array(z.string()),
});

const knownHostsChange = new Route(form, {
  right: "full",
  input: dataJson(Change),
  handle(world, change) {
    world.knownHosts.change(change.known_hosts_add, change.known_hosts_remove);
    return "";
  },
});

function clusterName(world: CallerWorld): string | null {
  const bytes = world.disk.read(world.path("/etc/corosync/corosync.conf"));
  if (bytes === null) return null;
  return /^\s*cluster_name\s*:\s*(.+?)\s*$/m.exec(settingsText(bytes))?.[1] ?? "";
}

function configText(world: CallerWorld, name: string): string | null {
  if (name === "known-hosts") return world.knownHosts.text();
  const bytes = world.disk.read(world.path("/var/lib/pcsd/pcs_settings.conf"));
  return bytes === null ? null : new TextDecoder().decode(bytes);
}

const getConfigs = new Route(form, {
  right: "full",
  input: z.object({ cluster_name: z.string().optional() }),
  handle(world, { cluster_name }) {
    const own = clusterName(world);
    if (own === null || own === "")
      return { status: "not_in_cluster", cluster_name: "", configs: {} };
    if (own !== cluster_name) {
      return { status: "wrong_cluster_name", cluster_name: own, configs: {} };
    }
    const configs: Record<string, object> = {};
    for (const name of ["known-hosts", "pcs_settings.conf"]) {
      const text = configText(world, name);
      if (text !== null) configs[name] = { type: "file", text };
    }
    return { status: "ok", cluster_name: own, configs };
  },
});

const Configs = z.object({
  cluster_name: z.string(),
  force: z.boolean().catch(false),
  configs: z.record(z.string(), z.object({ type: z.string(), text: z.string() })),
});

const setConfigs = new Route(form, {
  right: "full",
  input: z.object({ configs: json(Configs) }),
  handle(world, { configs: given }) {
    const own = clusterName(world);
    if (own !== null && own !== "" && own !== given.cluster_name) {
      return { status: "wrong_cluster_name", result: {} };
    }
    const result: Record<string, string> = {};
    for (const [name, config] of Object.entries(given.configs)) {
      if (name === "known-hosts")
        result[name] = world.knownHosts.offer(config.text, world.nowMs(), given.force);
      else if (name === "pcs_settings.conf")
        result[name] = world.permissions.offer(config.text, given.force);
      else result[name] = "not_supported";
    }
    return { status: "ok", result };
  },
});

const setCerts = new Route(form, {
  right: "full",
  input: z.object({ ssl_cert: z.string().default(""), ssl_key: z.string().default("") }),
  handle(world, { ssl_cert: certificate, ssl_key: key }) {
    if (!isPair(certificate, key)) {
      throw new Refusal("Certificate and key do not match, or are not in PEM format");
    }
    world.disk.writeAtomic(world.path("/var/lib/pcsd/pcsd.crt"), certificate, 0o600);
    world.disk.writeAtomic(world.path("/var/lib/pcsd/pcsd.key"), key, 0o600);
    world.reloadCertificate();
    return "success";
  },
});

export const syncCommands: Record<string, Route> = {
  known_hosts_change: knownHostsChange,
  get_cluster_known_hosts: new Route(form, {
    right: "full",
    input: Nothing,
    handle: (world) => world.knownHosts.hosts(),
  }),
  get_configs: getConfigs,
  set_configs: setConfigs,
  set_certs: setCerts,
};
