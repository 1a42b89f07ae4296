import type { Log } from "../../foundations/ports/mod.ts";
import { Thread } from "../../host/daemon/mod.ts";
import type { DiskJob } from "./worker-messages.ts";

/** The threads are programs in cmd/engine. Inside the executable they keep their places below cmd/, and this code is at its root. */
const FOLDER = import.meta.url.includes("$bunfs") ? "./engine" : "../../../cmd/engine";

export function openWorker(
  name: "agent" | "disk" | "scheduler" | "search" | "tool",
  options: WorkerOptions = {},
): Worker {
  const url = new URL(`${FOLDER}/${name}-worker.ts`, import.meta.url);
  // Without `smol`, each thread gathers 32 MB of garbage before it collects any.
  return new Worker(url.href, { ...options, name, smol: true });
}

/** Starts the thread that runs the tools' queries. Without it, they are only slower. */
export function serveToolQueries(log: Log): void {
  // The engine's own environment must not choose the tools' CIB or user.
  const variables = Object.entries(process.env).filter(([name]) => !name.startsWith("CIB_"));
  const worker = openWorker("tool", { env: Object.fromEntries(variables) } as WorkerOptions);
  worker.onerror = ({ message }) => {
    log.write("warning", `Tools such as crm_mon will be slower until a restart: ${message}`);
    worker.terminate();
  };
}

export type DiskThread<Result = void> = Thread<DiskJob, Result>;

/** One for each folder: they may be on different disks, of which only one stalls. */
export function diskThread<Result = void>(): DiskThread<Result> {
  return new Thread(() => openWorker("disk"));
}
