export { HealthWatcher } from "./watcher.ts";
