/** One member of the ring: totem, groups, votes and reloads composed. Pure. */
export * from "./config.ts";
export * from "./member.ts";
export * from "./objections.ts";
export * from "./ports.ts";
export * from "./reconfiguration.ts";
export type { NodeChange } from "./services.ts";
export * from "./settings.ts";
export * from "./transport.ts";
