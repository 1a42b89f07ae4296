/** A valid input for each route of pcsd that takes one. */
const host = { dest_list: [{ addr: "127.0.0.1", port: 2224 }], token: "t" };
const hosts = JSON.stringify({ format_version: 1, data_version: 3, known_hosts: { a: host } });
const resources = { resource_or_tag_ids: ["web"] };
const disks = { original_devices: ["/dev/a"], updated_devices: ["/dev/a", "/dev/b"] };
const task = {
  command_name: "resource.enable",
  params: resources,
  options: { effective_username: "ann" },
};

export const validInputs: Record<string, object> = {
  "/remote/auth": { username: "ann", password: "right" },
  "/remote/access_revoke": { which: "eve" },
  "/remote/access_reader": { user: "eve", change: "remove" },
  "/remote/put_file": {
    data_json: { f: { type: "booth_config", name: "a.conf", data: "x", rewrite_existing: true } },
  },
  "/remote/remove_file": { data_json: { f: { type: "pcmk_remote_authkey" } } },
  "/remote/set_corosync_conf": { corosync_conf: "totem {\n cluster_name: c\n}\n" },
  "/remote/check_sbd": { watchdog: "/dev/watchdog", device_list: ["/dev/a"] },
  "/remote/check_agents": { question: { agents: ["systemd:haproxy"] } },
  "/remote/init_machine": {
    question: { names: [], watchdog: "/dev/watchdog", disks: [], agents: [] },
  },
  "/remote/watchdog_report": { question: {} },
  "/remote/init_ports": { question: { own: [], peers: [], arbitrator: null } },
  "/remote/service_output": { question: { node: "node1", resource: "web", count: 10, fromMs: 0 } },
  "/remote/check_node": { question: { node: "node1", budgetMs: 1000 } },
  "/remote/set_sbd_config": { config: "SBD_STARTMODE=always\n" },
  "/remote/manage_services": {
    data_json: { a: { type: "service_command", service: "pacemaker_remote", command: "start" } },
  },
  "/remote/cluster_stop": { component: "pacemaker", force: "1" },
  "/remote/known_hosts_change": {
    data_json: { known_hosts_add: { a: host }, known_hosts_remove: ["b"] },
  },
  "/remote/get_configs": { cluster_name: "c" },
  "/remote/set_configs": {
    configs: { cluster_name: "c", configs: { "known-hosts": { type: "file", text: hosts } } },
  },
  "/remote/remove_nodes_from_cib": { data_json: { node_list: ["node3"] } },
  "/remote/booth_set_config": { data_json: { config: { name: "booth.conf", data: "site = a" } } },
  "/remote/booth_save_files": { data_json: [{ name: "a.key", data: "a2V5", is_authfile: true }] },
  "/remote/config_restore": { tarball: "archive" },
  "/remote/set_sync_options": { sync_thread_pause: "600" },
  "/remote/cluster_add_nodes": { data_json: { nodes: [{ name: "node3" }] } },
  "/api/v1/scsi-unfence-node/v2": { node: "a", ...disks },
  "/api/v1/scsi-unfence-node-mpath/v1": { key: "1", ...disks },
  "/run_pcs": {
    command: ["cluster", "start"],
    options: ["--all", "--request-timeout", "5"],
    stdin: "",
  },
  "/api/v1/node-standby-unstandby/v1": { node_names: ["a"], standby: true },
  "/api/v1/node-maintenance-unmaintenance/v1": { node_names: ["a"], maintenance: true },
  "/api/v1/resource-enable/v1": resources,
  "/api/v1/resource-disable/v1": resources,
  "/api/v1/resource-manage/v1": resources,
  "/api/v1/resource-unmanage/v1": resources,
  "/api/v2/task/create": task,
  "/api/v2/task/run": task,
  "/api/v2/task/kill": { task_ident: "token-1" },
};

/** JSON for the API; elsewhere a form, with JSON for what is no text. */
export function bodyOf(path: string, input: object = validInputs[path] ?? {}): string {
  if (path.startsWith("/api/")) return JSON.stringify(input);
  const form = new URLSearchParams();
  for (const [name, value] of Object.entries(input)) {
    form.append(name, typeof value === "string" ? value : JSON.stringify(value));
  }
  return form.toString();
}
