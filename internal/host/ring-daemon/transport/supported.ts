import { type CorosyncConfig, unsupportedLink } from "../../../foundations/corosync-conf/mod.ts";
import { checkCompression } from "./knet-compression.ts";

/** Throws when corosync.conf asks for what no transport of ours can do. */
export function checkSupported(settings: CorosyncConfig): void {
  if (settings.transport === "knet") checkCompression(settings.compressionModel);
  const why = unsupportedLink(settings);
  if (why !== null) throw new Error(why);
}
