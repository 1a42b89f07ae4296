/** Costly XPath in a thread of its own: monitors and the watchdog must not wait for a tool's query. */

import { runSearch, type Search } from "../../internal/engine/node/mod.ts";
import { Element, parseXml } from "../../internal/foundations/xml/mod.ts";
import { serveJobs } from "../../internal/host/daemon/mod.ts";

export interface SearchJob {
  /** Null: that of the job before. */
  cib: string | null;
  search: Search;
}

let held = new Element("cib");

serveJobs(({ cib, search }: SearchJob) => {
  if (cib !== null) {
    const parsed = parseXml(cib);
    if (!parsed.ok) throw new Error(parsed.error.message);
    held = parsed.value;
  }
  return runSearch(held, search);
});
