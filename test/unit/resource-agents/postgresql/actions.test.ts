/** What the agent does with files and programs, where that needs no server. */
import { afterAll, expect, spyOn, test } from "bun:test";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import { filesOf } from "../../../../internal/host/postgresql/files.ts";
import { readInstance } from "../../../../internal/host/postgresql/mod.ts";
import { localQueries } from "../../../../internal/host/postgresql/queries.ts";
import {
  ensureOneFileSystem,
  ensureOwnFolder,
} from "../../../../internal/resource-agents/postgresql/agent/copy.ts";
import { guardedRestore } from "../../../../internal/resource-agents/postgresql/agent/server.ts";
import { type Instance, Notes } from "../../../../internal/resource-agents/postgresql/mod.ts";
import { parsePromotion } from "./rules.ts";

const folder = mkdtempSync(join(tmpdir(), "postgresql-"));
afterAll(() => rmSync(folder, { recursive: true }));

function instance(datadir: string, uid = userInfo().uid): Instance {
  const owner = { name: "postgres", uid, gid: userInfo().gid, home: folder };
  const db = { bindir: folder, datadir, aside: `${datadir}.muster`, owner } as Instance;
  return { ...db, files: filesOf(db) };
}

const { moveFolder } = instance(folder).files.asRoot;

test("a full server is asked as a standby would, in whichever language it refuses", async () => {
  const psql = `#!/bin/sh
    case "$*" in *replication=database*) echo true ;; *) echo 'ВАЖНО:  слишком много клиентов' >&2; exit 2 ;; esac`;
  writeFileSync(join(folder, "psql"), psql, { mode: 0o755 });
  expect(await localQueries(instance(folder)).isPrimary()).toBe(true);
});

test("a query to a server that hangs ends", async () => {
  writeFileSync(join(folder, "psql"), "#!/bin/sh\nexec sleep 600", { mode: 0o755 });
  await expect(localQueries(instance(folder)).survey(50)).rejects.toMatchObject({ kind: "silent" });
});

test("the notes of 0.5.0 and 0.6.0 open, and are written as they read them", () => {
  const [before, next] = ["7 4 a 2 sync a,b,c", "7 5 b 2 sync a,b,c"];
  const election = { before: parsePromotion(before), next: parsePromotion(next) };
  const cases: [Parameters<Notes["get"]>[0], string, unknown][] = [
    ["paths", "/bin\n/etc/pg\n/data", { bindir: "/bin", pgdata: "/etc/pg", datadir: "/data" }],
    ["worker", "4711", 4711],
    ["promoted", "", true],
    ["expects", "812.5 stop", { sinceMs: 812_500, willStop: true }],
    ["elected", `${before}\n${next}\n`, { ...election, way: "promotes" }],
    ["elected", `\n${next}\nresumes`, { ...election, before: null, way: "resumes" }],
    ["positions", "0/3000148\n1/0", [0x3000148, 2 ** 32]],
    ["standbys", "a,b", ["a", "b"]],
    ["lost-slots", "", []],
    [
      "limits",
      "max_connections = 150\nreserved_connections = 2",
      { max_connections: 150, reserved_connections: 2 },
    ],
  ];
  const notes = new Notes(instance(folder).files, folder);
  for (const [name, text, value] of cases) {
    writeFileSync(notes.pathOf(name), `${text}\n`);
    expect<unknown>(notes.get(name)).toEqual(value);
    notes.forget(name);
    notes.set(name, value as never);
    expect(readFileSync(notes.pathOf(name), "utf8")).toBe(`${text}\n`);
  }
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
  const named = { ...instance(present, other), isFolderNamed: true };
  expect(() => ensureOwnFolder(named)).not.toThrow();
  mkdirSync(`${present}.muster`);
  expect(() => ensureOwnFolder(named)).toThrow("present.muster does not");
});

test.each([
  ["", "always", undefined],
  ["no", "never", undefined],
  ["when-possible", "when-possible", undefined],
  ["when_possible", "always", "when_possible"],
])("synchronous=%s", async (value, synchronous, unknown) => {
  const variables = { OCF_RESKEY_CRM_meta_on_node: "a", OCF_RESKEY_synchronous: value };
  Object.assign(process.env, variables);
  try {
    const db = await readInstance(true);
    expect<unknown>([db.synchronous, db.unknownSynchrony]).toEqual([synchronous, unknown]);
  } finally {
    for (const name of Object.keys(variables)) delete process.env[name];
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
    moveFolder(old, join(other, "kept"));
    expect(readdirSync(join(other, "kept")).sort()).toEqual(["PG_VERSION", "table"]);
    expect(existsSync(old)).toBe(false);
  } finally {
    rmSync(other, { recursive: true });
  }
});

test("old data stay whole until their copy has its name", () => {
  const [old, other] = [join(folder, "whole"), mkdtempSync("/dev/shm/postgresql-")];
  try {
    mkdirSync(old);
    for (const name of ["PG_VERSION", "table"]) writeFileSync(join(old, name), "17");
    // The copy cannot replace a file, so it fails at its last step.
    writeFileSync(join(other, "kept"), "");
    expect(() => moveFolder(old, join(other, "kept"))).toThrow("kept");
    expect(readdirSync(other).sort()).toEqual(["kept", "moving"]);
    expect(readdirSync(old).sort()).toEqual(["PG_VERSION", "table"]);
  } finally {
    rmSync(other, { recursive: true });
  }
});

test("no copy begins on another file system, from where it could not replace the data", () => {
  const at = (aside: string) => () =>
    ensureOneFileSystem({ ...instance(join(folder, "main")), aside });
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
