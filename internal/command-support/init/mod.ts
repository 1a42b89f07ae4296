/** What a machine answers when `muster init` examines it. */
export { machineReport, watchdogReport } from "./machine.ts";
export { tryPorts } from "./ports.ts";
