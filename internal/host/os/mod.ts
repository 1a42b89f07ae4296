/** Paths, time, accounts and other small facts of this machine. Every command loads this, so it stays light. */
export { accountOf, entryOf, idOf, lookUpAccount, lookUpId } from "./accounts.ts";
export { namedCaller } from "./caller.ts";
export { clock, now, within } from "./clock.ts";
export { readDefaults } from "./defaults-file.ts";
export { errnoOf, errnoText } from "./errno-text.ts";
export { textOrEmpty } from "./file-text.ts";
export { adoptZone, localZone } from "./libc-zone.ts";
export { givenMachineName } from "./machine-name.ts";
export { clusterOwner, giveToCluster } from "./ownership.ts";
export { Paths, rootPrefix, underRoot } from "./paths.ts";
export {
  giveSessionOwnPriority,
  lowerSession,
  nicely,
  statusInOwnSession,
  takePriority,
  withoutPriority,
} from "./priority.ts";
export { statFields } from "./process-stat.ts";
export { random } from "./random.ts";
export { forgetZone, localNow, localOffset } from "./time-zone.ts";
export { useClusterUmask, useUmask } from "./umask.ts";
export { isVirtualMachine } from "./virtual.ts";
