/** corosync.conf may hold the ring's key: pcsd must not open a file that its owner has closed. */
import { afterEach, beforeEach, expect, test } from "bun:test";
import {
  chmodSync,
  chownSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { makeWorld } from "../../../../internal/command-support/pcsd/world.ts";
import { pcsdApp } from "../../../../internal/frontends/api/mod.ts";
import { madeUpMachine } from "../../../harness/pcsd-world.ts";

const TEXT = `totem {\n  key: ${"k".repeat(128)}\n  token: 5000\n}\n`;
const FILE = { type: "corosync_conf", data: TEXT, rewrite_existing: true };
const WAYS: [string, Record<string, string>][] = [
  ["set_corosync_conf", { corosync_conf: TEXT }],
  ["put_file", { data_json: JSON.stringify({ conf: FILE }) }],
];

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "muster-conf-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

async function send(route: string, form: Record<string, string>): Promise<void> {
  const { log, tokens, permissions, login, groupsOf, isClosed } = madeUpMachine().world;
  const path = (absolute: string): string => join(folder, basename(absolute));
  const world = {
    ...makeWorld(() => {}),
    log,
    tokens,
    permissions,
    login,
    groupsOf,
    isClosed,
    path,
  };
  const post = (name: string, fields: Record<string, string>, headers = {}) =>
    pcsdApp(world, false).request(`/remote/${name}`, {
      method: "POST",
      body: new URLSearchParams(fields),
      headers,
    });
  const token = await (await post("auth", { username: "hacluster", password: "right" })).text();
  await post(route, form, { cookie: `token=${token}` });
  expect(readFileSync(path("corosync.conf"), "utf8")).toBe(TEXT);
}

test.each(WAYS)("%s keeps the owner and mode of corosync.conf", async (route, form) => {
  const path = join(folder, "corosync.conf");
  writeFileSync(path, TEXT.replace("5000", "3000"));
  chmodSync(path, 0o640);
  if (process.getuid?.() === 0) chownSync(path, 12, 34);
  const { mode, uid, gid } = statSync(path);
  await send(route, form);
  expect(statSync(path)).toMatchObject({ mode, uid, gid });
});

test.each(WAYS)("%s lets everybody read a first corosync.conf", async (route, form) => {
  await send(route, form);
  expect(statSync(join(folder, "corosync.conf")).mode & 0o777).toBe(0o644);
});
