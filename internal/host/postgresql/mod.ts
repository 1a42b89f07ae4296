/** The ports of the agent ocf:muster:postgresql, made of files, processes, PostgreSQL's programs and the engine's socket. */
export { readInstance } from "./instance.ts";
