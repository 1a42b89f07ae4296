import type { ClusterCopy } from "../../../reports/forecast/mod.ts";

/** Requests to a node's pcsd that only look. */
const READING = new Set([
  "remote/booth_get_config",
  "remote/check_auth",
  "remote/check_host",
  "remote/check_sbd",
  "remote/check_stopped",
  "remote/cluster_status_plaintext",
  "remote/get_corosync_conf",
  "remote/get_quorum_info",
  "remote/get_sbd_config",
  "remote/pacemaker_node_status",
  "remote/qdevice_net_get_ca_certificate",
]);

/** A request that would change something on another node. */
export interface TriedRequest {
  /** What the node would be asked to do, such as `put 'corosync authkey' on node2`. */
  steps: string[];
  /** What a node answers that did it. */
  body: string;
  /** What the cluster would meet by that. */
  event: ((copy: ClusterCopy) => void) | null;
  /** The corosync.conf that it would get. */
  corosyncConf: string | null;
}

const SUCCESS = JSON.stringify({ status: "success" });

type Form = Record<string, string>;

/** What a request to a node would do; null for one that only looks. */
export function tryRequest(node: string, path: string, form: Form): TriedRequest | null {
  if (READING.has(path)) return null;
  const verb = path.replace(/^remote\//, "");
  const tried = (steps: string[], body = ""): TriedRequest => ({
    steps,
    body,
    event: null,
    corosyncConf: null,
  });
  switch (verb) {
    case "auth":
      return tried([`log in to ${node} as ${form["username"] ?? ""}`], "unknown");
    case "put_file":
      return putFiles(node, form);
    case "remove_file":
      return tried(namesIn(form).map((name) => `remove '${name}' on ${node}`));
    case "manage_services": {
      const names = namesIn(form);
      const actions = Object.fromEntries(names.map((name) => [name, { code: "success" }]));
      return tried(
        names.map((name) => `run '${name}' on ${node}`),
        JSON.stringify({ actions }),
      );
    }
    case "set_corosync_conf":
      return {
        ...tried([`put corosync.conf on ${node}`]),
        corosyncConf: form["corosync_conf"] ?? null,
      };
    case "reload_corosync_conf":
      return tried(
        [`have corosync on ${node} read its configuration again`],
        JSON.stringify({ code: "reloaded" }),
      );
    case "get_reload_state":
      // The node would tell of an earlier reload, not of the one that is tried.
      return tried([]);
    case "remove_nodes_from_cib":
      return tried(
        [`take the removed nodes out of the CIB on ${node}`],
        JSON.stringify({ code: "success" }),
      );
    case "config_restore":
      return tried([`restore the backup on ${node}`], "Succeeded");
    case "cluster_add_nodes":
      return tried([`add the node to the cluster of ${node}`], SUCCESS);
    case "api/v1/scsi-unfence-node/v2":
    case "api/v1/scsi-unfence-node-mpath/v1":
      return tried([`register the SCSI key of ${node} on the added disks (unfencing)`], SUCCESS);
    case "api/v1/cluster-property-remove-name/v1":
      return tried([`remove the property cluster-name from the CIB on ${node}`], SUCCESS);
    case "cluster_start":
      return { ...tried([`start the cluster on ${node}`]), event: (copy) => copy.startNode(node) };
    case "cluster_stop":
      return {
        ...tried([`stop ${form["component"] ?? "the cluster"} on ${node}`]),
        event: (copy) => copy.stopNode(node),
      };
    case "cluster_destroy":
      return {
        ...tried([`stop the cluster on ${node} and remove its configuration`]),
        event: (copy) => copy.stopNode(node),
      };
    default:
      return tried([`${STEPS[verb] ?? `ask for '${verb}'`} on ${node}`]);
  }
}

const STEPS: Record<string, string> = {
  booth_set_config: "store the configuration and the key of booth",
  cluster_enable: "enable the start of the cluster at boot",
  cluster_disable: "disable the start of the cluster at boot",
  known_hosts_change: "store the addresses and tokens of the other nodes",
  qdevice_client_disable: "disable corosync-qdevice",
  qdevice_client_enable: "enable corosync-qdevice",
  qdevice_client_start: "start corosync-qdevice",
  qdevice_client_stop: "stop corosync-qdevice",
  qdevice_net_client_check: "try a connection to the arbitrator",
  qdevice_net_client_destroy: "remove the certificates of the quorum device",
  qdevice_net_client_import_certificate: "store the cluster's certificate",
  qdevice_net_client_init_certificate_storage: "store the CA of the arbitrator",
  qdevice_net_sign_node_certificate: "have the cluster's certificate signed",
  remove_stonith_watchdog_timeout: "remove stonith-watchdog-timeout",
  sbd_disable: "disable sbd",
  sbd_enable: "enable sbd",
  set_sbd_config: "store the configuration of sbd",
  set_stonith_watchdog_timeout_to_zero: "set stonith-watchdog-timeout to 0",
  set_certs: "store the certificate of pcsd",
};

/** Names of what a request is about: the keys of its JSON. */
function namesIn(form: Form): string[] {
  return Object.keys(JSON.parse(form["data_json"] ?? "{}") as object);
}

function putFiles(node: string, form: Form): TriedRequest {
  const given = JSON.parse(form["data_json"] ?? "{}") as Record<
    string,
    { type?: string; data?: string }
  >;
  const names = Object.keys(given);
  const conf = Object.values(given).find((file) => file.type === "corosync_conf");
  const files = Object.fromEntries(names.map((name) => [name, { code: "written" }]));
  return {
    steps: names.map((name) => `put '${name}' on ${node}`),
    body: JSON.stringify({ files }),
    event: null,
    corosyncConf: conf?.data ?? null,
  };
}
