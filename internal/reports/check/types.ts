import type { ConfSection } from "../../foundations/corosync-conf/mod.ts";
import type { Message } from "../../foundations/messages/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { CheckedKind, Finding } from "../status/mod.ts";

/** What one machine has on its disk, besides the CIB and corosync.conf. */
export interface MachineFacts {
  /** The variables of `/etc/default/sbd` and `/etc/sysconfig/sbd`. */
  sbdSettings: Record<string, string>;
  /** The systemd units that are enabled, such as `dlm.service`. */
  enabledUnits: string[];
  /** The units that the administrator has written, which no change of packages takes away. */
  ownUnits: string[];
  /** DLM's lockspaces in the kernel, unless muster's ring runs here. */
  foreignLockspaces: string[];
  /** The settings and scripts of monitoring agents and of cron. */
  monitoringFiles: { path: string; text: string }[];
  /** The scripts of the alert agents and resource agents in use, except the distribution's. */
  agentFiles?: { path: string; text: string }[];
  /** The variables of `/etc/default/pacemaker` and `/etc/sysconfig/pacemaker`. */
  pacemakerSettings?: Record<string, string>;
  fips?: boolean;
  /** muster's ring runs here. */
  usesMuster?: boolean;
  /** Before a take-over: the running programs that use Pacemaker's libraries, and that muster does not replace. */
  libraryUsers?: string[];
  hasCockpitApplication?: boolean;
}

/** For a CIB that need not belong to this machine. */
export const NO_MACHINE: MachineFacts = {
  sbdSettings: {},
  enabledUnits: [],
  ownUnits: [],
  foreignLockspaces: [],
  monitoringFiles: [],
};

/** All that the checks of one node's files may read. A file that does not exist is null. */
export interface Facts extends MachineFacts {
  cib: Element | null;
  corosyncConf: ConfSection | null;
  /** Since 1970, for cluster properties with date rules. */
  nowSeconds: number;
}

/** One place where a check has found its problem. What it leaves out is taken from the check. */
export interface Found
  extends Partial<
    Omit<Finding, "id" | "kind" | "text" | "effect" | "next" | "detail" | "messages">
  > {
  /** A string is quoted from elsewhere, or only lists names and values. */
  detail?: string | Message | null;
  text: string | Message;
  effect?: string | Message;
  next?: string | Message;
}

/** One thing that can be wrong with a cluster. */
export type Check<Input> = Weight &
  Wording & {
    /** What it looks for, for the list in the manual. */
    title: string;
    trait?: Finding["trait"];
    /** Without it, a finding is about its subject. */
    about?: "fencing";
    /** The number of its entry in the known limits. */
    limit?: number;
    /** Nothing if all is well. A sentence alone is a finding without a subject. */
    find(input: Input): Iterable<Found | string>;
  };

/**
 * `critical`: a service is down, or one failure would leave it down or run it twice.
 * `warning`: recovery is at risk. `notice`: advice that does not change the exit code.
 */
type Weight =
  | { basis: "observed" | "computed"; severity: Finding["severity"] }
  | { basis: "guessed"; severity: "notice" };

/**
 * Scripts, acknowledgements and the manual refer to the id, so it never changes. `effect` says what would
 * happen, and `next` what to do about it. By default they are the messages `ID.effect` and `ID.next`.
 */
type Wording =
  | { id: CheckedKind; effect?: never; next?: never }
  | { id: string; effect: string | Message; next: string | Message };
