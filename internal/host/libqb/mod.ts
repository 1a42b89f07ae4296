/** The server's side of libqb's IPC over shared memory, which Corosync's libraries speak. */
export { Channel, GREETING_BYTES, refusal, removeLeftovers } from "./channel.ts";
export { endSilentlyAtBusError } from "./shared-queue.ts";
