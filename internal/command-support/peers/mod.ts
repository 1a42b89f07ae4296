/** Requests to pcsd on the other nodes. */

export { askAgents, askNode, type Silence } from "./ask.ts";
export { askPcsd } from "./ask-pcsd.ts";
export { nodeAccess } from "./nodes.ts";
