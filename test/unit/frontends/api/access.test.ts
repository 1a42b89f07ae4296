import { expect, test } from "bun:test";
import { isLocked } from "../../../../internal/command-support/pcsd/closed-accounts.ts";
import { pcsdApp, pcsdRoutes } from "../../../../internal/frontends/api/mod.ts";
import { Sessions } from "../../../../internal/frontends/api/requests/sessions.ts";
import { madeUpMachine } from "../../../harness/pcsd-world.ts";

function site() {
  const machine = madeUpMachine();
  machine.groups["eve"] = ["eve"];
  for (const user of ["hacluster", "ann", "eve"]) machine.world.tokens.add(user, `of-${user}`, 0);
  const app = pcsdApp(machine.world, false);
  const ask = async (user: string, path: string, method = "GET") =>
    app.request(path, {
      method,
      headers: {
        cookie: `token=of-${user}`,
        authorization: `Bearer of-${user}`,
        "content-type": "application/json",
      },
      ...(method === "POST" && { body: "{}" }),
    });
  const status = async (...request: Parameters<typeof ask>) => (await ask(...request)).status;
  return { ...machine, ask, status };
}

test.each(["/remote/check_auth", "/api/v1/cluster"])(
  "a closed account loses %s, unless it is hacluster",
  async (path) => {
    const { world, status } = site();
    expect(await status("ann", path)).toBe(200);
    world.isClosed = async () => true;
    expect([await status("ann", path), await status("hacluster", path)]).toEqual([401, 200]);
  },
);

test("only a password that exists can be locked", () => {
  const hashes = ["!$y$j", "!!$6$a", "$y$j", "!", "!!", "!*", "*"];
  expect(hashes.filter((hash) => isLocked(`ann:${hash}:20000::::::`))).toEqual(["!$y$j", "!!$6$a"]);
});

test("tokens are listed without their secret and revoked, but the nodes keep theirs", async () => {
  const { world, ask } = site();
  world.knownHosts.change(
    { node1: { dest_list: [{ addr: "node1", port: 2224 }], token: "of-hacluster" } },
    [],
  );
  const listed = await (await ask("hacluster", "/remote/access_list")).text();
  expect(listed).not.toContain("of-");
  for (const which of ["hacluster", "ann", JSON.parse(listed).tokens[2].id])
    await ask("hacluster", `/remote/access_revoke?which=${which}`);
  expect(world.tokens.list().map(({ user }) => user)).toEqual(["hacluster"]);
});

test("revoking a user ends that user's sessions on the page", () => {
  const { world } = site();
  const sessions = new Sessions(world);
  const ids = ["ann", "eve"].map((user) => sessions.begin(user));
  expect(world.tokens.revoke("ann", [])).toEqual({ revoked: 2, kept: 0 });
  expect(ids.map((id) => sessions.userOf(id))).toEqual([null, "eve"]);
});

test("a reader sees the state, and reaches nothing that changes it or shows passwords", async () => {
  const { status, ran } = site();
  const change = (user: string, how: string) =>
    status("hacluster", `/remote/access_reader?user=${user}&change=${how}`);
  expect([
    await change("ann", "add"),
    await change("nobody", "add"),
    await change("eve", "add"),
  ]).toEqual([400, 400, 200]);
  for (const [path, { right, dialect }] of pcsdRoutes)
    if (right !== "anybody")
      expect([path, await status("eve", path, dialect.methods[0])]).toEqual([path, 401]);
  for (const path of ["cib", "configuration/fence-devices"])
    expect(await status("eve", `/api/v1/${path}`)).toBe(403);
  for (const path of ["stonith/config", "cluster/stop", "node/standby"])
    expect(await status("eve", `/api/v1/pcs/${path}`, "POST")).toBe(403);
  expect(ran).toEqual([]);
  expect([
    await status("eve", "/api/v1/cluster"),
    await status("ann", "/remote/cluster_stop"),
  ]).toEqual([200, 200]);
  await change("eve", "remove");
  expect(await status("eve", "/api/v1/cluster")).toBe(401);
});
