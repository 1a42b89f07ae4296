/** The settings of particular programs: certificates, PostgreSQL, and the instances of a unit. */
import { expect, test } from "bun:test";
import { generate } from "selfsigned";
import { AGENTS_HBA_LINE, servicesOf } from "../../../../internal/foundations/cib/mod.ts";
import { ownSettings } from "../../../../internal/operations/sync/mod.ts";
import { clusterOf, stateFoldersIn } from "../../../../internal/reports/check/mod.ts";
import { expiresSoon } from "../../../../internal/reports/settings/mod.ts";
import { admitRole } from "../../../../internal/resource-agents/postgresql/agent/access.ts";
import { paperCluster, TIME } from "../../../harness/paper-cluster.ts";
import { scratch } from "../../../harness/scratch.ts";
import { unitResource } from "../check/cases.ts";
import { pair, type Tree } from "./machines.ts";
import { sync } from "./syncs.ts";

const at = scratch();
const [MAIN, DAY_MS] = ["/etc/shop/shop.conf", 86_400_000];

test.each([
  [90, 15, false],
  [90, 13, true],
  [6, 2, false],
  [6, 1, true],
  [3650, 30, false],
  [90, -1, true],
])("a certificate of %d days with %d left expires soon: %p", (life, left, isSoon) => {
  expect(expiresSoon({ fromMs: (left - life) * DAY_MS, toMs: left * DAY_MS }, 0)).toBe(isSoon);
});

const made = (name: string, year: number, cA = false) =>
  generate([{ name: "commonName", value: name }], {
    keyType: "ec",
    algorithm: "sha256",
    notBeforeDate: new Date(Date.UTC(2000, 0)),
    notAfterDate: new Date(Date.UTC(year, 0)),
    extensions: [{ name: "basicConstraints", cA }],
  });

test("a service's own certificates count, and neither authorities nor an archive", async () => {
  const [old, fresh, root, own] = await Promise.all([
    made("shop", 2001),
    made("shop", 2002),
    made("root", 2003, true),
    made("self", 2004, true),
  ]);
  const yearsOf = async (tree: Tree) => {
    const { certificates } = (await pair(at("."), tree)[0].report())!["shop"]!;
    return certificates!.map(({ toMs }) => new Date(toMs).getUTCFullYear());
  };
  const archive = {
    "/etc/shop/1.pem": old.cert,
    "/etc/shop/2.pem": fresh.cert,
    "/etc/shop/trusted.pem": `${root.cert}\n${old.cert}`,
  };
  expect(await yearsOf(archive)).toEqual([2002]);
  const stale = { [MAIN]: "cert /etc/shop/live.pem", "/etc/shop/live.pem": "-> 1.pem" };
  expect(await yearsOf({ ...archive, ...stale })).toEqual([2001]);
  expect(await yearsOf({ "/etc/shop/a.crt": own.cert, "/etc/shop/a.key": own.private })).toEqual([
    2004,
  ]);
});

async function filesOf(resources: string, tree: Tree) {
  const [one] = pair(at("."), tree);
  const cib = paperCluster({ resources });
  const cluster = clusterOf({ cib, conf: null, options: TIME });
  return [...(await one.as(() => ownSettings(cluster, servicesOf(cib)[0]!, "node1"))).files.keys()];
}

const POSTGRES = `<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
  <primitive id="postgres" class="ocf" provider="muster" type="postgresql"/></clone>`;

test.each([
  ["/etc/postgresql/17/main", "/etc/ssl/certs/ssl-cert-snakeoil.pem"],
  ["/var/lib/pgsql/data", "/var/lib/pgsql/data/postgresql.auto.conf"],
])("the settings of PostgreSQL count in %s, but not %s", async (folder, other) => {
  const counted = {
    [`${folder}/postgresql.conf`]: "ssl_cert_file = '/etc/ssl/certs/ssl-cert-snakeoil.pem'",
    [`${folder}/pg_hba.conf`]: "",
    [`${folder}/conf.d/own.conf`]: "",
  };
  const found = await filesOf(POSTGRES, { ...counted, [other]: "" });
  expect(found.sort()).toEqual(Object.keys(counted).sort());
});

test("the line that the agent adds to pg_hba.conf is no edit, and a sync leaves it there", async () => {
  const lines: string[] = [];
  const asOwner = { prependLine: async (_: string, line: string) => lines.push(`${line}\n`) };
  await admitRole({ notes: { get: () => "" }, files: { read: () => "", asOwner } } as never);
  const [added] = lines;
  expect(added).toBe(AGENTS_HBA_LINE);
  const [one, two] = pair(at("."), { [MAIN]: "local all all peer\n" });
  await sync(one, [two]);
  two.edit({ [MAIN]: `${added}local all all peer\n` });
  expect((await one.changesOn(two)).changes).toEqual([]);
  one.edit({ [MAIN]: "host all all all md5\n" });
  expect(await sync(one, [two])).toEqual({ isDone: true, said: [] });
  expect(two.tree()[MAIN]).toBe(`${added}host all all all md5\n`);
});

test("an instance that the node starts by itself has its own files", async () => {
  const found = await filesOf(unitResource("vpn").replace('type="vpn"', 'type="vpn@wg0"'), {
    "/etc/vpn/wg0.conf": "",
    "/etc/vpn/wg1.conf": "",
    "/etc/systemd/system/multi-user.target.wants/vpn@wg1.service": "-> /usr/lib/vpn@.service",
  });
  expect(found).toEqual(["/etc/vpn/wg0.conf"]);
});

test("BIND keeps its zones in /var/named on Red Hat", () => {
  expect(stateFoldersIn(["/var/named", "/var/named/data", "/var/log"])).toEqual(["/var/named"]);
});
