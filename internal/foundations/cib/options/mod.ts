export { FENCING_OPTIONS } from "./fencing.ts";
export { isNewerFeatureSet, newerCibWarnings } from "./newer-cib.ts";
export { stopsOrphans, stopsOrphansNow } from "./orphans.ts";
export { OWN_META } from "./own-meta.ts";
export {
  BOOTSTRAP_SET,
  ClusterProperties,
  findClusterOption,
  otherOptionName,
  propertiesAt,
  propertiesOf,
  type TimedCib,
} from "./properties.ts";
export { PRIMITIVE_META } from "./resource-meta.ts";
export { CLUSTER_OPTIONS, OWN_OPTION_NAMES, RENAMED_OPTIONS, UNLISTED_OPTIONS } from "./table.ts";
export type { KnownOption } from "./types.ts";
