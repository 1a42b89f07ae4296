/** From what systemd says of its units to the findings about second copies. */
import { expect, test } from "bun:test";
import { parseUnit, unitStates } from "../../../../internal/operations/check/units.ts";
import { clusterOf, planFor } from "../../../../internal/reports/check/mod.ts";
import { inputOf, inspected, typed } from "./cases.ts";

const unit = (id: string) => `<primitive id="${id}" class="systemd" type="${id}"/>`;
const GALERA = typed("db", "galera", "wsrep_cluster_address=gcomm://node1,node2,node3");

/** `settings` has, for each unit, what `systemctl show` prints besides its name. Returns each finding's kind and fix. */
async function findingsFor(resources: string, settings: Record<string, string>): Promise<string[]> {
  const show = async (names: readonly string[]) =>
    new Map(
      names.map((name) => {
        const id = name === "mysql.service" ? "mariadb.service" : name;
        const load = id in settings ? "loaded" : "not-found";
        return [name, parseUnit(`Id=${id}\n${settings[id] ?? ""}\nLoadState=${load}`)];
      }),
    );
  const units = await unitStates(
    planFor(clusterOf(inputOf({ resources })).working, "node1"),
    60_000,
    { faults: async (_, ask) => (await ask()) ?? [] },
    show,
  );
  return inspected({ resources, report: { units } })
    .findings.filter(({ kind }) => kind === "enabled-at-boot" || kind === "started-by-unit")
    .map(({ kind, fix }) => `${kind}: ${fix}`);
}

const boot = (units: string) => ({
  "default.target": "Requires=multi-user.target",
  "multi-user.target": `Wants=${units}`,
});

test.each<[string, string, Record<string, string>, string[]]>([
  [
    "an enabled unit wants the database",
    GALERA,
    { ...boot("api.service"), "api.service": "Wants=mariadb.service", "mariadb.service": "" },
    ["started-by-unit: systemctl mask mariadb.service"],
  ],
  [
    "the database is masked",
    GALERA,
    {
      ...boot("api.service"),
      "api.service": "Wants=mariadb.service",
      "mariadb.service": "LoadState=masked",
    },
    [],
  ],
  [
    "a mask would keep a unit that requires it from starting",
    GALERA,
    { ...boot("api.service"), "api.service": "Requires=mariadb.service", "mariadb.service": "" },
    ["started-by-unit: systemctl edit --full api.service"],
  ],
  [
    "a disabled unit wants it",
    GALERA,
    { ...boot(""), "api.service": "Wants=mariadb.service", "mariadb.service": "" },
    [],
  ],
  [
    "a resource's unit wants it through another unit",
    GALERA + unit("volume"),
    {
      "volume.service": "Wants=api.service",
      "api.service": "Wants=mariadb.service",
      "mariadb.service": "",
    },
    ["started-by-unit: systemctl mask mariadb.service"],
  ],
  [
    "it is enabled, and has an alias",
    GALERA,
    { ...boot("mariadb.service"), "mariadb.service": "UnitFileState=enabled" },
    ["enabled-at-boot: systemctl disable mariadb.service"],
  ],
  [
    "the unit of the PostgreSQL project's package is enabled",
    typed("db", "pgsql"),
    { ...boot("postgresql-17.service"), "postgresql-17.service": "UnitFileState=enabled" },
    ["enabled-at-boot: systemctl disable postgresql-17.service"],
  ],
  [
    "its socket is enabled",
    unit("docker"),
    {
      ...boot("docker.socket"),
      "docker.socket": "Triggers=docker.service",
      "docker.service": "Requires=docker.socket",
    },
    ["started-by-unit: systemctl disable --now --job-mode=ignore-dependencies docker.socket"],
  ],
  [
    "only the service itself starts its socket",
    unit("docker"),
    { "docker.socket": "Triggers=docker.service", "docker.service": "Requires=docker.socket" },
    [],
  ],
  [
    "a resource wants another one, which may run elsewhere",
    unit("queue") + unit("shop"),
    { "shop.service": "Wants=queue.service", "queue.service": "" },
    ["started-by-unit: systemctl edit --full shop.service"],
  ],
  [
    "a resource wants another one of its group",
    `<group id="both">${unit("queue")}${unit("shop")}</group>`,
    { "shop.service": "Wants=queue.service", "queue.service": "" },
    [],
  ],
])("%s", async (_, resources, settings, expected) => {
  expect(await findingsFor(resources, settings)).toEqual(expected);
});
