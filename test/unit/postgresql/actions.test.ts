/** What the agent does with files and programs, where that needs no server. */
import { afterAll, expect, spyOn, test } from "bun:test";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { type Instance, readInstance } from "../../../cmd/postgresql/instance.ts";
import { ask } from "../../../cmd/postgresql/programs.ts";
import { ensureOneFileSystem, ensureOwnFolder, moveData } from "../../../cmd/postgresql/repairs.ts";
import { guardedRestore } from "../../../cmd/postgresql/server.ts";
import { Limits } from "../../../internal/base/mod.ts";

const folder = mkdtempSync(join(tmpdir(), "postgresql-"));
afterAll(() => rmSync(folder, { recursive: true }));

function instance(datadir: string, uid = userInfo().uid): Instance {
  const owner = { name: "postgres", uid, gid: userInfo().gid, home: folder };
  return { bindir: folder, datadir, aside: `${datadir}.muster`, owner } as Instance;
}

test("a full server is asked as a standby would, in whichever language it refuses", async () => {
  const psql = `#!/bin/sh
    case "$*" in *replication=database*) echo 1 ;; *) echo 'ВАЖНО:  слишком много клиентов' >&2; exit 2 ;; esac`;
  writeFileSync(join(folder, "psql"), psql, { mode: 0o755 });
  expect(await ask(instance(folder), "", ["select 1"])).toMatchObject({ code: 0, output: "1" });
});

test("the administrator's restore_command runs from its note, and only for log that is needed", () => {
  const restore = (file: string): [number, string] => {
    const values: Record<string, string> = { "%f": file, "%p": "pg_wal/X", "%r": "0", "%%": "%" };
    const line = guardedRestore(folder).replace(/%[fpr%]/g, (each) => values[each]!);
    const { exitCode, stdout } = Bun.spawnSync(["sh", "-c", line]);
    return [exitCode, stdout.toString()];
  };
  writeFileSync(join(folder, "restore-command"), `echo secret '%f' "%p" %r 5%%f; exit 7\n`);
  expect(guardedRestore(folder)).not.toContain("secret");
  expect(restore("0A")).toEqual([1, ""]);
  writeFileSync(join(folder, "uses-archive"), "");
  expect(restore("0A")).toEqual([7, "secret 0A pg_wal/X 0 5%f\n"]);
  expect(restore("02.history")).toEqual([1, ""]);
});

test("the folder of the data must be its owner's, or be named by the resource", () => {
  const [present, absent] = [join(folder, "present"), join(folder, "absent/data")];
  const other = userInfo().uid + 1;
  mkdirSync(present);
  for (const datadir of [present, absent]) {
    expect(() => ensureOwnFolder(instance(datadir))).not.toThrow();
    expect(() => ensureOwnFolder(instance(datadir, other))).toThrow("does not belong to postgres");
  }
  process.env["OCF_RESKEY_datadir"] = present;
  try {
    expect(() => ensureOwnFolder(instance(present, other))).not.toThrow();
    mkdirSync(`${present}.muster`);
    expect(() => ensureOwnFolder(instance(present, other))).toThrow("present.muster does not");
  } finally {
    delete process.env["OCF_RESKEY_datadir"];
  }
});

test("the name service has a time limit, and a started instance asks it only once", async () => {
  const variables = {
    HA_RSCTMP: folder,
    OCF_RESOURCE_INSTANCE: "db",
    OCF_RESKEY_CRM_meta_on_node: "a",
    OCF_RESKEY_system_user: "root",
  };
  mkdirSync(join(folder, "postgresql-db"));
  writeFileSync(join(folder, "postgresql-db/paths"), "/bin\n/etc\n/data\n");
  Object.assign(process.env, variables);
  const asked = spyOn(Bun, "spawnSync");
  try {
    for (const _ of ["monitor", "stop"]) expect((await readInstance(false)).owner.uid).toBe(0);
    expect(asked.mock.calls).toMatchObject([
      [expect.anything(), { timeout: Limits.nameServiceMs }],
    ]);
  } finally {
    asked.mockRestore();
    for (const name of Object.keys(variables)) delete process.env[name];
  }
});

test("old data are set aside even where their folder cannot be renamed", () => {
  const [old, other] = [join(folder, "old"), mkdtempSync("/dev/shm/postgresql-")];
  try {
    mkdirSync(old);
    for (const name of ["PG_VERSION", "table"]) writeFileSync(join(old, name), "17");
    moveData(old, join(other, "kept"));
    expect(readdirSync(join(other, "kept")).sort()).toEqual(["PG_VERSION", "table"]);
    expect(existsSync(old)).toBe(false);
  } finally {
    rmSync(other, { recursive: true });
  }
});

test("a copy of old data that breaks off does not get the name of a complete one", () => {
  const [old, other] = [join(folder, "whole"), mkdtempSync("/dev/shm/postgresql-")];
  try {
    mkdirSync(old);
    for (const name of ["PG_VERSION", "table"]) writeFileSync(join(old, name), "17");
    // The file cannot replace a folder, so the copy fails after it has begun.
    mkdirSync(join(other, "moving/table"), { recursive: true });
    expect(() => moveData(old, join(other, "kept"))).toThrow("table");
    expect(readdirSync(other)).toEqual(["moving"]);
    expect(readdirSync(old).sort()).toEqual(["PG_VERSION", "table"]);
  } finally {
    rmSync(other, { recursive: true });
  }
});

test("no copy begins on another file system, from where it could not replace the data", () => {
  const at = (aside: string) => () =>
    ensureOneFileSystem({ datadir: join(folder, "main"), aside } as Instance);
  expect(at("/dev/shm")).toThrow("is on another file system");
  // A link to there is no mount point itself.
  const elsewhere = mkdtempSync("/dev/shm/postgresql-");
  try {
    symlinkSync(elsewhere, join(folder, "link"));
    expect(at(join(folder, "link"))).toThrow("is on another file system");
  } finally {
    rmSync(elsewhere, { recursive: true });
  }
  expect(at(folder)).not.toThrow();
});
