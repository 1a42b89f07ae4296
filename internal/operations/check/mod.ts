/** Collects from all nodes what `muster check` judges. */
export { advisedBy, agentStates, reasonOf, run, withoutSecrets } from "./agents.ts";
export { type Tested, testConfigs } from "./config-tests.ts";
export { ownConf, readFacts, settingsOf } from "./files.ts";
export {
  findingsOfContent,
  findingsOfFiles,
  inspect,
  LIVE_SITE,
  nodeFindings,
  recheck,
} from "./inspect.ts";
export { nodeReport } from "./node-report.ts";
export { anyCib, fileSource, liveSource, type Source } from "./source.ts";
export { showUnits } from "./units.ts";
