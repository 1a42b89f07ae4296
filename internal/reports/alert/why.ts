/** Why the services of a message are down. A finding says only that they are. */

import { schedule } from "../../engine/scheduler/mod.ts";
import type { LocalTime } from "../../foundations/base/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { explainResource } from "../explain/mod.ts";
import type { Finding } from "../status/mod.ts";

/** Each explanation costs several runs of the scheduler. */
const MOST_EXPLAINED = 2;

/** What `pcs resource explain` says of one resource. */
export interface Reason {
  resource: string;
  why: string[];
  /** Commands that would bring it back. */
  remedy: string[];
}

export function reasonsOf(findings: Finding[], cib: Element, time: LocalTime): Reason[] {
  const { working } = schedule(cib, { ...time, explain: true, rules: "muster" });
  return findings.slice(0, MOST_EXPLAINED).flatMap(({ subject: resource }) => {
    // No node has this name, so no advice for single nodes is worked out.
    const all = explainResource(working, resource, "");
    const one = all.find(({ goes_to }) => goes_to !== null) ?? all[0];
    return one ? { resource, why: [one.summary, ...one.remarks], remedy: one.to_change } : [];
  });
}
