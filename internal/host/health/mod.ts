export { isOursAlone } from "./program.ts";
export { HealthWatcher } from "./watcher.ts";
