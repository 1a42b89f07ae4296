export { NEW_ID as UPGRADE_ID_PREFIX } from "./from-3.ts";
export { compareSchemas, LATEST_SCHEMA, parseSchema, type SchemaVersion } from "./schema-name.ts";
export { type UpgradeFailure, type UpgradeRemark, upgradeCib } from "./upgrade.ts";
