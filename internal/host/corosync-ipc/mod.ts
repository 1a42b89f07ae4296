/** The server for Corosync's libraries: libcpg, libquorum, libvotequorum, libcmap and libcfg. */
export { runLibraryServer } from "./server.ts";
