/** The quorum device on a real machine: its sockets, TLS and certificates. */
export { CertificateStore } from "./certificate-store.ts";
export { askControl, serveControl } from "./control.ts";
export {
  acceptCertificate,
  checkClusterPair,
  importClusterPair,
  initArbitrator,
  initNode,
  requestCertificate,
  signClusterRequest,
} from "./enrolment.ts";
export { copyToNss } from "./nss-copy.ts";
export { type RingLink, registerWithRing } from "./ring-link.ts";
export { dialArbitrator, SocketStream, serverHandshake } from "./stream.ts";
