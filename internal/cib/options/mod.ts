export { FENCING_OPTIONS } from "./fencing.ts";
export { stopsOrphans, stopsOrphansNow } from "./orphans.ts";
export {
  BOOTSTRAP_SET,
  ClusterProperties,
  findClusterOption,
  propertiesAt,
  propertiesOf,
  type TimedCib,
} from "./properties.ts";
export { PRIMITIVE_META } from "./resource-meta.ts";
export { CLUSTER_OPTIONS } from "./table.ts";
export type { KnownOption } from "./types.ts";
