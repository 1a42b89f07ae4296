/** Programs beside the cluster that rely on what only Pacemaker and the original pcsd have. */
import { mentions } from "./mentions.ts";
import type { Check, Facts } from "./types.ts";

const OWN_PAGE = "muster's own page on port 2224 replaces it; see 'muster help api'.";

/** Where a rule may search the log, and the beginnings of Pacemaker's best-known lines. */
const LOG_SEARCH =
  /\b(pacemaker\.log|Unexpected result|Result of \w+ operation|will be fenced|state is now lost)\b/;

function units({ enabledUnits }: Facts, pattern: RegExp): string[] {
  return enabledUnits.filter((unit) => pattern.test(unit)).map((unit) => `${unit} is enabled.`);
}

export const OTHER_PROGRAM_CHECKS: readonly Check<Facts>[] = [
  {
    id: "hawk",
    title: "SUSE's web interface Hawk",
    basis: "observed",
    severity: "warning",
    effect: "Hawk's server needs Pacemaker's library libcib, which cannot reach muster.",
    next: `Disable Hawk. ${OWN_PAGE}`,
    find: (facts) => units(facts, /^hawk(-\w+)?\.service$/),
  },
  {
    id: "cockpit",
    title: "Cockpit's application for HA clusters",
    basis: "observed",
    severity: "warning",
    effect: "It uses the routes of the pcs web interface, which muster's pcsd does not have.",
    next: `Remove the package cockpit-ha-cluster. ${OWN_PAGE}`,
    find: ({ hasCockpitApplication }) =>
      hasCockpitApplication ? ["Cockpit has the application ha-cluster."] : [],
  },
  {
    id: "snmp-agent",
    title: "the SNMP agent of pcs",
    basis: "observed",
    severity: "warning",
    effect: "muster has no SNMP agent, so the cluster's values are missing from SNMP.",
    next: "Remove the package pcs-snmp. Monitor with 'muster status --nagios' or the metrics; see 'muster help alerts'.",
    find: (facts) => units(facts, /^pcs_snmp_agent\.service$/),
  },
  {
    id: "pacemaker-client",
    title: "another running program that uses Pacemaker's libraries",
    basis: "observed",
    severity: "warning",
    effect: "These libraries cannot reach muster, so the program no longer sees the cluster.",
    next: "Have it call crm_mon or cibadmin, or use the API ('muster help api'). If it cannot, keep Pacemaker.",
    find: ({ libraryUsers = [] }) =>
      libraryUsers.map((program) => `${program} has loaded Pacemaker's libraries.`),
  },
  {
    id: "log-search",
    title: "before a take-over, monitoring that searches Pacemaker's log",
    basis: "observed",
    severity: "warning",
    effect:
      "muster writes Pacemaker's lines for results, failures, fencing and membership. " +
      "A rule that searches for any other line never fires again.",
    next: "Compare the rule with the list in 'muster help coming-from-pacemaker', and test it afterwards.",
    find: ({ usesMuster, monitoringFiles }) =>
      usesMuster ? [] : mentions(monitoringFiles, LOG_SEARCH),
  },
];
