import {
  CLUSTER_OPTIONS,
  FENCING_OPTIONS,
  type KnownOption,
  PRIMITIVE_META,
  RENAMED_OPTIONS,
  UNLISTED_OPTIONS,
} from "../../../internal/foundations/cib/mod.ts";

export interface OptionList {
  /** Name of the list in XML. */
  id: string;
  title: string;
  about: string;
  options: readonly KnownOption[];
  /** Second names, and muster's own options. They are listed with `--all` in XML, where pcs and crmsh look up what is valid. */
  aliases?: readonly KnownOption[];
}

export const OPTION_LISTS: Record<string, OptionList> = {
  cluster: {
    id: "cluster-options",
    title: "Pacemaker cluster options",
    about: "Properties of the whole cluster, set in cluster_property_set within crm_config.",
    options: CLUSTER_OPTIONS.filter((option) => !("own" in option)),
    aliases: UNLISTED_OPTIONS,
  },
  primitive: {
    id: "primitive-meta",
    title: "Primitive meta-attributes",
    about: "Meta-attributes of primitive resources",
    options: PRIMITIVE_META,
  },
  fencing: {
    id: "fence-attributes",
    title: "Fencing resource common parameters",
    about: "Parameters that every fence device has, whatever its agent: the cluster reads them.",
    options: FENCING_OPTIONS,
  },
};

/** The cluster options that Pacemaker's daemons other than the scheduler read. */
const OPTIONS_BY_DAEMON: Record<string, readonly string[]> = {
  "pacemaker-based": ["enable-acl", "cluster-ipc-limit"],
  "pacemaker-controld": [
    "dc-version",
    "cluster-infrastructure",
    "cluster-name",
    "dc-deadtime",
    "cluster-recheck-interval",
    "fence-reaction",
    "election-timeout",
    "shutdown-escalation",
    "join-integration-timeout",
    "join-finalization-timeout",
    "transition-delay",
    "stonith-watchdog-timeout",
    "watchdog-lease",
    "independent-recovery",
    "stonith-max-attempts",
    "load-threshold",
    "node-action-limit",
  ],
};

/** The options that one of Pacemaker's daemons describes, such as `pacemaker-controld`. */
export function daemonOptionList(daemon: string): OptionList {
  if (daemon === "pacemaker-fenced") return { ...OPTION_LISTS["fencing"]!, id: daemon };
  const own = CLUSTER_OPTIONS.filter(({ name }) => daemonOf(name) === daemon);
  const newNames = own.map((option) => ("newName" in option ? option.newName : null));
  const renamed = RENAMED_OPTIONS.filter(({ name }) => newNames.some((each) => each === name));
  return { ...OPTION_LISTS["cluster"]!, id: daemon, options: [...own, ...renamed] };
}

function daemonOf(option: string): string {
  const found = Object.entries(OPTIONS_BY_DAEMON).find(([, names]) => names.includes(option));
  return found?.[0] ?? "pacemaker-schedulerd";
}
