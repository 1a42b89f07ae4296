/**
 * The agent ocf:muster:postgresql. The files here are its decisions, each with the reason why it is safe. `agent/` gathers
 * their facts and carries them out, through the ports that `host/postgresql` makes real.
 */
export { isAction, perform, WORKER_ACTION } from "./agent/actions.ts";
export { Failure, type Instance, messageOf, type Parameters, type Told } from "./agent/instance.ts";
export { type NoteFiles, Notes, type Paths } from "./agent/notes.ts";
export * from "./agent/ports.ts";
export { type Synchrony, synchronyOf } from "./alone.ts";
export { lsnNumber, lsnText } from "./log.ts";
export {
  DATABASE_REMARKS,
  HINDRANCES,
  type Hindrance,
  hindranceOf,
  listensOn,
} from "./published.ts";
