/** UDP, packet and Unix sockets, and the addresses of this machine. */
export {
  hasWaitingConnection,
  listenAbstract,
  refuseWaitingConnections,
  signalConnections,
} from "./abstract-listener.ts";
export { announcement } from "./announcement.ts";
export { anyAddress } from "./any-address.ts";
export { watchInterface } from "./interface-watch.ts";
export { hasAddress, interfaceOf, ownAddresses } from "./own-addresses.ts";
export { sendFrames } from "./packet-socket.ts";
export { peerOf } from "./peer.ts";
export { peerGroups } from "./peer-groups.ts";
export { SocketQueue } from "./socket-queue.ts";
export { BROADCAST_ADDRESS, type UdpSocket } from "./udp.ts";
export { LateUdpSocket } from "./udp-late.ts";
