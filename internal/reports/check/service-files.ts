/** What the configuration says about the settings of each resource. The node finds the files from that. */
import { addressOf, healthCheckOf, pathList, servicesOf } from "../../foundations/cib/mod.ts";
import { lineage } from "../forecast/mod.ts";
import { pathsNamedIn, plainPath } from "../settings/mod.ts";
import { needsOf } from "./needs.ts";
import { isAddress, isStorage, type Primitive } from "./primitives.ts";
import { parametersOf } from "./relations.ts";
import { testProgramsOf, unitsOf } from "./units.ts";

export interface ResourceFiles {
  resource: string;
  service: string;
  units: string[];
  /** An agent starts the program, so only the packages of the units matter, and not their definitions. */
  isAgent: boolean;
  /** The files that its parameters give as its configuration. */
  configured: string[];
  /** Those in its command line, and the programs of its health check and its test. */
  named: string[];
  /** Those in the meta attribute `settings-files`. */
  listed: string[];
  /** Of ocf:muster:postgresql: the folders in which its postgresql.conf can be. */
  postgresql?: string[];
}

export interface SettingsPlan {
  node: string;
  resources: ResourceFiles[];
  /** What the cluster mounts or links. It exists on one node only. */
  mounts: string[];
  /** These addresses are no node's own. */
  floating: string[];
}

/** The replicas of a database, and other instances with an identity, differ on purpose. */
function hasIdentity({ resource }: Primitive): boolean {
  return lineage(resource).some((each) => each.clone && (each.promotable || each.unique));
}

export function settingsPlanOf(
  node: string,
  own: readonly Primitive[],
  all: readonly Primitive[],
): SettingsPlan {
  const needed = new Set(needsOf(all).map(({ name }) => name));
  const cib = all[0]?.resource.xml.ancestor("cib");
  const services = cib ? servicesOf(cib) : [];
  const serviceOf = (id: string): string =>
    services.find(({ resources }) => resources.includes(id))?.name ?? id;
  const resources = own
    .filter(({ resource }) => !resource.fenceDevice && !isAddress(resource) && !isStorage(resource))
    .map((primitive) => ({ ...filesOf(primitive, needed), service: serviceOf(primitive.id) }))
    .filter(
      ({ units, configured, named, listed, postgresql = [] }) =>
        [units, configured, named, listed, postgresql].flat()[0],
    );
  const mounts = all.flatMap((each) => {
    const { directory, link } = parametersOf(each);
    return { Filesystem: directory, symlink: link }[each.resource.type] ?? [];
  });
  const floating = all.flatMap(({ resource }) => addressOf(resource.xml)?.ip ?? []);
  return { node, resources, mounts: mounts.map(plainPath), floating };
}

function filesOf(
  primitive: Primitive,
  needed: ReadonlySet<string>,
): Omit<ResourceFiles, "service"> {
  const { id, resource } = primitive;
  const listed = pathList(resource.meta.get("settings-files") ?? "").map(plainPath);
  const files = { resource: id, isAgent: resource.cls === "ocf", listed };
  const bare = { ...files, units: [], configured: [], named: testProgramsOf(primitive) };
  // That agent keeps what differs between the replicas in files of its own.
  if (primitive.agent === "ocf:muster:postgresql")
    return { ...bare, postgresql: postgresqlFolders(parametersOf(primitive)) };
  if (hasIdentity(primitive)) return bare;
  const { command = "", cmdline_options = "", ...parameters } = parametersOf(primitive);
  const check = healthCheckOf(resource.xml);
  return {
    ...files,
    units: unitsOf(primitive),
    configured: Object.entries(parameters).flatMap(([name, value = ""]) =>
      /conf/i.test(name) && value.startsWith("/") && needed.has(value) ? plainPath(value) : [],
    ),
    named: [
      ...pathsNamedIn(`${command} ${cmdline_options}`),
      ...(check?.ok && check.value.target.type === "program" ? [check.value.target.path] : []),
      ...testProgramsOf(primitive),
    ],
  };
}

function postgresqlFolders({ pgdata, version }: Record<string, string | undefined>): string[] {
  if (pgdata) return [plainPath(pgdata)];
  const majors = version ? [version] : Array.from({ length: 28 }, (_, at) => 13 + at);
  return [
    ...majors.flatMap((major) => [`/etc/postgresql/${major}/main`, `/var/lib/pgsql/${major}/data`]),
    "/var/lib/pgsql/data",
  ];
}
