import type { Noun, Route } from "../frame/route.ts";

const links = () => import("../nodes/links.ts");
const membership = () => import("../nodes/membership.ts");
const keys = () => import("../nodes/keys.ts");
const linkRemove: Route = { run: async () => (await links()).linkRemove };
const nodeRemove: Route = { run: async () => (await membership()).nodeRemove };
const removeRemote: Route = {
  run: async () => (await import("../cluster/remote-node.ts")).nodeRemoveRemote,
};
const removeGuest: Route = {
  run: async () => (await import("../cluster/guest-node.ts")).nodeRemoveGuest,
};

const config: Route = {
  default: "show",
  words: {
    show: {
      run: async () => (await import("../cluster/config.ts")).configShow,
      usage: [
        {
          synopsis: "config [show] [--output-format <cmd|json|text>] [--corosync_conf <path>]",
          about: "Shows the configuration of Corosync: nodes, links, transport, totem, quorum.",
        },
      ],
    },
    update: {
      run: async () => (await import("../cluster/config.ts")).configUpdate,
      usage: [
        {
          synopsis:
            "config update [transport <option>=<value>...] [compression <option>=<value>...] " +
            "[crypto <option>=<value>...] [totem <option>=<value>...] [--corosync_conf <path>] " +
            "[--skip-offline]",
          about:
            "Changes options of Corosync. An empty value removes an option, so that Corosync's " +
            "own default applies.",
        },
      ],
    },
    uuid: {
      words: {
        generate: {
          run: async () => (await import("../cluster/config.ts")).uuidGenerate,
          usage: [
            {
              synopsis: "config uuid generate [--force] [--corosync_conf <path>] [--skip-offline]",
              about: "Generates a new UUID for the cluster.",
            },
          ],
        },
      },
    },
  },
};

const node: Route = {
  words: {
    add: {
      run: async () => (await membership()).nodeAdd,
      usage: [
        {
          synopsis:
            "node add <node name> [addr=<address>]... [watchdog=<path>] [device=<path>]... " +
            "[--start [--wait[=<n>]]] [--enable] [--no-watchdog-validation]",
          about: "Makes a machine a node of this cluster.",
        },
      ],
    },
    "add-guest": {
      run: async () => (await import("../cluster/guest-node.ts")).nodeAddGuest,
      usage: [
        {
          synopsis: "node add-guest <node name> <resource id> [options] [--wait[=<n>]]",
          about:
            "Turns a resource, such as a virtual machine, into a guest node. Options: remote-addr, " +
            "remote-port (3121), remote-connect-timeout (60s).",
        },
      ],
    },
    "add-outside": {
      run: async () => (await import("../nodes/outside.ts")).nodeAddOutside,
      hidden: true,
    },
    "add-remote": {
      run: async () => (await import("../cluster/remote-node.ts")).nodeAddRemote,
      usage: [
        {
          synopsis:
            "node add-remote <node name> [<address>] [options] [op <action> <options>...] " +
            "[meta <options>] [--no-default-ops] [--wait[=<n>]]",
          about:
            "Adds a machine that runs pacemaker_remote. Options: port (3121), reconnect_interval.",
        },
      ],
    },
    clear: {
      run: async () => (await membership()).nodeClear,
      usage: [
        {
          synopsis: "node clear <node name>",
          about: "Removes all records of a node that is no longer in the cluster.",
        },
      ],
    },
    delete: nodeRemove,
    "delete-guest": removeGuest,
    "delete-remote": removeRemote,
    remove: nodeRemove,
    "remove-guest": removeGuest,
    "remove-remote": removeRemote,
    "rename-corosync": {
      run: async () => (await import("../cluster/rename.ts")).nodeRenameCorosync,
      usage: [
        {
          synopsis: "node rename-corosync <old name> <new name> [--skip-offline]",
          about:
            "Renames a node in corosync.conf. The cluster must be stopped, and pcs must know the new name ('pcs host auth').",
        },
      ],
    },
    "rename-cib": {
      run: async () => (await import("../cluster/rename-cib.ts")).nodeRenameCib,
      usage: [
        {
          synopsis: "node rename-cib <old name> <new name> [--force]",
          about:
            "Replaces a node's name in location constraints, rules, fencing levels, pcmk_host_list and pcmk_host_map. Run it after rename-corosync, when the cluster runs again.",
        },
      ],
    },
  },
  usage: [
    { synopsis: "node delete <node name>...", about: "Takes nodes out of the cluster." },
    { synopsis: "node remove <node name>...", about: "Takes nodes out of the cluster." },
    {
      synopsis: "node delete-guest <node or resource>",
      about: "Makes a guest node a plain resource again.",
    },
    {
      synopsis: "node remove-guest <node or resource>",
      about: "Makes a guest node a plain resource again.",
    },
    {
      synopsis: "node delete-remote <node or resource> [--no-stop]",
      about: "Takes a remote node out of the cluster.",
    },
    {
      synopsis: "node remove-remote <node or resource> [--no-stop]",
      about: "Takes a remote node out of the cluster.",
    },
  ],
};

export const cluster: Noun = {
  words: {
    setup: {
      run: async () => (await import("../cluster/setup.ts")).clusterSetup,
      usage: [
        {
          synopsis:
            "setup <cluster name> (<node name> [addr=<address>]...)... " +
            "[transport knet|udp|udpu [<option>=<value>...] [link <option>=<value>...]... " +
            "[compression <option>=<value>...] [crypto <option>=<value>...]] " +
            "[totem <option>=<value>...] [quorum <option>=<value>...] [--no-cluster-uuid] " +
            "([--corosync_conf <path> [--overwrite]] | [--enable] [--start [--wait[=<n>]]] " +
            "[--no-keys-sync])",
          about:
            "Creates a cluster of these nodes. With --corosync_conf, only that file is written.",
        },
      ],
    },
    config,
    authkey: {
      words: { corosync: { run: async () => (await keys()).authkeyCorosync } },
      usage: [{ synopsis: "authkey corosync [<path>]", about: "Renews the authkey of Corosync." }],
    },
    sync: {
      default: "corosync",
      complete: ["corosync"],
      words: {
        corosync: { run: async () => (await import("../nodes/distribute.ts")).clusterSync },
      },
      usage: [
        { synopsis: "sync [corosync]", about: "Sends this node's corosync.conf to all nodes." },
      ],
    },
    status: {
      run: async () => (await import("../status/cluster.ts")).clusterStatus,
      usage: [{ synopsis: "status", about: "Shows what the cluster is doing, in short." }],
    },
    auth: {
      run: async () => (await keys()).clusterAuth,
      usage: [
        {
          synopsis: "auth [-u <user>] [-p <password>]",
          about: "Authenticates to all nodes of this cluster.",
        },
      ],
    },
    start: {
      run: async () => (await import("../nodes/start.ts")).clusterStart,
      usage: [
        {
          synopsis: "start [--all | <node>...] [--wait[=<n>]]",
          about: "Starts the cluster on this node, on all or on some.",
        },
      ],
    },
    stop: {
      run: async () => (await import("../nodes/stop.ts")).clusterStop,
      usage: [
        {
          synopsis: "stop [--all | <node>...]",
          about: "Stops the cluster on this node, on all or on some.",
        },
      ],
    },
    kill: {
      run: async () => (await import("../nodes/destroy.ts")).clusterKill,
      usage: [
        {
          synopsis: "kill",
          about: "Kills all cluster processes on this node, without stopping resources.",
        },
      ],
    },
    enable: {
      run: async () => (await import("../nodes/enable.ts")).clusterEnable,
      usage: [
        { synopsis: "enable [--all | <node>...]", about: "Starts the cluster when nodes boot." },
      ],
    },
    disable: {
      run: async () => (await import("../nodes/enable.ts")).clusterDisable,
      usage: [
        {
          synopsis: "disable [--all | <node>...]",
          about: "Does not start the cluster when nodes boot.",
        },
      ],
    },
    cib: {
      run: async () => (await import("../cluster/cib.ts")).clusterCib,
      usage: [
        {
          synopsis: "cib [<file>] [scope=<scope> | --config]",
          about: "Prints the CIB or one section of it, or writes that to a file.",
        },
      ],
    },
    "cib-push": {
      run: async () => (await import("../cluster/cib.ts")).clusterCibPush,
      usage: [
        {
          synopsis:
            "cib-push <file> [--wait[=<n>]] [diff-against=<file> | scope=<scope> | --config]",
          about:
            "Replaces the CIB with a file. With diff-against only what differs between the " +
            "two files is changed, so other changes made meanwhile survive: prefer that.",
        },
      ],
    },
    "cib-upgrade": {
      run: async () => (await import("../cluster/cib.ts")).clusterCibUpgrade,
      usage: [{ synopsis: "cib-upgrade", about: "Upgrades the CIB to the newest schema." }],
    },
    edit: {
      run: async () => (await import("../cluster/cib.ts")).clusterEdit,
      usage: [
        {
          synopsis: "edit [scope=<scope> | --config] [--wait[=<n>]]",
          about: "Opens the CIB in the editor named by $EDITOR and pushes what was changed.",
        },
      ],
    },
    link: {
      words: {
        add: { run: async () => (await links()).linkAdd },
        delete: linkRemove,
        remove: linkRemove,
        update: { run: async () => (await links()).linkUpdate },
      },
      usage: [
        {
          synopsis: "link add <node name>=<address>... [options <option>=<value>...]",
          about: "Adds a link between the nodes.",
        },
        { synopsis: "link delete <linknumber>...", about: "Removes links between the nodes." },
        { synopsis: "link remove <linknumber>...", about: "Removes links between the nodes." },
        {
          synopsis:
            "link update <linknumber> [<node name>=<address>...] [options <option>=<value>...]",
          about: "Changes addresses or options of a link.",
        },
      ],
    },
    node,
    uidgid: {
      run: async () => (await import("../cluster/uidgid.ts")).clusterUidgid,
      complete: ["add", "delete", "remove"],
      usage: [
        {
          synopsis: "uidgid",
          about: "Shows who may talk to Corosync.",
        },
        {
          synopsis: "uidgid add [uid=<uid>] [gid=<gid>]",
          about: "Lets a user or group talk to Corosync.",
        },
        {
          synopsis: "uidgid delete | remove [uid=<uid>] [gid=<gid>]",
          about: "Revokes the access of a user or group to Corosync.",
        },
      ],
    },
    corosync: {
      run: async () => (await import("../cluster/local.ts")).clusterCorosync,
      usage: [{ synopsis: "corosync [<node>]", about: "Prints the corosync.conf." }],
    },
    reload: {
      complete: ["corosync"],
      run: async () => (await import("../cluster/local.ts")).clusterReload,
      usage: [
        { synopsis: "reload corosync", about: "Makes the running Corosync read its file again." },
      ],
    },
    destroy: {
      run: async () => (await import("../nodes/destroy.ts")).clusterDestroy,
      usage: [
        {
          synopsis: "destroy [--all]",
          about: "Stops the cluster and permanently removes its configuration.",
        },
      ],
    },
    verify: {
      run: async () => (await import("../cluster/verify.ts")).clusterVerify,
      usage: [{ synopsis: "verify [--full]", about: "Looks for errors in the CIB." }],
    },
    report: {
      run: async () => (await import("../cluster/report.ts")).clusterReport,
      usage: [
        {
          synopsis: 'report [--from "YYYY-M-D H:M:S" [--to "YYYY-M-D H:M:S"]] [--overwrite] <dest>',
          about: "Packs logs and configuration for a support case.",
        },
      ],
    },
    remove_nodes_from_cib: {
      run: async () => (await import("../nodes/remove-from-cib.ts")).removeNodesFromCib,
      hidden: true,
    },
    rename: {
      run: async () => (await import("../cluster/rename.ts")).clusterRename,
      usage: [
        {
          synopsis: "rename <new name> [--force] [--skip-offline]",
          about: "Gives the cluster another name. It must be stopped on all nodes.",
        },
      ],
    },
  },
};
