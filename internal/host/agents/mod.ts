/** Finding and running resource agents and fence agents. */
export { baseEnvironment, makeAgentFolders } from "./agent-environment.ts";
export type { AgentHost, AgentRun } from "./agent-host.ts";
export { createAgentHost } from "./agent-runner.ts";
export {
  type BuiltinAgents,
  type FoundAgent,
  findAgent,
  isExecutable,
  listAgents,
  listedBuiltins,
  listGluePlugins,
  listProviders,
  METADATA_INPUT,
  ownCommand,
} from "./agents.ts";
export { fenceAgentInfo, readFenceInfo } from "./fence-info.ts";
export { fenceMetadata } from "./fence-metadata.ts";
export { canValidate, validationInput } from "./fence-validation.ts";
export { forcedStarts } from "./forced-starts.ts";
export { protectFromOomKiller } from "./oom-protection.ts";
export { outputText } from "./output-text.ts";
export { withInputPipe } from "./pipes.ts";
export { ResultBatches } from "./result-batches.ts";
export {
  environmentWithSecrets,
  inputWithSecrets,
  NO_SECRETS,
  readSecret,
  SECRET,
  SECRETS_FOLDER,
  sumOf,
} from "./secrets.ts";
export { serviceMetadata } from "./service-metadata.ts";
export { spawn } from "./spawn.ts";
