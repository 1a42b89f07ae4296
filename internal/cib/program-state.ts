/**
 * What programs write into the configuration. It often says which node has the newest data, so only
 * its writer may change it. The CIB does not record writers; they are recognised by the names that
 * they use. booth is not listed, because it keeps its tickets and attributes in the status section.
 */
import type { Element } from "../xml/mod.ts";
import { DRILL_CONSTRAINT } from "./drill-constraint.ts";

/** The ids of location constraints, the names of permanent node attributes, or those of cluster properties. */
type Names = Partial<Record<"constraint" | "attribute" | "property", RegExp>>;

const DRBD_CONSTRAINT = /^drbd-fence-by-handler-/;

/** The set of cluster properties in which `muster rolling` records its progress. */
export const ROLLING_SET = "muster-rolling";

/** One value of that record; empty if it has none. */
export function rollingValue(cib: Element, key: string): string {
  const config = cib.first("configuration")?.first("crm_config");
  const set = config?.child("cluster_property_set", ROLLING_SET);
  return set?.child("nvpair", `${ROLLING_SET}-${key}`)?.get("value") ?? "";
}

const WRITERS: Readonly<Record<string, Names>> = {
  DRBD: { constraint: DRBD_CONSTRAINT },
  "muster drill": { constraint: new RegExp(`^${DRILL_CONSTRAINT}$`) },
  "muster rolling": { property: new RegExp(`^${ROLLING_SET}-`) },
  // PAF (pgsqlms) is the common agent whose promotion scores are permanent.
  "the resource's agent": { attribute: /^master-/ },
  "the agent postgresql": { property: /-last-promotion$/ },
  "the agent pgsql": { attribute: /-(data-status|master-baseline)$/ },
  "the agent galera": { attribute: /-(last-committed|safe-to-bootstrap|no-grastate)$/ },
  "the agent mysql, mariadb, redis or ovndb-servers": { property: /_REPL_INFO$/ },
  "the agent db2": { attribute: /^db2hadr_/ },
  "the agent rabbitmq-cluster": { attribute: /^rmq-node-attr-/ },
  "the agent azure-events": { attribute: /^azure-events/, property: /^azure-events/ },
  // The administrator sets hana_SID_glob_filter.
  "SAP HANA": { attribute: /^(hana|lpa)_/, property: /^(hana|lpa)_(?!.*_glob_filter$)/ },
};

/** The program that writes a constraint, attribute or property of this name; null if none is known to. */
export function writerOf(kind: keyof Names, name: string): string | null {
  return Object.entries(WRITERS).find(([, names]) => names[kind]?.test(name))?.[0] ?? null;
}

/** Whether a program keeps outdated data from being promoted with the constraint of this id. */
export function guardsData(constraint: string): boolean {
  return DRBD_CONSTRAINT.test(constraint);
}

/** The constraints of `pcs resource move`, `ban` and `relocate`. */
export function isMoveOrBan({ name, id }: Element): boolean {
  return name === "rsc_location" && /^(cli-(prefer|ban|standby)-|pcs-relocate-)/.test(id);
}

/** The end of `update-client` after a change that its command is going to take back. Saved CIBs have it, so it never changes. */
export const TEMPORARY_CLIENT = "-temporary";

/** The program that has made the last change, as the tools print it: without that mark. */
export function lastClient(cib: Element): string | null {
  const client = cib.get("update-client");
  return client?.endsWith(TEMPORARY_CLIENT) ? client.slice(0, -TEMPORARY_CLIENT.length) : client;
}
