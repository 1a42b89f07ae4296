/** What a cluster of Corosync and Pacemaker can have in use, and muster cannot do. */
import { newerCibWarnings, schemaNumber, upgradeCib } from "../../foundations/cib/mod.ts";
import {
  confWarnings,
  DEVICE_CANNOT_VOTE,
  lastValue,
  optionValue,
  readConfUnresolved,
  sectionsNamed,
  unsupportedLink,
} from "../../foundations/corosync-conf/mod.ts";
import { mentions } from "./mentions.ts";
import { OTHER_PROGRAM_CHECKS } from "./other-programs.ts";
import { PACEMAKER_2_CHECKS } from "./pacemaker-2.ts";
import { configuredResources, resourcesUsing } from "./resources.ts";
import { SBD_CHECKS } from "./sbd.ts";
import type { Check, Facts } from "./types.ts";

/** The daemons that Pacemaker 1.1 to 3.0 starts below `pacemakerd`. */
const PACEMAKER_PROCESSES =
  /\b(pacemaker-(attrd?|based|contr(old)?|execd|fenced?|sched(ulerd)?)|crmd|lrmd|stonithd|(?<!pacemaker\/)pengine)\b/;
const MISSING_TOOLS = /\bcorosync-xmlproc\b/;

export const TAKE_OVER_CHECKS: readonly Check<Facts>[] = [
  {
    id: "quorum-device",
    title: "a quorum device that cannot vote",
    basis: "computed",
    severity: "critical",
    effect: "Its votes are expected but never cast: the loss of one node can stop all services.",
    next: "Correct it with 'pcs quorum device update', or run 'pcs quorum device remove'.",
    find: ({ corosyncConf }) =>
      (corosyncConf === null ? [] : confWarnings(corosyncConf))
        .filter((text) => text.startsWith(DEVICE_CANNOT_VOTE))
        .map(sentence),
  },
  ...SBD_CHECKS,
  {
    id: "dlm-in-use",
    title: "DLM locks that are in use under Corosync",
    basis: "observed",
    severity: "critical",
    effect:
      "dlm_controld exits when its Corosync stops. " +
      "If the cluster is stopped in maintenance mode now, this node has to be rebooted.",
    next:
      "Disable the clone that contains 'controld' before the take-over, and enable it afterwards. " +
      "See 'muster help shared-file-systems'.",
    find: (facts) => facts.foreignLockspaces.map((name) => `The lockspace ${name} is active.`),
  },
  {
    id: "dlm",
    title: "OCFS2, or shared LVM with clvmd",
    basis: "computed",
    severity: "warning",
    effect:
      "muster serves the libraries that these need, but has been tried only with GFS2 and lvmlockd.",
    next: "Try it on a test cluster first. See 'muster help shared-file-systems'.",
    find: (facts) => [
      ...resourcesUsing(facts, /^ocf:[^:]+:(o2cb|clvmd?|cmirrord)$/),
      ...configuredResources(facts)
        .filter(({ parameters }) => parameters["fstype"] === "ocfs2")
        .map(({ id }) => `Resource ${id} mounts a file system of type ocfs2.`),
    ],
  },
  {
    id: "corosync-client",
    title: "another program that uses Corosync's libraries, such as Proxmox's",
    basis: "observed",
    severity: "warning",
    effect: "muster serves Corosync's libraries, but has not been tried with this program.",
    next: "Try it on a test cluster first. See 'muster help shared-file-systems'.",
    find: (facts) => enabled(facts, ["pve-cluster.service", "sheepdog.service"]),
  },
  {
    id: "corosync-2-file",
    title:
      "a corosync.conf of Corosync 2: `udp` or `udpu` with encryption or two rings, no node ids, or no node list",
    basis: "computed",
    severity: "critical",
    effect: "This is a file of Corosync 2. Like Corosync 3, muster does not start with it.",
    next:
      "While the cluster is stopped, set 'transport: knet' on all nodes, remove 'rrp_mode', " +
      "and give each node a 'name', a 'nodeid' and a 'ring0_addr' in the 'nodelist'.",
    find: corosync2Settings,
  },
  {
    id: "corosync-conf-refused",
    title: "any other corosync.conf that muster refuses, such as one with SCTP",
    basis: "computed",
    severity: "critical",
    effect: "muster does not start with this file.",
    next: "While the cluster is stopped, correct the file on all nodes.",
    find: (facts) => {
      if (facts.corosyncConf === null || corosync2Settings(facts).length > 0) return [];
      const read = readConfUnresolved(facts.corosyncConf);
      const why = read.ok ? unsupportedLink(read.value) : read.error.message;
      return why === null ? [] : [sentence(`corosync.conf: ${why}`)];
    },
  },
  {
    id: "cib-schema",
    title:
      "a CIB whose `validate-with` is missing, `pacemaker-next`, or later than `pacemaker-4.0`",
    basis: "computed",
    severity: "critical",
    effect: "muster cannot validate this CIB, so its tools and its scheduler do not work with it.",
    next:
      "While Pacemaker still runs, name a schema up to pacemaker-4.0 that the CIB fits, such as with: " +
      `cibadmin --modify --xml-text '<cib validate-with="pacemaker-3.0"/>'`,
    find: ({ cib }) => {
      const name = cib?.get("validate-with") ?? null;
      if (cib === null || name === "none" || schemaNumber(name) !== null) return [];
      return [name === null ? "The CIB names no schema." : `The CIB has the schema ${name}.`];
    },
  },
  {
    id: "fence-plugin",
    about: "fencing",
    title: "a fence plugin of cluster-glue, such as `external/ipmi`",
    basis: "computed",
    severity: "critical",
    effect: "muster cannot run the fence plugins of cluster-glue, so fencing with them fails.",
    next: "Use an agent of the package fence-agents, such as fence_ipmilan for external/ipmi.",
    find: (facts) => resourcesUsing(facts, /^stonith:(fence_legacy$|(?!fence_|external\/sbd$))/),
  },
  {
    id: "dropped-by-pacemaker-3",
    title:
      "resources of the classes `nagios` and `upstart`, bundles with `rkt`, and the agents `pingd`, `o2cb` and `SystemHealth`",
    basis: "computed",
    severity: "critical",
    effect: "Like Pacemaker 3.0, muster does not run these parts of an older configuration.",
    next: "Replace them before the take-over. A systemd or OCF resource can replace most.",
    find: ({ cib }) => {
      const dropped = resourcesUsing({ cib }, /^ocf:pacemaker:(pingd|o2cb|SystemHealth)$/);
      if (cib === null) return dropped;
      upgradeCib(cib, ({ level, text }) => {
        if (level === "warning" && /^Dropping (bundle )?resource /.test(text))
          dropped.push(sentence(text));
      });
      return dropped;
    },
  },
  ...PACEMAKER_2_CHECKS,
  {
    id: "suse-agent",
    title: "SUSE's `ocf:pacemaker:NodeUtilization`",
    basis: "computed",
    severity: "critical",
    effect:
      "That name is a link which is removed with SUSE's package of Pacemaker, so the resource fails.",
    next: "Create the resource again with ocf:heartbeat:NodeUtilization, which is the same agent.",
    find: (facts) => resourcesUsing(facts, /^ocf:pacemaker:NodeUtilization$/),
  },
  {
    id: "fips",
    title: "a machine in FIPS mode",
    basis: "observed",
    severity: "warning",
    effect:
      "muster's ring, pcsd and quorum device bring their own cryptography, which is not validated and ignores the system's crypto policy.",
    next: "If you must comply with FIPS 140, keep Corosync and Pacemaker.",
    find: ({ fips }) => (fips === true ? ["The kernel is in FIPS mode."] : []),
  },
  {
    id: "corosync-option",
    title: "an option in corosync.conf that has no effect",
    basis: "computed",
    severity: "warning",
    effect: "The cluster runs, but not as the file says.",
    next: "Correct or remove these options on all nodes.",
    find: ({ corosyncConf }) =>
      (corosyncConf === null ? [] : confWarnings(corosyncConf))
        .filter((text) => !text.startsWith(DEVICE_CANNOT_VOTE))
        .map(sentence),
  },
  {
    id: "newer-cib",
    title: "settings of a newer Pacemaker",
    basis: "computed",
    severity: "warning",
    effect: "The CIB comes from a newer Pacemaker, and muster ignores what it does not know.",
    next: "Make sure that the cluster does not depend on these settings, and remove them.",
    find: ({ cib }) => (cib === null ? [] : newerCibWarnings(cib).map(sentence)),
  },
  {
    id: "remote-cib",
    title: "`remote-tls-port` or `remote-clear-port`",
    basis: "computed",
    severity: "warning",
    effect:
      "muster does not listen there, so tools that use CIB_server or CIB_port cannot connect.",
    next: "Run those tools through ssh, or use the API ('muster help api'). Then remove the attribute.",
    find: ({ cib }) =>
      ["remote-tls-port", "remote-clear-port"]
        .filter((name) => Number(cib?.get(name)) > 0)
        .map((name) => `The CIB sets ${name} to ${cib?.get(name)}.`),
  },
  {
    id: "missing-unit",
    title: "an enabled unit that muster does not ship",
    basis: "observed",
    severity: "warning",
    effect: "muster has these programs but no units for them, and sends no SNMP traps.",
    next: "Write units of your own in /etc/systemd/system, or use alerts ('pcs alert').",
    find: (facts) =>
      enabled(facts, ["corosync-notifyd.service", "crm_mon.service"], facts.ownUnits),
  },
  ...OTHER_PROGRAM_CHECKS,
  {
    id: "process-monitoring",
    title: "monitoring that looks for Pacemaker's processes",
    basis: "observed",
    severity: "warning",
    effect:
      "muster runs as the two processes corosync and pacemakerd, " +
      "so monitoring that looks for Pacemaker's other processes reports a failure.",
    next: "Look for pacemakerd, or use the exit code of 'crm_mon -1'.",
    find: (facts) => mentions(facts.monitoringFiles, PACEMAKER_PROCESSES),
  },
  {
    id: "missing-tool",
    title: "a script that calls a tool which muster lacks",
    basis: "observed",
    severity: "warning",
    effect: "muster does not have this command.",
    next: "Change the script so that it edits corosync.conf directly, or with pcs.",
    find: (facts) => mentions(facts.monitoringFiles, MISSING_TOOLS),
  },
];

/** What Corosync 2 allowed, and Corosync 3 refuses or allows only with knet. */
function corosync2Settings({ corosyncConf: conf }: Facts): string[] {
  if (conf === null) return [];
  const read = readConfUnresolved(conf);
  // The ring finds its own node in the list, whatever the transport.
  if (read.ok) return read.value.nodes.length === 0 ? ["corosync.conf has no node list."] : [];
  const totem = (name: string): string | null => lastValue(conf, "totem", name);
  const transport = totem("transport");
  const nodes = sectionsNamed(conf, "nodelist").flatMap((list) => sectionsNamed(list, "node"));
  const lacks = (name: string): boolean => nodes.some((node) => optionValue(node, name) === null);
  // Corosync 2 took multicast where no transport was named, and derived the node ids.
  if (transport === null)
    return lacks("nodeid") ? ["corosync.conf names no transport, and a node has no nodeid."] : [];
  if (!["udp", "udpu"].includes(transport)) return [];
  const encrypts = totem("secauth") === "on" || (totem("crypto_hash") ?? "none") !== "none";
  const twoRings = nodes.some((node) => optionValue(node, "ring1_addr") !== null);
  return [
    ...(encrypts ? [`corosync.conf asks for encryption with the transport ${transport}.`] : []),
    ...(twoRings ? [`corosync.conf has two rings with the transport ${transport}.`] : []),
  ];
}

function enabled({ enabledUnits }: Facts, units: string[], except: string[] = []): string[] {
  return units
    .filter((unit) => enabledUnits.includes(unit) && !except.includes(unit))
    .map((unit) => `${unit} is enabled.`);
}

function sentence(text: string): string {
  return text.endsWith(".") ? text : `${text}.`;
}
