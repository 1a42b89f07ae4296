/** This machine as the verbs of pcs see it: files, agents, services and the other tools. */
export { agentCatalog } from "./agents.ts";
export { archive } from "./archive.ts";
export { makeEnvironment } from "./environment.ts";
export { fileCib } from "./file-cib.ts";
export { attempt, readText } from "./files.ts";
export { liveCib } from "./live-cib.ts";
export { filesBelow, machineFacts } from "./machine.ts";
export { runTool } from "./tools.ts";
