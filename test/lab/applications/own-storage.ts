/**
 * The uploads of own-application.md on NFS and on DRBD, which need a kernel of their own, while a client stores numbered files.
 * Usage: LAB_DEB=PACKAGE.deb KERNEL_DEB=linux-image-VERSION-amd64.deb bun test/lab/applications/own-storage.ts [nfs] [drbd]
 */
import { choose, ensure } from "../harness/checks.ts";
import { LIMIT_S, type Machine, waitFor } from "../harness/emulated/machines.ts";
import { until, unusable } from "../harness/machines.ts";
import { INSTALLATION, prepareMirror, slower } from "./file-server/guide.ts";
import { makeSite, runSteps, type Site, startCluster } from "./file-server/site.ts";
import { commandsOf, exampleOf, SHOP } from "./own-application/guide.ts";

const IDLE = `crm_resource --wait --timeout ${LIMIT_S}s`;
const IN_SYNC = `${waitFor("grep -q ds:UpToDate/UpToDate /proc/drbd && ! grep -q drbd-fence-by /var/lib/pacemaker/cib/cib.xml")}
${waitFor(`test $(cibadmin -Q -o status | grep -c 'name="master-shop-drbd" value="10000"') = 2`)}`;

const UPLOADER = `import sys, time, urllib.request
console = open("/dev/console", "w", buffering=1)
for number in range(10**6):
    try:
        urllib.request.urlopen(urllib.request.Request(f"http://{sys.argv[1]}:8000/{number}", method="PUT"), timeout=20).read()
        console.write(f"uploaded {number} to {sys.argv[1]}\\n")
    except Exception:
        pass
    time.sleep(1)`;

const file = (path: string, text: string): string => `cat >${path} <<'END'\n${text}\nEND`;

async function underUploads(site: Site, section: string, settled: string): Promise<void> {
  const { nodes, client } = site;
  const example = `${exampleOf(section)} >shop.yaml`;
  const address = /address=(\S+)/.exec(example)![1]!;
  // An emulated machine is too slow for the checks' usual times.
  const patient =
    "sed -i 's/follow-network: true, //; s/^\\( *\\)health-check: .*/&\\n\\1health-check-timeout: 60s\\n\\1health-check-interval: 20s/' shop.yaml";
  await nodes[0].must(
    `cd; ${example.replace("nas.example.com", "node3")} && ${slower("shop.yaml")} && ${patient}`,
  );
  const said = await nodes[0].must("cd; muster apply shop.yaml --wait --yes");
  ensure(!said.includes("keeps data"), said);
  await client.must(
    `${file("/opt/uploader.py", UPLOADER)}\nsystemd-run -q --unit uploader python3 /opt/uploader.py ${address}`,
  );
  const acknowledged = (): string[] =>
    client.console.flatMap(
      ({ text }) => new RegExp(`uploaded (\\d+) to ${address}`).exec(text)?.[1] ?? [],
    );
  const roles = async (): Promise<[Machine, Machine]> =>
    (await nodes[0].run("systemctl is-active shop")).ok ? nodes : [nodes[1], nodes[0]];
  const events: [string, (holder: Machine, other: Machine) => unknown][] = [
    ["start", () => undefined],
    [
      "move",
      (holder, other) => holder.must(`${settled}; ${IDLE}; muster move shop-group ${other.name}`),
    ],
    [
      "power cut",
      async (holder, other) => {
        await holder.must(`${settled}; ${IDLE}`);
        holder.powerOff();
        await other.must(waitFor("systemctl -q is-active shop"));
      },
    ],
  ];
  for (const [name, event] of events) {
    await event(...(await roles()));
    const count = acknowledged().length;
    await until(
      `the client uploads after the ${name}`,
      () => acknowledged().length > count + 5,
      LIMIT_S,
    );
    const promised = acknowledged();
    const stored = new Set(
      (await client.must(`curl -fs http://${address}:8000/stored; echo`)).split("\n"),
    );
    const lost = promised.filter((number) => !stored.has(number));
    console.log(`        ${name}: ${lost.length} of ${promised.length} acknowledged uploads lost`);
    ensure(lost.length === 0, `lost: ${lost}`);
  }
  await client.must("systemctl stop uploader");
}

async function onNfs(site: Site): Promise<void> {
  await site.client.must(
    "mkdir -p /export/shop; echo '/export/shop *(rw,sync,no_root_squash)' >/etc/exports; systemctl restart nfs-server",
  );
  await site.nodes[0].must(
    `mkdir -p /var/lib/shop; ${commandsOf("A folder on an NFS server")[0]!.replace("nas.example.com", "node3")}`,
  );
  await underUploads(site, "A folder on an NFS server", "true");
}

async function onDrbd(site: Site): Promise<void> {
  await site.nodes[0].must(
    "printf 'scope: services\\nresources: {}\\n' | muster apply - --prune --yes --wait",
  );
  await prepareMirror(site);
  await underUploads(site, "A mirror by DRBD", IN_SYNC);
}

async function bootAll({ nodes }: Site): Promise<void> {
  for (const node of nodes.filter(({ offMs }) => offMs !== null)) await node.boot();
  await nodes[0].must(waitFor("crm_mon -1 | grep -q 'Online: . node1 node2 '"));
}

const steps = choose(
  [
    { name: "nfs", run: onNfs },
    { name: "drbd", run: onDrbd },
  ],
  process.argv.slice(2),
);
if (unusable() !== null) console.log(`SKIPPED: ${unusable()}`);
else {
  const site = await makeSite(
    `${file("/opt/shop.py", SHOP.program)}\n${file("/etc/systemd/system/shop.service", SHOP.unit)}\n${INSTALLATION}`,
  );
  await startCluster(site);
  await runSteps(site, steps, bootAll);
}
// The machines end with this process.
process.exit();
