/** A node whose disk takes nothing says so: pcs shows the text of a refusal, not that of a server's error. */
import { expect, test } from "bun:test";
import { DiskError } from "../../../../internal/foundations/ports/mod.ts";
import { pcsdApp } from "../../../../internal/frontends/api/mod.ts";
import { madeUpMachine } from "../../../harness/pcsd-world.ts";

test.each([
  ["ENOSPC", 400, "the disk is full"],
  ["EROFS", 400, "read-only"],
  ["EINVAL", 500, "Internal error"],
])("corosync.conf meets %s", async (code, status, words) => {
  const writeKeepingAccess = () => {
    throw new DiskError("not written", code);
  };
  const app = pcsdApp({ ...madeUpMachine().world, writeKeepingAccess }, false);
  const post = (name: string, fields: Record<string, string>, headers = {}) =>
    app.request(`/remote/${name}`, { method: "POST", body: new URLSearchParams(fields), headers });
  const token = await (await post("auth", { username: "hacluster", password: "right" })).text();
  const form = { corosync_conf: "totem {\n}\n" };
  const answer = await post("set_corosync_conf", form, { cookie: `token=${token}` });
  expect([answer.status, await answer.text()]).toEqual([status, expect.stringContaining(words)]);
});
