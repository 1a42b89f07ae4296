import { promisePairs } from "../../../foundations/cib/mod.ts";
import { parseXml, printXml } from "../../../foundations/xml/mod.ts";
import { NODE_CERTIFICATES } from "../../../ring/qdevice/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { ArchiveEntry } from "../frame/environment.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { REMOTE_KEY, RING_KEY, readIfThere, SAVED_CIB } from "../nodes/key-files.ts";
import { DEVICE_SERVICE, usesDevice } from "../qdevice/service.ts";
import { backupGaps, CERTIFICATES } from "./backup-gaps.ts";
import { restoreOnAllNodes, SERVICES } from "./restore-all.ts";
import { restoreLocalSbd, sbdEntries } from "./sbd-backup.ts";
import { restoreTokens, tokenEntries } from "./token-backup.ts";

/** What a backup holds: names in the archive and where the files belong. */
const FILES = [
  { name: "cib.xml", path: SAVED_CIB, mode: 0o600, required: true },
  { name: "corosync_authkey", path: RING_KEY, mode: 0o400, required: false },
  { name: "pacemaker_authkey", path: REMOTE_KEY, mode: 0o440, required: false },
  { name: "corosync.conf", path: "/etc/corosync/corosync.conf", mode: 0o644, required: true },
  {
    name: "pcs_settings.conf",
    path: "/var/lib/pcsd/pcs_settings.conf",
    mode: 0o644,
    required: false,
  },
];

const FOLDERS = [
  { name: "uidgid.d", path: "/etc/corosync/uidgid.d", mode: 0o644 },
  { name: CERTIFICATES, path: NODE_CERTIFICATES, mode: 0o600 },
];

const VERSION_FILE = "version.txt";
const VERSION = 1;
/** An empty entry, present if the cluster starts when the machine boots. */
const AT_BOOT = "starts-at-boot";
const SUFFIX = ".tar.bz2";

/** `config backup [FILE]`: an archive in FILE, or on standard output. */
export async function configBackup(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--force"]);
  const [given] = argv;
  if (argv.length > 1) throw new CommandLineError();
  const path = given === undefined || given.endsWith(SUFFIX) ? given : `${given}${SUFFIX}`;
  if (path !== undefined && !options.force && context.env.fileKind(path) !== "none") {
    context.die(`'${path}' already exists, use --force to overwrite`);
  }
  const packed = await context.env.archive.pack(await backupEntries(context), path ?? null);
  if (!packed.ok) context.die(`unable to write the backup: ${packed.error}`);
}

export async function backupEntries(context: PcsContext): Promise<ArchiveEntry[]> {
  const version = new TextEncoder().encode(String(VERSION));
  const entries: ArchiveEntry[] = [{ name: VERSION_FILE, content: version }];
  for (const { name, path, required } of FILES) {
    const content = await (required ? context.env.systemBytes(path) : readIfThere(context, path));
    if (content !== null)
      entries.push({ name, content: path === SAVED_CIB ? withoutPromises(content) : content });
    else if (required) context.die(`unable to create the backup: '${path}' cannot be read`);
  }
  for (const folder of FOLDERS) {
    const listed = await context.env.systemFolder(folder.path);
    for (const { name } of listed.ok ? listed.value : []) {
      const content = await readIfThere(context, `${folder.path}/${name}`);
      if (content !== null) entries.push({ name: `${folder.name}/${name}`, content });
    }
  }
  if ((await context.env.service("pacemaker")).enabled)
    entries.push({ name: AT_BOOT, content: new Uint8Array() });
  return [...entries, ...(await sbdEntries(context)), ...(await tokenEntries(context))];
}

/** A remote node's watchdog may have been released by the time of the restore. */
function withoutPromises(content: Uint8Array): Uint8Array {
  const cib = parseXml(new TextDecoder().decode(content));
  const pairs = cib.ok ? promisePairs(cib.value) : [];
  if (!cib.ok || pairs.length === 0) return content;
  for (const pair of pairs) pair.remove();
  return new TextEncoder().encode(printXml(cib.value));
}

/** `config restore [--local] [FILE]`: puts the files of an archive in their places. */
export async function configRestore(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--local", "--request-timeout"]);
  if (argv.length > 1) throw new CommandLineError();
  const unpacked = await context.env.archive.unpack(argv[0] ?? null);
  if (!unpacked.ok) context.die(`unable to restore the cluster: ${unpacked.error}`);
  const files = new Map(unpacked.value.map(({ name, content }) => [name, content]));
  checkBackup(context, files);
  for (const text of backupGaps(unpacked.value)) context.report.warning(text);
  if (!options.has("--local")) return restoreOnAllNodes(context, unpacked.value);
  for (const service of SERVICES) {
    if ((await context.env.service(service)).running) {
      context.die(
        "Cluster is currently running on this node. You need to stop the cluster in order to " +
          "restore the configuration.",
      );
    }
  }
  // First, so that this node cannot start without the watchdog on which the others count.
  await restoreLocalSbd(context, unpacked.value);
  await putBack(context, files);
}

function checkBackup(context: PcsContext, files: ReadonlyMap<string, Uint8Array>): void {
  const wanted = [VERSION_FILE, ...FILES.filter((each) => each.required).map(({ name }) => name)];
  const absent = wanted.filter((name) => !files.has(name));
  if (absent.length > 0) {
    context.die(
      `unable to restore the cluster, missing files in backup: ${absent.sort().join(", ")}`,
    );
  }
  const version = new TextDecoder().decode(files.get(VERSION_FILE)).trim();
  if (version !== String(VERSION)) {
    context.die(
      `Unsupported version of the backup, supported version is ${VERSION}, backup version is ` +
        `'${version}'`,
    );
  }
}

async function putBack(context: PcsContext, files: ReadonlyMap<string, Uint8Array>): Promise<void> {
  const { env } = context;
  const put = async (path: string, content: Uint8Array, mode: number) => {
    const written = await env.writeSystemFile(path, content, mode);
    if (!written.ok) context.die(`unable to restore the cluster: ${path}: ${written.error}`);
    context.completed.add(`${path} was replaced`);
  };
  // First: beside the old digest the restored CIB would count as damaged, and a CIB needs none.
  await env.removeAll("/var/lib/pacemaker/cib/cib.xml.sig");
  await env.removeAll("/var/lib/pacemaker/cib/cib.xml.sig.next");
  for (const { name, path, mode } of FILES) {
    const content = files.get(name);
    if (content !== undefined) await put(path, content, mode);
  }
  // Certificates that are left could take precedence over those of the backup.
  if ([...files.keys()].some((name) => name.startsWith(`${CERTIFICATES}/`)))
    await env.removeAll(NODE_CERTIFICATES);
  for (const [name, content] of files) {
    const [top, file, more] = name.split("/");
    const folder = FOLDERS.find((each) => each.name === top);
    if (folder !== undefined && file && more === undefined)
      await put(`${folder.path}/${file}`, content, folder.mode);
  }
  await restoreTokens(context, files);
  for (const service of files.has(AT_BOOT) ? ["corosync", "pacemaker"] : [])
    await env.serviceControl("enable", service);
  if ((await usesDevice(context)) && (await env.service("corosync")).enabled)
    await env.serviceControl("enable", DEVICE_SERVICE);
}
