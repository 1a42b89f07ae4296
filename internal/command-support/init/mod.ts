/** What a machine answers when `muster init` examines it. */
export { machineReport } from "./machine.ts";
export { tryPorts } from "./ports.ts";
