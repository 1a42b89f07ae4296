export { isOldFenceParameter } from "./legacy-names.ts";
export { hasSchemaBefore, roleInSchema, type SchemaVersion } from "./schema-name.ts";
export { type UpgradeFailure, type UpgradeRemark, upgradeCib } from "./upgrade.ts";
