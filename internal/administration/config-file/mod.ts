export { exportCluster } from "./cluster.ts";
export { describeAgent, describeConfiguration, describeProperties } from "./describe.ts";
export { differenceLines } from "./difference.ts";
export { exampleIds, fillExample } from "./example.ts";
export type { Message } from "./format/load.ts";
export type { FileText } from "./format/merge.ts";
export { jsonSchema } from "./format/schema.ts";
export {
  type Applied,
  type ApplyOptions,
  applyPlan,
  bansWithoutConsent,
  type Plan,
  type Planned,
  planFile,
} from "./plan/plan.ts";
export { unfencedNodes } from "./plan/protection.ts";
export { messageText, planText } from "./plan/text.ts";
export { type Failure, OUTDATED } from "./plan/write.ts";
export { EXAMPLES, exampleFor, siteOf, wordsOf } from "./service/catalog.ts";
export {
  haproxyExample,
  nfsExample,
  serviceExample,
} from "./service/examples.ts";
export { listOf, readWishes } from "./service/wishes.ts";
export { WORDS } from "./service/words.ts";
export { shortExample } from "./short/example.ts";
export { olderExamples } from "./short/older.ts";
