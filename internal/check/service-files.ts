/** Where services keep the configuration that must be the same after a failover. */
import { knownUnit } from "../cib/mod.ts";
import { lineage } from "../forecast/mod.ts";
import { needsOf } from "./needs.ts";
import { parametersOf } from "./relations.ts";
import type { Service } from "./services.ts";
import { unitsOf } from "./units.ts";

export interface ServiceFiles {
  resource: string;
  /** Files, and folders of files. */
  paths: string[];
  /** Their definitions name further files. */
  units: string[];
  /** The folders that the cluster mounts. Their files exist on one node only. */
  mounts: string[];
}

/** The paths in a command line or a unit's settings that look like those of configuration. */
export function configPathsIn(text: string): string[] {
  return (text.match(/(?<![^\s="'])\/[^\s"';]+/g) ?? []).filter((path) =>
    /^\/etc\/.|^\/(?!run\/|var\/run\/|usr\/lib\/|lib\/).*\.(conf|cfg|cnf|ini|toml|ya?ml)$/.test(
      path,
    ),
  );
}

/** The replicas of a database, and other instances with an identity, differ on purpose. */
function hasIdentity({ resource }: Service): boolean {
  return lineage(resource).some((each) => each.clone && (each.promotable || each.unique));
}

export function serviceFilesOf(own: readonly Service[], all: readonly Service[]): ServiceFiles[] {
  const needs = needsOf(all).filter(({ kind }) => kind === "path");
  const mounts = all.flatMap((each) =>
    each.resource.type === "Filesystem" ? (parametersOf(each)["directory"] ?? []) : [],
  );
  return own
    .filter((service) => service.wanted && !service.resource.fenceDevice && !hasIdentity(service))
    .map((service) => {
      const named = Object.entries(parametersOf(service)).flatMap(([parameter, value = ""]) => {
        if (/^(command|cmdline_options)$/.test(parameter)) return configPathsIn(value);
        return /conf/i.test(parameter) && needs.some(({ name }) => name === value) ? value : [];
      });
      const usual = unitsOf(service).flatMap((unit) => {
        const [folder, ...names] = knownUnit(unit).files ?? [""];
        return names.map((name) => `${folder}/${name}`);
      });
      return {
        resource: service.id,
        paths: named.every((path) => usual.includes(path)) ? usual : named,
        units: service.resource.cls === "ocf" ? [] : unitsOf(service),
        mounts,
      };
    })
    .filter(({ paths, units }) => paths.length + units.length > 0);
}
