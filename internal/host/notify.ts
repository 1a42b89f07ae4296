import { sendDatagram } from "./unix-datagram.ts";

/**
 * Tells systemd (a unit of Type=notify) how it stands with this service, as `READY=1`: one datagram
 * to the socket that it named in the environment. Does nothing where none is named; false when the
 * message could not be sent. The tool systemd-notify would do as much, but is another process, whose
 * word a unit does not take unless told to.
 */
export function notifySupervisor(message: string): boolean {
  return sendDatagram(process.env["NOTIFY_SOCKET"] ?? "", message);
}
