import { basename, dirname } from "node:path";
import type { Disk } from "../../internal/foundations/ports/mod.ts";
import {
  KnownHostsStore,
  type PcsdWorld,
  PermissionStore,
  TokenStore,
} from "../../internal/frontends/api/mod.ts";

/** A disk in memory. */
function memoryDisk(): Disk & { files: Map<string, Uint8Array> } {
  const files = new Map<string, Uint8Array>();
  return {
    files,
    read: (path) => files.get(path) ?? null,
    writeAtomic: (path, content) => void files.set(path, Buffer.from(content)),
    remove: (path) => void files.delete(path),
    rename(from, to) {
      files.set(to, files.get(from)!);
      files.delete(from);
    },
    list: (folder) =>
      [...files.keys()].filter((path) => dirname(path) === folder).map((path) => basename(path)),
  };
}

/** A machine for pcsd that only records. Every password is "right"; eve is not in haclient. */
export function madeUpMachine() {
  const logged: string[] = [];
  const ran: string[][] = [];
  const environments: Record<string, string>[] = [];
  const disk = memoryDisk();
  let counter = 0;
  const groups: Record<string, string[]> = { hacluster: ["haclient"], ann: ["haclient"], eve: [] };
  const world: PcsdWorld = {
    disk,
    log: { write: (_level, message) => void logged.push(message) },
    tokens: new TokenStore(disk, "/users"),
    knownHosts: new KnownHostsStore(disk, "/known-hosts"),
    permissions: new PermissionStore(disk, "/settings"),
    path: (path) => path,
    nowMs: () => Date.parse("2026-11-23T02:28:02Z"),
    uuid: () => `token-${++counter}`,
    login: async (user, password) =>
      password === "right" && Object.hasOwn(groups, user) ? groups[user]! : null,
    isClosed: async () => false,
    groupsOf: async (user) => groups[user] ?? [],
    async run(argv, _stdin, environment) {
      environments.push(environment);
      ran.push(argv);
      return { code: 0, stdout: "out\n", stderr: "" };
    },
    async *follow() {},
    writeKeepingAccess: (path, content, mode) => disk.writeAtomic(path, content, mode),
    withFileHistory: (_user, write) => write(),
    giveToCluster() {},
    reloadCertificate() {},
    version: "0.12.0",
  };
  return { world, disk, logged, ran, environments, groups };
}
