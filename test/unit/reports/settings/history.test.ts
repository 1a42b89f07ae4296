/** Syncs that know the last one: whose copy is right, and the way back. */
import { expect, test } from "bun:test";
import * as fs from "node:fs";
import { scratch } from "../../../harness/scratch.ts";
import { inspected, unitResource } from "../check/cases.ts";
import { type Machine, type Tree, trio } from "./machines.ts";
import { back, sync } from "./syncs.ts";

const at = scratch();
const [A, B] = ["/etc/shop/a.conf", "/etc/shop/b.conf"];
const FIRST = { [A]: "a", [B]: "b" };

async function synced(tree: Tree = FIRST) {
  const [one, two, three] = trio(at("."), tree);
  expect(await sync(one, [two, three])).toEqual({ isDone: true, said: [] });
  return [one, two, three] as const;
}

const trees = (...machines: Machine[]) => machines.map((each) => each.tree());

test("a file that both nodes have changed is a conflict, whichever was later", async () => {
  const [one, two, three] = await synced();
  two.edit({ [A]: "theirs" });
  one.edit({ [A]: "ours" });
  expect(await sync(one, [two, three])).toEqual({
    isDone: false,
    said: [`${A} has a CONFLICT: it was changed both on node1 and on node2.`],
  });
  expect(trees(two, three)).toEqual([{ ...FIRST, [A]: "theirs" }, FIRST]);
});

test("edits of two files on two nodes both survive, with a sync from each", async () => {
  const [one, two, three] = await synced();
  one.edit({ [A]: "ours" });
  two.edit({ [B]: "theirs" });
  expect((await sync(one, [two, three])).said).toEqual([expect.stringContaining(B)]);
  expect(await sync(two, [one, three])).toEqual({ isDone: true, said: [] });
  expect(trees(one, two, three)).toEqual(Array(3).fill({ [A]: "ours", [B]: "theirs" }));
});

test.each<[string, Tree, Tree]>([
  ["a withdrawn file", { "/etc/shop/c": "c" }, { "/etc/shop/c": null }],
  ["a mistake that was taken back", { [A]: "mistake" }, { [A]: "a" }],
])("a node that was off does not bring back %s, and the check knows", async (_, first, later) => {
  const [one, two, three] = await synced();
  three.skewS = 3_600;
  one.edit(first);
  await sync(one, [two, three]);
  one.skewS = -3_600;
  one.edit(later);
  await sync(one, [two]);
  const { findings } = inspected({
    resources: unitResource("shop"),
    reports: { settings: await one.report() },
    report: { settings: await three.report() },
  });
  expect(findings[0]!.text).toMatch(
    /node1 and node3, where it was removed last$|is on node1 and node3$/,
  );
  expect((await sync(three, [one, two])).isDone).toBe(false);
  expect(trees(one, two)).toEqual([FIRST, FIRST]);
  expect(await sync(two, [one, three])).toEqual({ isDone: true, said: [] });
  expect(three.tree()).toEqual(FIRST);
});

test("a reinstalled node spreads nothing, and gets the real files after a question", async () => {
  const [one, two, three] = await synced();
  three.edit({ "/var/lib/muster": null, [A]: "default" });
  expect((await sync(three, [one, two], { agrees: () => true })).isDone).toBe(false);
  expect((await sync(one, [two, three])).isDone).toBe(false);
  expect((await sync(one, [two, three], { agrees: () => true })).isDone).toBe(true);
  await back([one, two, three]);
  expect((await sync(three, [one, two])).isDone).toBe(false);
  expect(trees(one, two, three)).toEqual([FIRST, FIRST, { ...FIRST, [A]: "default" }]);
});

test("a node's own file holds up only the sync after its edit, and a node can leave a common list", async () => {
  const [one, two, three] = await synced({ ...FIRST, "/etc/shop/only": "node2" });
  for (const each of [one, two, three]) each.edit({ [B]: `${each.name} key ${each.name.at(-1)}` });
  expect((await sync(one, [two, three])).isDone).toBe(false);
  await sync(one, [two, three], { force: true });
  one.edit({ [A]: "new", "/etc/shop/only": null });
  expect(await sync(one, [two, three])).toEqual({ isDone: true, said: [] });
  expect(two.tree()).toEqual({ [A]: "new", [B]: "node2 key 2" });
});

const EDIT = { [A]: "cert /etc/ssl/a.pem", [B]: null, "/etc/shop/c": "-> a.conf" };

test("the way back gives each node what it had, and leaves a file that was only named", async () => {
  const [one, two, three] = await synced();
  one.edit({ ...EDIT, "/etc/ssl/a.pem": "older than the sync" });
  two.edit({ [A]: "theirs" });
  await sync(one, [two, three], { force: true });
  expect(await back([three, two, one])).toEqual({ isDone: true, said: [] });
  expect(trees(one, two, three)).toEqual([
    { ...FIRST, "/etc/ssl/a.pem": "older than the sync" },
    { ...FIRST, [A]: "theirs" },
    FIRST,
  ]);
  expect(Object.values(one.tree("/var/lib/muster/sync"))).toContain(EDIT[A]!);
  await back([one, two, three]);
  expect(three.tree()).toEqual(FIRST);
});

test("a node that has missed the way back does not undo it, and takes it later", async () => {
  const [one, two, three] = await synced();
  one.edit(EDIT);
  await sync(one, [two]);
  await sync(one, [two, three]);
  await back([one, two]);
  expect((await sync(three, [one, two])).isDone).toBe(false);
  await back([one, two, three]);
  expect(trees(one, two, three)).toEqual([FIRST, FIRST, FIRST]);
  expect(await sync(three, [one, two])).toEqual({ isDone: true, said: [] });
});

test("the way back passes over an attempt that has failed, and asks about a later edit", async () => {
  const [one, two, three] = await synced();
  one.edit({ [A]: "typo" });
  await sync(one, [two, three], { failsOn: "node2" });
  one.edit({ [A]: "corrected" });
  expect((await sync(one, [two, three])).isDone).toBe(true);
  three.edit({ [A]: "later" });
  expect((await back([one, two, three])).said).toEqual([expect.stringContaining("on node3")]);
  await back([one, two, three], { force: true });
  expect(trees(one, two, three)).toEqual([FIRST, FIRST, FIRST]);
});

test("what a sync of 0.7.0 has left open is put back, and its folders are never pruned", async () => {
  const [one, two] = trio(at("."), FIRST);
  const [folder, { uid, gid }] = ["/var/lib/muster/sync/shop", fs.statSync(two.at(A))];
  const former = `${folder}/2026-12-24T10:00:00.000Z`;
  const written = [`${new Bun.CryptoHasher("sha256").update("a").digest("hex")} 420 ${uid}:${gid}`];
  two.edit({
    [`${folder}/synced`]: "",
    [`${folder}/2026-12-01T10:00:00.000Z${B}`]: "own",
    [former + A]: "former",
    [`${folder}/open.json`]: JSON.stringify({
      former,
      places: { [A]: { existed: true, written } },
      madeFolders: [],
    }),
  });
  fs.chmodSync(two.at(A), 0o644);
  expect((await one.changesOn(two)).listing).toMatchObject({ isOpen: true, wasSynced: true });
  await two.ask({ step: "put-back" });
  expect(two.tree()[A]).toBe("former");
  for (let n = 0; n < 12; n++) {
    one.edit({ [A]: `${n}` });
    await sync(one, [two], { force: true });
  }
  expect(Object.values(two.tree(folder))).toContain("own");
});

test("a mistake that no node has taken, and that was then removed, is no conflict", async () => {
  const [one, two, three] = await synced();
  one.edit({ [A]: "typo" });
  expect((await sync(one, [two, three], { failsOn: "node2" })).isDone).toBe(false);
  one.edit({ [A]: "a" });
  two.edit({ [A]: "theirs" });
  expect(await sync(two, [one, three])).toEqual({ isDone: true, said: [] });
  expect(trees(one, three)).toEqual(Array(2).fill({ ...FIRST, [A]: "theirs" }));
});

test("a mistake that no node has taken can be taken back, and is not replaced unasked", async () => {
  const [one, two, three] = await synced();
  one.edit({ [A]: "typo" });
  await sync(one, [two, three], { failsOn: "node2" });
  two.edit({ [A]: "theirs" });
  expect((await sync(two, [one, three])).said).toEqual([expect.stringContaining("CONFLICT")]);
  expect(await back([one, two, three])).toEqual({ isDone: true, said: [] });
  expect(trees(one, two)).toEqual([FIRST, { ...FIRST, [A]: "theirs" }]);
});

test("that mistake does not return after a sync of another file", async () => {
  const [one, two, three] = await synced();
  one.edit({ [A]: "typo" });
  await sync(one, [two, three], { failsOn: "node2" });
  one.edit({ [A]: "a", [B]: "other" });
  await sync(one, [two, three]);
  one.edit({ [A]: "good" });
  await sync(one, [two, three]);
  await back([one, two, three]);
  expect(trees(one, two)).toEqual(Array(2).fill({ [A]: "a", [B]: "other" }));
});

test("a mistake that a lost node has kept is repaired by the sender's next sync", async () => {
  const [one, two, three] = await synced();
  one.edit({ [A]: "typo" });
  await sync(one, [two, three], { failsOn: "node2", missesPutBack: true });
  one.edit({ [A]: "a" });
  expect(await sync(one, [two, three])).toEqual({ isDone: true, said: [] });
  expect(trees(two)).toEqual([FIRST]);
});
