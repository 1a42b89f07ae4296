/** The ring daemon. */

export type { Admitted } from "./admitted.ts";
export { blackboxFile } from "./blackbox.ts";
export { type ConfigError, loadConfig } from "./config.ts";
export { RingExit } from "./exit-codes.ts";
export type { LibraryNews, LibraryOrder, Votes } from "./library-link.ts";
export { FIRST_LIBRARY_FD, LIBRARY_SERVICES, type LibraryService } from "./library-sockets.ts";
export { RingLog } from "./log.ts";
export { migrateConfFile, peersNeedMigration } from "./migration.ts";
export { ENGINE_GROUP, type RingRight, rightOf } from "./rights.ts";
export { runRing } from "./run.ts";
export { CutList } from "./transport/cut.ts";
export { KnetTransport } from "./transport/knet.ts";
export { availableModels } from "./transport/knet-compression.ts";
export type { KnetPorts } from "./transport/knet-ports.ts";
export { judgeFile } from "./verdict.ts";
