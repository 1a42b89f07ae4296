export { knock } from "./knock.ts";
export { isOursAlone } from "./program.ts";
export { HealthWatcher } from "./watcher.ts";
