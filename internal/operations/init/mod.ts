/** What a machine answers when `muster init` examines it. */
export { machineReport, watchdogReport } from "./machine.ts";
export { isFiltered, knock, tryPorts } from "./ports.ts";
