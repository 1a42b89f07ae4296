/** Both ends of `muster sync`, on real disks. */
import { expect, test } from "bun:test";
import * as fs from "node:fs";
import {
  attributesOf,
  setAttributes,
  withDescriptor,
} from "../../../../internal/host/files/mod.ts";
import { receive, signed } from "../../../../internal/operations/sync/mod.ts";
import type { Change } from "../../../../internal/reports/settings/mod.ts";
import { musterBinary } from "../../../harness/sandbox-fixture.ts";
import { scratch } from "../../../harness/scratch.ts";
import { type Machine, pair, type Tree } from "./machines.ts";
import { sync } from "./syncs.ts";

const at = scratch();
const MAIN = "/etc/shop/shop.conf";
const isRoot = process.getuid!() === 0;
const BEFORE = {
  [MAIN]: "cert /etc/ssl/old.pem\nmap /etc/aliases\n",
  "/etc/shop/conf.d/gone": "gone",
  "/etc/shop/available/site": "cert /etc/tls/site/site.pem",
  "/etc/ssl/old.pem": "old",
  "/etc/aliases": "a",
  "/etc/aliases.db": "\0a",
};
const EDIT = {
  [MAIN]: "cert /etc/ssl/new.pem\nmap /etc/aliases\n",
  "/etc/shop/conf.d/gone": null,
  "/etc/shop/enabled/site": "-> ../available/site",
  "/etc/tls/site/site.pem": "site",
  "/etc/ssl/new.pem": "new",
  "/etc/aliases": "b",
  "/etc/aliases.db": "\0b",
};

function edited(edit: Tree = EDIT, before: Tree = BEFORE): [Machine, Machine] {
  const [one, two] = pair(at("."), before);
  one.edit(edit);
  return [one, two];
}

async function told(one: Machine, two: Machine, acknowledged: string[] = []): Promise<string[]> {
  const { changes, spared } = await one.changesOn(
    two,
    new Map(acknowledged.map((path) => [path, null])),
  );
  return [
    ...changes.map(({ action, path, isLater, isPersonal, refusal }) =>
      [action, path, isLater && "later", isPersonal && "personal", refusal]
        .filter(Boolean)
        .join(" "),
    ),
    ...spared.map(({ path, reason }) => `spare ${path} ${reason}`),
  ];
}

test("the other node gets the same files, and keeps the former ones", async () => {
  const [one, two] = edited();
  fs.chmodSync(one.at("/etc/tls/site"), 0o710);
  await one.sendTo(two);
  expect(two.tree()).toEqual(one.tree());
  expect(fs.statSync(two.at("/etc/tls/site")).mode & 0o777).toBe(0o710);
  expect([await told(one, two), await told(two, one)]).toEqual([[], []]);
  expect((await one.changesOn(two)).listing.isOpen).toBe(true);
  const kept = await two.ask({ step: "keep" });
  expect(fs.readFileSync(two.at(`${kept.ok && kept.value}${MAIN}`), "utf8")).toBe(BEFORE[MAIN]);
  expect(fs.statSync(two.at("/var/lib/muster/sync")).mode & 0o777).toBe(0o700);
  expect((await one.changesOn(two)).listing.isOpen).toBe(false);
});

test("a node's own version outlasts any number of syncs, and its folders have their true modes", async () => {
  const [one, two] = edited({});
  fs.chmodSync(two.at("/etc/shop"), 0o751);
  const kept: string[] = [];
  for (let n = 0; n < 13; n++) {
    one.edit({ [MAIN]: `version ${n}` });
    await one.sendTo(two);
    kept.push(two.at(`${((await two.ask({ step: "keep" })) as { value: string }).value}`));
  }
  expect(kept.flatMap((folder, n) => (fs.existsSync(folder) ? [] : n))).toEqual([1, 2]);
  expect(fs.readFileSync(kept[0] + MAIN, "utf8")).toBe(BEFORE[MAIN]);
  for (const folder of ["/", "/etc", "/etc/shop"])
    expect(fs.statSync(kept[0] + folder).mode).toBe(fs.statSync(two.at(folder)).mode);
});

test("an edit between two writes is kept too", async () => {
  const [one, two] = edited();
  await one.sendTo(two);
  two.edit({ [MAIN]: `${EDIT[MAIN]}by hand` });
  await one.sendTo(two);
  await two.ask({ step: "put-back" });
  expect(Object.values(two.tree("/var/lib/muster/sync"))).toContain(`${EDIT[MAIN]}by hand`);
});

test("a file with the node's own name is neither replaced nor removed by force", async () => {
  const [one, two] = edited({ "/etc/shop/own": "node1 key-1", "/etc/shop/new": "" });
  const own = { "/etc/shop/own": "node2 key-2", "/etc/shop/other": "node2 key-3" };
  two.edit(own);
  await sync(one, [two], { force: true });
  expect(two.tree()).toEqual({ ...one.tree(), ...own });
});

test("a node gets back what it had before the first of two syncs that were not kept, but for its own edits", async () => {
  const [one, two] = edited();
  await one.sendTo(two);
  one.edit({ [MAIN]: "still broken" });
  await one.sendTo(two);
  two.edit({ "/etc/aliases": "by hand" });
  await two.ask({ step: "put-back" });
  expect(two.tree()).toEqual({ ...BEFORE, "/etc/aliases": "by hand" });
  expect(fs.existsSync(two.at("/etc/tls"))).toBe(false);
});

test.skipIf(!isRoot)(
  "a file gets the sender's owner and mode, and keeps its attributes",
  async () => {
    const [one, two] = edited({});
    fs.chownSync(one.at(MAIN), 1, 54_321);
    fs.chmodSync(one.at(MAIN), 0o640);
    const note = new Map([["user.note", Buffer.from("x")]]);
    const lost = withDescriptor(fs.openSync(two.at(MAIN), "r"), (fd) => setAttributes(fd, note));
    expect(await told(one, two)).toEqual([`access ${MAIN}`]);
    await one.sendTo(two);
    expect(fs.statSync(two.at(MAIN))).toMatchObject({ uid: 1, gid: 54_321, mode: 0o100640 });
    expect(attributesOf(two.at(MAIN)).has("user.note")).toBe(lost.length === 0);
  },
);

test.each<[string, Tree, Tree, string[]]>([
  ["a later edit there", { [MAIN]: "a" }, { [MAIN]: "b" }, [`replace ${MAIN} later`]],
  [
    "a later file there",
    { [MAIN]: BEFORE[MAIN] },
    { "/etc/shop/new": "" },
    ["remove /etc/shop/new later"],
  ],
  ["a later comment or index there", {}, { "/etc/aliases": "a\n# x", "/etc/aliases.db": "\0" }, []],
  [
    "each node's own name",
    { "/etc/shop/a": "node1" },
    { "/etc/shop/a": "node2" },
    ["spare /etc/shop/a personal"],
  ],
  [
    "more than the own name",
    { "/etc/shop/a": "node1 new" },
    { "/etc/shop/a": "node2" },
    ["replace /etc/shop/a later personal"],
  ],
  [
    "a list of all nodes",
    { "/etc/shop/a": "node1 node2 new" },
    { "/etc/shop/a": "node1 node2" },
    ["replace /etc/shop/a later"],
  ],
  [
    "a newly named file that exists there",
    { "/etc/shop/a": "/etc/x.conf /etc/y.conf", "/etc/x.conf": "1", "/etc/y.conf": "" },
    { "/etc/x.conf": "2", "/etc/y.conf": "" },
    ["add /etc/shop/a", "add /etc/x.conf uncounted"],
  ],
  [
    "a folder in a file's place",
    { "/etc/shop/a": "" },
    { "/etc/shop/a/b~": "" },
    ["add /etc/shop/a changed"],
  ],
])("%s is told", async (_, here, there, expected) => {
  const [one, two] = edited(here);
  two.edit(there);
  expect(await told(one, two)).toEqual(expected);
});

test("an acknowledged file stays, with what is made of it", async () => {
  const [one, two] = edited({ "/etc/aliases": "b", "/etc/aliases.db": "\0b" });
  expect(await told(one, two, ["/etc/aliases"])).toEqual(["spare /etc/aliases acknowledged"]);
});

test.each<[string, Tree, Tree]>([
  ["is edited", { "/etc/shop/conf.d/gone": "new" }, { "/etc/shop/conf.d/gone": "meanwhile" }],
  ["is edited", { "/etc/shop/conf.d/gone": null }, { "/etc/shop/conf.d/gone": "meanwhile" }],
  ["is made", { "/etc/shop/a": "new" }, { "/etc/shop/a": "meanwhile" }],
  ["is removed", { "/etc/shop/conf.d/gone": "new" }, { "/etc/shop/conf.d/gone": null }],
])("a file that %s after the preview stays as it is", async (_, here, meanwhile) => {
  const [one, two] = edited(here);
  const { offer } = await one.changesOn(two);
  two.edit(meanwhile);
  const before = two.tree();
  expect(await two.ask({ step: "write", offer })).toMatchObject({ ok: false });
  expect(two.tree()).toEqual(before);
});

test("a renewed certificate behind a link arrives, through the node's own link or as a plain file", async () => {
  const live = "/etc/letsencrypt/live/shop/cert.pem";
  const before = { [MAIN]: `cert ${live}`, "/etc/shop/a.pem": "-> /srv/a", "/srv/a": "1" };
  const [one, two] = edited(
    {
      [live]: "-> ../../archive/shop/cert2.pem",
      "/etc/letsencrypt/archive/shop/cert2.pem": "2",
      "/srv/a": "2",
    },
    before,
  );
  await one.sendTo(two);
  expect(two.tree()).toEqual({ ...before, [live]: "2", "/srv/a": "2" });
  expect([await told(one, two), await told(two, one)]).toEqual([[], []]);
});

test("only what every user can read is shown", async () => {
  const [one, two] = edited({ "/etc/shop/a": "x", "/etc/shop/b": "x", "/etc/shop/c/d": "x" });
  fs.chmodSync(one.at("/etc/shop/b"), 0o640);
  fs.chmodSync(one.at("/etc/shop/c"), 0o750);
  const { changes } = await one.changesOn(two);
  expect(changes.map(({ lines }) => lines)).toEqual([["+ x"], undefined, undefined]);
});

test("a node writes nothing outside the service's paths, whatever it is sent", async () => {
  const outside = {
    "/etc/passwd": "x",
    "/etc/other/a.conf": "x",
    "/root/a": "x",
    "/srv/data/a": "x",
  };
  const [, two] = pair(at("."), { [MAIN]: "", ...outside });
  const access = { mode: 0o755, user: `${process.getuid!()}`, group: `${process.getgid!()}` };
  const change = (path: string, file: object | null): Change => ({
    path,
    expected: null,
    file: file && { ...access, modifiedMs: 1, ...file },
  });
  const file = (path: string, text = "sent", link?: string) =>
    change(path, { content: Buffer.from(text).toString("base64url"), link });
  const send = async (...changes: Change[]) => {
    const offer = { changes, folders: { "/etc/shop/d": access }, identity: [] };
    return (await two.ask({ step: "write", offer })).ok;
  };
  const links = { root: "/root", usr: "/usr/lib", data: "/srv/data", passwd: "../passwd" };
  for (const [name, link] of Object.entries(links))
    expect(await send(change(`/etc/shop/${name}`, { link }))).toBe(true);
  expect(await send(file("/etc/shop/plain", "/etc/shop/root/a /etc/shop/root/b", "/root/a"))).toBe(
    true,
  );
  const refused = [
    ...[
      "/etc/other/b",
      "/etc/shop/../other/b",
      "etc/shop/b",
      "/etc/shopping",
      "/etc/shop/root/b",
    ].map((path) => [file(path)]),
    ...["/etc/shop/usr/b", "/etc/shop/data/b"].map((path) => [file(path)]),
    ...["/etc/cron.d/a", "/etc/other/a.conf", "/root/.ssh/a.key"].map((path) => [
      file("/etc/shop/n", path),
      file(path),
    ]),
    [change("/etc/other/a.conf", null)],
    [change("/etc/shop/other", { link: "/etc/other" })],
    [change("/etc/shop.d", { link: "/root" })],
    [change("/etc/shop/d", { link: "/root" }), file("/etc/shop/d/b")],
  ];
  for (const changes of refused)
    expect([changes, await send(...changes)]).toEqual([changes, false]);
  const rest = Object.entries(two.tree()).filter(([path]) => !path.startsWith("/etc/shop/"));
  expect(Object.fromEntries(rest)).toEqual(outside);
});

test("a remote node goes by its own key, a cluster node only by the ring's, and none takes an empty proof", async () => {
  const [one, two] = edited({ "/etc/pacemaker/authkey": "remote" });
  const step = { node: "node2", service: "shop", step: "list" } as const;
  const isTaken = async (proof?: string) => {
    const request = await one.as(() => signed(step, true));
    return (await two.as(() => receive({ ...request, proof: proof ?? request.proof }))).ok;
  };
  two.edit({ "/etc/pacemaker/authkey": "remote", "/etc/corosync/authkey": "another ring" });
  expect(await isTaken()).toBe(false);
  two.edit({ "/etc/corosync/authkey": null });
  expect([await isTaken(), await isTaken("")]).toEqual([true, false]);
  two.edit({ "/etc/pacemaker/authkey": null });
  expect([await isTaken(), await isTaken("")]).toEqual([false, false]);
});

test("a request without the proof of root is refused", async () => {
  const [, two] = edited();
  const request = await two.request({ step: "list" });
  for (const proof of ["", "0".repeat(64)])
    expect(await two.as(() => receive({ ...request, proof }))).toMatchObject({ ok: false });
});

const hasStrace = Bun.spawnSync(["sh", "-c", "strace -o /dev/null true"]).success;

/** The receiver as its own process. strace gives it this fault at its nth call of a kind. */
async function writeWith(fault: string, calls: string, nth: number) {
  const [one, two] = edited();
  const { offer } = await one.changesOn(two);
  const stdin = Buffer.from(JSON.stringify(await two.request({ step: "write", offer })));
  const strace = [
    "strace",
    "-o",
    "/dev/null",
    "-e",
    `trace=${calls}`,
    "-e",
    `inject=${calls}:${fault}:when=${nth}`,
  ];
  const { stdout } = Bun.spawnSync([...strace, musterBinary, "look", "syncSettings"], {
    stdin,
    env: { MUSTER_ROOT: two.root, PATH: process.env["PATH"] },
  });
  return { one, two, said: stdout.toString() };
}

const STEPS = ["fsync", "rename,renameat,renameat2"];
/** A receiver that never answers, as without a build, would otherwise be asked for ever. */
const MOST_CALLS = 200;

test.skipIf(!hasStrace).each(STEPS)(
  "a node that is killed at any %s has whole files, and can go on or back",
  async (calls) => {
    let nth = 1;
    for (; nth < MOST_CALLS; nth++) {
      const { one, two, said } = await writeWith("signal=KILL", calls, nth);
      if (said !== "") break;
      const [old, fresh]: Tree[] = [BEFORE, one.tree()];
      const files = Object.entries(two.tree()).filter(([path]) => !path.endsWith(".muster-new"));
      expect(files.filter(([path, text]) => text !== old![path] && text !== fresh![path])).toEqual(
        [],
      );
      if (nth % 2 === 0) await one.sendTo(two);
      await two.ask({ step: nth % 2 === 0 ? "keep" : "put-back" });
      expect(two.tree()).toEqual(nth % 2 === 0 ? fresh! : old!);
    }
    expect(nth).toBeWithin(11, MOST_CALLS);
  },
  600_000,
);

test.skipIf(!hasStrace).each(STEPS)(
  "a disk that is full at any %s leaves all files as they were",
  async (calls) => {
    let nth = 1;
    for (; nth < MOST_CALLS; nth++) {
      const { two, said } = await writeWith("error=ENOSPC", calls, nth);
      if (said.startsWith('{"ok":true')) break;
      expect([said, two.tree()]).toEqual(['{"ok":false,"error":"its disk is full"}', BEFORE]);
    }
    expect(nth).toBeWithin(11, MOST_CALLS);
  },
  600_000,
);
