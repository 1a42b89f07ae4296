/** The ring daemon. Other rooms need only knet, which takes the world through ports. */
export { KnetTransport } from "./transport/knet.ts";
export type { KnetPorts } from "./transport/knet-ports.ts";
