import { openWorker } from "../../internal/command-support/daemon/mod.ts";
import type { Found } from "../../internal/engine/node/mod.ts";
import { ExitCode, err } from "../../internal/foundations/base/mod.ts";
import { type Element, printXml } from "../../internal/foundations/xml/mod.ts";
import { Thread } from "../../internal/host/daemon/mod.ts";
import type { SearchPort } from "../../internal/host/engine/mod.ts";
import type { SearchJob } from "./search-worker.ts";

/** Searches in their thread, which keeps its copy of the CIB for as long as that is the same. */
export function searchThread(): SearchPort {
  const thread = new Thread<SearchJob, Found>(() => openWorker("search"));
  let held: Element | null = null;
  const failed = ({ message }: Error): Found => {
    held = null;
    return err({
      code: ExitCode.SOFTWARE,
      message: `The XPath search failed: ${message}`,
      legacy: -1,
    });
  };
  return (cib, search, done) => {
    const job = { cib: cib === held ? null : printXml(cib), search };
    held = cib;
    void thread.run(job).catch(failed).then(done);
  };
}
