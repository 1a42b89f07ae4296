/** Where this node looks for the settings of a resource. It goes by its own units and packages. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { hostname } from "node:os";
import { isWithin } from "../../foundations/base/mod.ts";
import type { UnitCommand } from "../../foundations/cib/mod.ts";
import { readDefaults, rootPrefix, textOrEmpty, underRoot } from "../../host/os/mod.ts";
import { ownAddresses } from "../../host/sockets/mod.ts";
import {
  isLoopback,
  isRemoteMount,
  parseMounts,
  type ResourceFiles,
  type SettingsPlan,
} from "../../reports/check/mod.ts";
import {
  environmentFilesOf,
  isDeployed,
  looksLikeSetting,
  packagedPathsOf,
  pathsNamedIn,
  type Sources,
  unitCommandOf,
  usualPathsOf,
} from "../../reports/settings/mod.ts";
import { installed, type Package } from "../packages/mod.ts";

const PROPERTIES =
  "Id,SourcePath,EnvironmentFiles,ConfigurationDirectory,WorkingDirectory,Triggers,ConsistsOf," +
  "Environment,ExecStartPre,ExecStart,ExecReload";

const UNIT_FOLDER = "/etc/systemd/system";
/** Debian makes these anew on each machine, and its postgresql.conf names them. */
const SNAKEOIL = ["/etc/ssl/certs/ssl-cert-snakeoil.pem", "/etc/ssl/private/ssl-cert-snakeoil.key"];

/** The names and addresses by which this node's files can differ on purpose. */
export function identityOf({ node, floating }: SettingsPlan): string[] {
  if (rootPrefix() !== "") return [node];
  const addresses = ownAddresses().filter((each) => !isLoopback(each) && !floating.includes(each));
  return [...new Set([node, hostname(), hostname().split(".")[0]!, ...addresses])].sort();
}

/** Throws if systemd does not answer, because half of the settings would pass for all. */
export async function sourcesOf(
  { units, isAgent, configured, named, listed, postgresql }: ResourceFiles,
  { mounts }: SettingsPlan,
  packages: ReadonlyMap<string, Package>,
): Promise<Sources & { environment: string[]; isSshServer: boolean }> {
  const remote = parseMounts(textOrEmpty("/proc/self/mountinfo")).filter(isRemoteMount);
  const shared = [...mounts, ...(rootPrefix() === "" ? remote.map(({ point }) => point) : [])];
  const usual = units.flatMap((unit) => {
    const { names = [], paths = [] } = packages.get(unit) ?? {};
    return [
      ...packagedPathsOf([...names, unit.replace(/[@.].*/, "")], paths),
      ...usualPathsOf(unit),
      ...paths.filter(isDeployed),
    ];
  });
  // An agent that is given another configuration does not read the usual one.
  const isUsual = configured.every((file) => usual.some((path) => isWithin(file, path)));
  const own = isAgent ? [] : await definitionsOf(units);
  // A timer has its job, and Debian's postgresql.service has its servers.
  const parts = await definitionsOf(
    own.flatMap((each) => wordsOf(each, "(?:Triggers|ConsistsOf)")),
  );
  const definitions = [...own, ...parts];
  return {
    own: [
      ...new Set([
        ...(isUsual ? usual : []),
        ...configured,
        ...definitions.flatMap(filesOf),
        ...(postgresql ?? []).flatMap(postgresqlFiles),
      ]),
    ],
    named: [
      ...named,
      ...definitions.flatMap((each) => [...pathsNamedIn(each), ...besideProgram(each, shared)]),
    ],
    listed,
    shared: [
      ...shared,
      ...units.flatMap((unit) => ofOtherInstances(unit, usual)),
      ...usual.filter(isDeployed).flatMap(unpackedIn),
      ...(postgresql ? SNAKEOIL : []),
    ],
    isSshServer: definitions.some((each) => /^ExecStart=\{ path=\S*\/sshd /m.test(each)),
    environment: definitions.flatMap(environmentFilesOf),
  };
}

function namesIn(folder: string): string[] {
  return statSync(underRoot(folder), { throwIfNoEntry: false })?.isDirectory()
    ? readdirSync(underRoot(folder))
    : [];
}

/** Outside /etc, the settings lie among the data. A folder without them is waiting for its copy of the primary. */
function postgresqlFiles(folder: string): string[] {
  if (!existsSync(underRoot(`${folder}/postgresql.conf`))) return [];
  if (folder.startsWith("/etc/")) return [folder];
  return ["postgresql.conf", "pg_hba.conf", "pg_ident.conf", "conf.d"].map(
    (name) => `${folder}/${name}`,
  );
}

/** The files of the instances that the node starts by itself, such as its own tunnel wg1 beside the cluster's wg0. */
function ofOtherInstances(unit: string, folders: readonly string[]): string[] {
  const [template] = /^[^@]+@/.exec(unit) ?? [];
  if (template === undefined) return [];
  const others = namesIn(UNIT_FOLDER)
    .filter((name) => name.endsWith(".wants"))
    .flatMap((name) => namesIn(`${UNIT_FOLDER}/${name}`))
    .filter((name) => name.startsWith(template) && name !== unit)
    .map((name) => name.slice(template.length, name.lastIndexOf(".")));
  return folders.flatMap((folder) =>
    namesIn(folder).flatMap((name) =>
      others.includes(name.replace(/\.\w+$/, "")) ? `${folder}/${name}` : [],
    ),
  );
}

/** Tomcat unpacks an archive by itself, wherever it runs. */
function unpackedIn(folder: string): string[] {
  return namesIn(folder).flatMap((name) =>
    name.endsWith(".war") ? `${folder}/${name.slice(0, -4)}` : [],
  );
}

/** Without a unit, the command is empty. Null if systemd does not answer. */
export async function commandOfUnit(unit: string | undefined): Promise<UnitCommand | null> {
  const definitions = await definitionsOf(unit === undefined ? [] : [unit]).catch(() => null);
  const [definition = ""] = definitions ?? [];
  return definitions && unitCommandOf(definition, readDefaults(environmentFilesOf(definition)));
}

async function definitionsOf(units: readonly string[]): Promise<string[]> {
  if (units.length === 0 || rootPrefix() !== "" || !existsSync("/run/systemd/system")) return [];
  const shown = await installed(["systemctl", "show", `--property=${PROPERTIES}`, "--", ...units]);
  if (shown === null) throw new Error("systemctl has failed");
  return shown.split("\n\n");
}

function wordsOf(definition: string, property: string): string[] {
  const lines = [...definition.matchAll(new RegExp(`^${property}=(.+)$`, "gm"))];
  return lines.flatMap(([, value]) => value!.split(" "));
}

function filesOf(definition: string): string[] {
  return [
    ...wordsOf(definition, "Id").flatMap(usualPathsOf),
    ...wordsOf(definition, "(?:SourcePath|EnvironmentFiles)").filter((word) =>
      word.startsWith("/"),
    ),
    ...wordsOf(definition, "ConfigurationDirectory").map((name) => `/etc/${name}`),
  ];
}

/** A program such as Compose reads files in its working directory without being told. */
function besideProgram(definition: string, shared: readonly string[]): string[] {
  const folder = /^WorkingDirectory=!?(\/.+?)\/?$/m.exec(definition)?.[1];
  if (folder === undefined || shared.some((each) => isWithin(folder, each))) return [];
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return names.map((name) => `${folder}/${name}`).filter(looksLikeSetting);
}
