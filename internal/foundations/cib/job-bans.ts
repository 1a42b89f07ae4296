/**
 * The constraints with which a job moves or stops a resource for a moment. They expire unless the job renews
 * them, so a command can die at any step and leaves nothing behind.
 */
import { md5 } from "../base/mod.ts";
import { Element } from "../xml/mod.ts";
import { sanitizeId } from "./ids.ts";
import { leaseUntil } from "./lease.ts";
import { roleInSchema } from "./upgrade/mod.ts";

/** Bans a resource, or its promoted role, from all nodes but some. A preference would lose against an infinite score. */
export interface JobBan {
  resource: string;
  /** Without any node, the resource stops. */
  except: readonly string[];
  promoted?: boolean;
}

/** A drill has one ban at a time. The DC of an older release knows it by this id. */
export const DRILL_CONSTRAINT = "muster-drill";

/** The other ids begin like those of `pcs resource ban`, so that every release takes them for passing state. */
const OF_JOB = /^cli-ban-.+-on-muster-job-.+-([a-z]+)-[0-9a-f]{6}$/;

interface Owner {
  id: string;
  kind: string;
}

/** The kind of job that has written a constraint, such as `move`; null if it is no job's ban. */
export function jobOfBan(element: Element): string | null {
  if (element.name !== "rsc_location" || !element.first("rule")?.first("date_expression"))
    return null;
  return element.id === DRILL_CONSTRAINT ? "drill" : (OF_JOB.exec(element.id)?.[1] ?? null);
}

/** Those of one job, or all. */
export function jobBansIn(cib: Element, owner?: Owner): Element[] {
  const all = cib.first("configuration")?.first("constraints")?.elements("rsc_location") ?? [];
  return all.filter((each) => {
    const kind = jobOfBan(each);
    if (kind === null || owner === undefined) return kind !== null;
    return kind === owner.kind && (kind === "drill" || each.id.includes(suffixOf(owner)));
  });
}

export function readJobBan(element: Element): Required<JobBan> {
  const rule = element.first("rule")!;
  const except = rule.elements("expression").map((each) => each.get("value") ?? "");
  return { resource: element.get("rsc") ?? "", except, promoted: rule.has("role") };
}

/** Makes these the job's only bans. Another job's ban of the same resource goes too, or the two could leave it no node. */
export function setJobBans(
  cib: Element,
  owner: Owner,
  bans: readonly JobBan[],
  endMs: number,
): void {
  const wanted = bans.map((ban) => constraintFor(cib, owner, ban, endMs));
  const own = jobBansIn(cib, owner);
  for (const each of jobBansIn(cib))
    if (own.includes(each) || bans.some(({ resource }) => resource === each.get("rsc")))
      each.remove();
  for (const each of wanted) cib.ensure("configuration").ensure("constraints").append(each);
}

function suffixOf({ id, kind }: Owner): string {
  return `-on-${sanitizeId(id)}-${kind}-`;
}

function constraintFor(cib: Element, owner: Owner, ban: JobBan, endMs: number): Element {
  const { resource, except, promoted } = ban;
  const digest = md5(`${promoted === true} ${except}`).slice(0, 6);
  const id =
    owner.kind === "drill" ? DRILL_CONSTRAINT : `cli-ban-${resource}${suffixOf(owner)}${digest}`;
  const role = promoted ? { role: roleInSchema(cib, "Promoted") } : {};
  const elsewhere = except.map((value, at) => {
    const test = { attribute: "#uname", operation: "ne", value };
    return new Element("expression", { id: `${id}-node${at || ""}`, ...test });
  });
  const rule = new Element("rule", { id: `${id}-rule`, score: "-INFINITY", ...role }, [
    ...elsewhere,
    new Element("date_expression", { id: `${id}-end`, operation: "lt" }),
  ]);
  return leaseUntil(endMs, new Element("rsc_location", { id, rsc: resource }, [rule]));
}
