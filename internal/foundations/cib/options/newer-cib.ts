/** What an administrator must know about a CIB that a newer Pacemaker wrote. */
import { CRM_FEATURE_SET, NEWEST_KNOWN_FEATURE_SET } from "../../base/mod.ts";
import type { Element } from "../../xml/mod.ts";
import { FENCING_OPTIONS } from "./fencing.ts";
import { findClusterOption } from "./properties.ts";

/** Tools write it to make the scheduler run; its value has no meaning. */
const REFRESH_MARK = "last-lrm-refresh";

/** Attributes of `<cib>` that open a port for administration from other machines. */
const REMOTE_PORTS = ["remote-tls-port", "remote-clear-port"];

export function isNewerFeatureSet(cib: Element, than: string): boolean {
  return (cib.get("crm_feature_set") ?? "").localeCompare(than, "en", { numeric: true }) > 0;
}

/** One sentence for each setting without effect, if the CIB's feature set is newer than ours. */
export function newerCibWarnings(cib: Element): string[] {
  if (!isNewerFeatureSet(cib, CRM_FEATURE_SET)) return [];
  const featureSet = cib.get("crm_feature_set");
  const ignored = new Set([
    ...ignoredProperties(cib),
    ...ignoredFencingParameters(cib),
    ...REMOTE_PORTS.filter((name) => cib.has(name)).map((name) => `CIB attribute '${name}'`),
  ]);
  const warnings = [...ignored].map(
    (setting) => `${setting} has no effect in muster (the CIB has feature set ${featureSet})`,
  );
  if (!isNewerFeatureSet(cib, NEWEST_KNOWN_FEATURE_SET)) return warnings;
  return [
    `The CIB has feature set ${featureSet}, and muster knows settings up to ${NEWEST_KNOWN_FEATURE_SET}. ` +
      "Check that you need no newer one, then run: " +
      `cibadmin --modify --xml-text '<cib crm_feature_set="${CRM_FEATURE_SET}"/>'`,
    ...warnings,
  ];
}

/** A further set without any known property belongs to an agent, which keeps its own data there. */
function ignoredProperties(cib: Element): string[] {
  const sets = cib.first("configuration")?.first("crm_config")?.elements() ?? [];
  return sets.flatMap((set) => {
    const names = pairNames(set).filter((name) => name !== REFRESH_MARK);
    if (!names.some((name) => findClusterOption(name) !== undefined) && set !== sets[0]) return [];
    return names
      .filter((name) => {
        const option = findClusterOption(name);
        return option === undefined || option.noEffect !== undefined;
      })
      .map((name) => `Cluster property '${name}'`);
  });
}

function ignoredFencingParameters(cib: Element): string[] {
  const primitives = cib.first("configuration")?.first("resources")?.descendants("primitive") ?? [];
  return primitives
    .filter((primitive) => primitive.get("class") === "stonith")
    .flatMap((device) =>
      device
        .elements("instance_attributes")
        .flatMap(pairNames)
        .filter((name) => name.startsWith("pcmk_"))
        .filter((name) => !FENCING_OPTIONS.some((option) => option.name === name))
        .map((name) => `Parameter '${name}' of fence device ${device.id}`),
    );
}

function pairNames(set: Element): string[] {
  return set.elements("nvpair").flatMap((pair) => pair.get("name") ?? []);
}
