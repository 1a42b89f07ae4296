/** Asks dpkg or rpm which package has brought a file, and what else it has brought. */
import { existsSync } from "node:fs";
import { rootPrefix, textOrEmpty } from "../../host/os/mod.ts";
import { installed } from "./installed.ts";

/** All installed packages that were built from one source, such as `samba` and `samba-common`. */
export interface Package {
  /** Those of the source, and of the package that has the file. */
  names: string[];
  /** With the folders. */
  paths: string[];
}

interface Manager {
  /** By path. */
  owners(paths: string[]): Promise<Map<string, string>>;
  /** By package. */
  sources(): Promise<Map<string, string>>;
  paths(packages: string[]): Promise<string[]>;
}

const TIMEOUT_MS = 30_000;

/** Both tools exit with 1 if a path belongs to no package. Any other failure must not pass for that. */
async function lines(argv: string[]): Promise<string[]> {
  const printed = await installed(argv, TIMEOUT_MS, [0, 1]);
  if (printed === null) throw new Error(`${argv[0]} has failed`);
  return printed.split("\n").filter(Boolean);
}

function pairs(rows: string[], pattern: RegExp): [string, string][] {
  return rows.flatMap((row) => {
    const { key, value } = pattern.exec(row)?.groups ?? {};
    return key && value ? [[key, value] as [string, string]] : [];
  });
}

const DPKG: Manager = {
  owners: async (paths) =>
    new Map(
      pairs(await lines(["dpkg-query", "-S", "--", ...paths]), /^(?<value>\S+): (?<key>\/.*)$/),
    ),
  async sources() {
    const format = ["db:Status-Abbrev", "binary:Package", "source:Package"]
      .map((field) => `\${${field}}`)
      .join(" ");
    const rows = await lines(["dpkg-query", "-W", `-f=${format}\n`]);
    // The second letter is "n" or "c" for a package that was removed.
    return new Map(pairs(rows, /^.[^nc]. (?<key>\S+) (?<value>\S+)$/));
  },
  async paths(packages) {
    // ucf installs the configuration files that a package writes only at its installation.
    const written = pairs(
      textOrEmpty("/var/lib/ucf/registry").split("\n"),
      /^(?<key>\S+)\s+(?<value>\/.*)$/,
    );
    return [
      ...(await lines(["dpkg-query", "-L", "--", ...packages])),
      ...written.filter(([name]) => packages.includes(name)).map(([, path]) => path),
    ];
  },
};

export const RPM: Manager = {
  async owners(paths) {
    const ownerOf = async (path: string): Promise<[string, string][]> =>
      pairs(
        await lines(["rpm", "-qf", `--qf=%{NAME} ${path.replaceAll("%", "%%")}\n`, "--", path]),
        /^(?<value>\S+) (?<key>\/.*)$/,
      );
    // "file /x is not owned by any package" has the same form, and there is a package called "file".
    const owners = (await Promise.all(paths.map(ownerOf))).flat();
    return new Map(owners.filter(([path]) => paths.includes(path)));
  },
  sources: async () =>
    new Map(
      pairs(
        await lines(["rpm", "-qa", "--nodigest", "--nosignature", "--qf=%{NAME} %{SOURCERPM}\n"]),
        /^(?<key>\S+) (?<value>\S+)-[^-]+-[^-]+$/,
      ),
    ),
  paths: (packages) => lines(["rpm", "-ql", "--", ...packages]),
};

/** The nodes of a sandbox have no packages of their own. */
function ownManager(): Manager | null {
  if (rootPrefix() !== "") return null;
  if (textOrEmpty("/var/lib/dpkg/info/format") !== "") return DPKG;
  return Bun.which("rpm", { PATH: "/usr/bin:/bin" }) === null ? null : RPM;
}

/** By path, without those that belong to no package. Throws if the package manager fails. */
export async function packagesOf(
  wanted: readonly string[],
  given?: Manager,
): Promise<Map<string, Package>> {
  const paths = [...new Set(wanted)].filter((path) => existsSync(path));
  const manager = paths.length === 0 ? null : (given ?? ownManager());
  const owners = await manager?.owners(paths);
  const found = new Map<string, Package>();
  if (!manager || !owners?.size) return found;
  const sources = await manager.sources();
  for (const [source, owned] of Map.groupBy(owners, ([, owner]) => sources.get(owner))) {
    if (source === undefined) continue;
    const family = [...sources.keys()].filter((name) => sources.get(name) === source);
    const all = [...new Set(await manager.paths(family))].filter((path) => path.startsWith("/"));
    for (const [path, owner] of owned)
      found.set(path, { names: [source, owner.split(":")[0]!], paths: all });
  }
  return found;
}

/** By unit. A unit keeps its package when the administrator overrides its file with one in /etc. */
export async function packagesOfUnits(units: readonly string[]): Promise<Map<string, Package>> {
  const filesOf = (unit: string): string[] => [
    ...["/usr/lib", "/lib"].flatMap((lib) =>
      [unit, unit.replace(/@.*\./, "@.")].map((name) => `${lib}/systemd/system/${name}`),
    ),
    `/etc/init.d/${unit.replace(/\.service$/, "")}`,
  ];
  const packages = await packagesOf(units.flatMap(filesOf));
  return new Map(
    units.flatMap((unit) =>
      filesOf(unit).flatMap((file) => (packages.has(file) ? [[unit, packages.get(file)!]] : [])),
    ),
  );
}
