import { ExitCode, err } from "../../internal/base/mod.ts";
import type { SearchPort } from "../../internal/host/engine-host.ts";
import type { Found } from "../../internal/node/mod.ts";
import { type Element, printXml } from "../../internal/xml/mod.ts";
import type { SearchJob } from "./search-worker.ts";

/** Inside the executable, files keep their places below cmd/, and this module is at its root. */
const WORKER = import.meta.url.includes("$bunfs")
  ? "./engine/search-worker.ts"
  : "./search-worker.ts";
/** Most clusters never search: the thread's memory is given back. */
const IDLE_MS = 120_000;

/** The thread for searches, started when there is one. */
export function searchThread(): SearchPort {
  let worker: Worker | null = null;
  let held: Element | null = null;
  let idle: ReturnType<typeof setTimeout> | undefined;
  const end = (): void => {
    worker?.terminate();
    worker = null;
    held = null;
  };
  return (cib, search, done) => {
    clearTimeout(idle);
    worker ??= new Worker(new URL(WORKER, import.meta.url).href);
    worker.onmessage = ({ data }: MessageEvent<Found>) => {
      idle = setTimeout(end, IDLE_MS).unref();
      done(data);
    };
    worker.onerror = ({ message }) => {
      end();
      done(err({ code: ExitCode.SOFTWARE, message: `The search failed: ${message}`, legacy: -1 }));
    };
    worker.postMessage({ cib: cib === held ? null : printXml(cib), search } satisfies SearchJob);
    held = cib;
  };
}
