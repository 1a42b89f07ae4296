/** The engine's contact with the machine: its socket, its files and its connection to the ring. */
export { CibStorage, type CibText, cibText } from "./cib-storage.ts";
export { lastProbeMs, probeDisk } from "./disk-watch.ts";
export {
  EngineHost,
  type EngineWatchdog,
  type SchedulerPort,
  type SearchPort,
} from "./engine-host.ts";
export { EngineJournal } from "./engine-journal.ts";
export { RING_MESSAGE_MAX } from "./ring-client.ts";
export {
  bzip2CopyOf,
  type SchedulerInput,
  SchedulerInputs,
  writeInput,
} from "./scheduler-inputs.ts";
