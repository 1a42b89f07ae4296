/** What Corosync's tools and daemons share: their options, the question to the ring, and going into the background. */
export { ask, connectError } from "./ask.ts";
export { startInBackground } from "./background.ts";
export { getopt, type Option } from "./getopt.ts";
