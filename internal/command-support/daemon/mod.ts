/** What the engine and the daemon of a remote node share: options, log, signals and threads. */
export { asDaemon, type Daemon, stopOnSignals } from "./daemon.ts";
export { agentVariables, logFile, type Settings } from "./environment.ts";
export { openLogging } from "./logging.ts";
export { daemonOptions } from "./options.ts";
export type { AgentNews, AgentOrder, AgentResult, DiskJob } from "./worker-messages.ts";
export { diskThread, openWorker, serveToolQueries } from "./workers.ts";
