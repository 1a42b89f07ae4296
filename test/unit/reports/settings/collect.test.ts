/** The search for a service's settings on real disks, and the findings that come of it. */
import { expect, spyOn, test } from "bun:test";
import * as fs from "node:fs";
import { writeRun } from "../../../../internal/administration/rolling/run.ts";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import {
  acknowledgedIn,
  judge,
  setAcknowledgement,
} from "../../../../internal/reports/status/mod.ts";
import { madeUpFacts } from "../../../harness/overview.ts";
import { scratch } from "../../../harness/scratch.ts";
import { type Case, inputOf, inspected, settings, unitResource } from "../check/cases.ts";
import { pair, type Tree } from "./machines.ts";

const at = scratch();
const MAIN = "/etc/shop/shop.conf";

test("the settings are the unit's files, its folder, what these name, and what is listed", async () => {
  const counted = {
    "/etc/systemd/system/shop.service.d/own.conf": "EnvironmentFile=-/opt/shop/shop.env",
    "/etc/default/shop": "",
    "/etc/shop/.htpasswd": "",
    "/etc/shop/sites-available/off": "cert /etc/ssl/off.pem",
    "/etc/shop/sites-available/on": "cert /etc/ssl/on.pem",
    "/etc/shop/sites-enabled/on": "-> ../sites-available/on",
    "/etc/shop/nas-backup": "",
    "/etc/shop/sites-available/on-old": "",
    "/etc/shop/sites-enabled/on-old": "-> ../sites-available/on-old",
    "/etc/shop/module": "-> /usr/share/shop/module",
    "/etc/shop/shared": "-> /srv/data/shared.conf",
    "/etc/shop/linked": "-> /srv/git/site",
    "/etc/shop/circle": "-> circle",
    [MAIN]:
      "/etc/aliases /etc/passwd /etc/ssl/certs /etc/shop/rndc.key /srv/data/a.conf /etc/more/*",
    "/etc/aliases": "",
    "/etc/aliases.db": "",
    "/etc/more/a": "",
    "/etc/ssl/on.pem": "",
    "/opt/shop/shop.env": "",
    "/usr/local/share/shop/page": "",
  };
  const others = [
    "shop.conf~",
    "shop.conf.bak",
    "a.dpkg-dist",
    ".a.swp",
    "linked.2027-01-31",
    ".git/x",
    "rndc.key",
  ]
    .map((name) => `/etc/shop/${name}`)
    .concat(
      "/etc/passwd",
      "/etc/ssl/certs/a.pem",
      "/etc/ssl/off.pem",
      "/srv/data/a.conf",
      "/srv/git/site",
    );
  const tree = { ...counted, ...Object.fromEntries(others.map((path) => [path, "x"])) };
  const [one] = pair(at("."), tree, "settings-files=/usr/local/share/shop/,/etc,/etc/passwd");
  const { files, leftOut } = await one.settings();
  expect([...files.keys()].sort()).toEqual(Object.keys(counted).sort());
  expect(leftOut).toEqual(["/etc", "/etc/passwd"]);
  expect(files.get("/etc/shop/linked")).toMatchObject({ size: 1 });
});

/** node2 is the odd one, and has changed last. */
async function findingsAfter(tree: Tree, ofNode2: Tree, ofOthers: Tree = {}) {
  const [one, two] = pair(at("."), tree);
  one.edit(ofOthers);
  two.edit(ofNode2);
  const { findings } = inspected({
    resources: unitResource("shop"),
    reports: { settings: await one.report() },
    report: { settings: await two.report() },
  });
  return findings
    .filter(({ kind }) => kind !== "settings-untried")
    .map(({ severity, text }) => `${severity}: ${text}`);
}

test("a finding names the file, the nodes and the newest copy", async () => {
  const tree = { [MAIN]: "cert /etc/ssl/a.pem", "/etc/ssl/a.pem": "old" };
  expect(await findingsAfter(tree, { "/etc/ssl/a.pem": "new" })).toEqual([
    "warning: The file /etc/ssl/a.pem of shop is not the same on node2 as on node1 and node3; the newest copy is on node2, but shop runs on node1",
  ]);
  expect(await findingsAfter(tree, { "/etc/shop/conf.d/new": "" })).toEqual([
    "warning: The file /etc/shop/conf.d/new of shop is missing on node1 and node3; the newest copy is on node2, but shop runs on node1",
  ]);
  // The certificate that only node2 names is not missing on the others.
  expect(await findingsAfter(tree, { [MAIN]: "cert /etc/b.pem", "/etc/b.pem": "" })).toHaveLength(
    1,
  );
});

test("comments, backups and generated files raise nothing, and a node's own name only a notice", async () => {
  const tree = { [MAIN]: "port 80\n", "/etc/shop/map": "a", "/etc/shop/map.db": "1" };
  const noise = { [MAIN]: "# by node2\n\nport 80", [`${MAIN}.orig`]: "", "/etc/shop/map.db": "2" };
  expect(await findingsAfter(tree, noise)).toEqual([]);
  expect(await findingsAfter(tree, { [MAIN]: "name node2" }, { [MAIN]: "name node1" })).toEqual([
    `notice: The file ${MAIN} of shop differs in each node's own name or address`,
  ]);
});

test("what is beyond the limits is named, and does not count as missing", async () => {
  const large = { "/etc/shop/large": "x".repeat(Limits.settingsFileBytes + 1) };
  expect(await findingsAfter({ [MAIN]: "", "/etc/shop/large": "" }, large)).toEqual([
    expect.stringMatching(/^notice: .*not compared: \/etc\/shop\/large$/),
  ]);
  const names = Array.from({ length: Limits.settingsFiles + 2 }, (_, n) => [`/etc/shop/${n}`, ""]);
  expect(await findingsAfter({ [MAIN]: "" }, Object.fromEntries(names))).toEqual([
    expect.stringMatching(/^notice: .*more than 10000 files/),
  ]);
}, 120_000);

test("an unchanged file is not read again, and one whose time was set back is", async () => {
  const [one] = pair(at("."), { [MAIN]: "port 80", "/etc/shop/other": "" });
  await Bun.sleep(100);
  const digestOf = async () => (await one.report())!["shop"]!.files[MAIN]!.digest;
  const first = await digestOf();
  const { mtime } = fs.statSync(one.at(MAIN));
  fs.writeFileSync(one.at(MAIN), "port 81");
  fs.utimesSync(one.at(MAIN), mtime, mtime);
  using read = spyOn(fs, "readFileSync");
  expect(await digestOf()).not.toBe(first);
  const paths = read.mock.calls.map(([path]) => String(path));
  expect(paths.filter((path) => path.includes("/etc/shop"))).toEqual([one.at(MAIN)]);
});

const ids = (given: Case) => inspected(given).findings.map(({ id }) => id.split("/").at(-1));

test("a rolling upgrade raises nothing, and hides no older difference", () => {
  const run = {
    action: "reboot",
    script: "",
    wait: 1,
    expendable: [],
    done: [],
    reason: "",
  } as const;
  const started = "2027-01-01 10:00:00 UTC";
  const upgraded = settings({ changed: "2", added: "1", old: "2" }, {}, Date.parse(started) + 1);
  upgraded.settings.web.files["/etc/web/old"].changedMs = 1;
  const given = { reports: settings({ changed: "1", dropped: "1", old: "1" }), report: upgraded };
  const during = (state: "running" | "finished"): Case => ({
    ...given,
    cib: (cib) =>
      writeRun(cib, {
        ...run,
        expendable: [],
        done: [],
        started,
        state,
        pending: ["node2"],
        step: "recover",
      }),
  });
  expect(ids(during("running"))).toEqual(["old"]);
  expect(ids(during("finished")).sort()).toEqual(["added", "changed", "dropped", "old"]);
});

test("one acknowledgement outlasts a change of the odd node, and acknowledged files hide no other", () => {
  const digests = (digest: string) =>
    Object.fromEntries(Array.from({ length: 12 }, (_, n) => [`f${n}`, digest]));
  const given = { reports: settings(digests("1")), report: settings(digests("2")) };
  const { findings } = inspected(given);
  expect(findings.map(({ detail }) => detail).at(-1)).toBe("further files that differ: 2");
  const accept = (cib: ReturnType<typeof inputOf>["cib"]) => {
    for (const each of findings) setAcknowledgement(cib, each.id, "on purpose", [each]);
  };
  const { cib } = inputOf({ cib: accept });
  const later = inspected({ ...given, cib: accept }).findings.map((each) => ({
    ...each,
    nodes: ["node1"],
  }));
  const open = judge({ ...madeUpFacts(), ...acknowledgedIn(cib) }, later).findings;
  expect(open.map(({ subject }) => subject)).toEqual(["web:/etc/web/f10", "web:/etc/web/f11"]);
});

test("an acknowledgement covers that difference, and one of 0.7.0 covers the file", () => {
  const differing = (odd: string) => ({
    reports: settings({ a: "1" }),
    report: settings({ a: odd }),
  });
  const [first] = inspected(differing("2")).findings;
  const openAfter = (odd: string, given: NonNullable<typeof first>) => {
    const accept = (cib: ReturnType<typeof inputOf>["cib"]) =>
      setAcknowledgement(cib, given.id, "on purpose", [given]);
    const facts = { ...madeUpFacts(), ...acknowledgedIn(inputOf({ cib: accept }).cib) };
    const { findings } = inspected({ ...differing(odd), cib: accept });
    return judge(facts, findings).findings.map(({ fix }) => fix.split(" ", 3).join(" "));
  };
  expect([openAfter("2", first!), openAfter("3", first!)]).toEqual([
    [],
    ["muster check --acknowledge"],
  ]);
  expect(openAfter("3", { ...first!, causes: [] })).toEqual([]);
});
