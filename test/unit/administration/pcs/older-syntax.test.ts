import { describe, expect, test } from "bun:test";
import { parseAnyRelease, parseLine } from "../../../../internal/administration/pcs/mod.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { CHANGING } from "../../../harness/pcs-verbs.ts";
import { cibOf, pcs, pcsIn, primitive } from "./memory.ts";

const todays = (line: string) =>
  parseAnyRelease(line.split(" ")).deprecation?.split(" pcs ").at(-1);

const REWRITTEN = `
cluster auth a b:2225 -u hacluster --force | host auth a b addr=b:2225 -u hacluster
cluster auth [::1]:2225 --local | host auth ::1 'addr=[::1]:2225'
cluster setup --start --name c a b | cluster setup c a b --start
cluster setup --name c a b --transport udpu --token 5000 --wait_for_all=1 | cluster setup c a b transport udpu totem token=5000 quorum wait_for_all=1
cluster setup --name c a,a2 b,b2 --transport udpu --rrpmode passive | cluster setup c a addr=a addr=a2 b addr=b addr=b2 transport knet link_mode=passive
cluster setup --name c a b --transport udpu --encryption 1 | cluster setup c a b transport knet
cluster setup --name c a b --transport udp --addr0 192.0.2.0 --broadcast0 | cluster setup c a b transport udp link bindnetaddr=192.0.2.0 broadcast=1
cluster setup --local --name c a b | cluster setup c a b transport udpu --corosync_conf /etc/corosync/corosync.conf
cluster node add c,c2 --watchdog=/dev/w --device /dev/a --device=/dev/b | cluster node add c addr=c addr=c2 watchdog=/dev/w device=/dev/a device=/dev/b
cluster standby a --wait=30 | node standby a --wait=30
cluster unstandby --all | node unstandby --all
cluster pcsd-status a | pcsd status a
cluster quorum unblock | quorum unblock
cluster uidgid rm uid=x | cluster uidgid delete uid=x
cluster remote-node add guest vm remote-port=1 | resource meta vm remote-node=guest remote-port=1 --force
cluster verify -V c.xml | cluster verify --full -f c.xml
pcsd clear-auth --remote | pcsd deauth
resource create lb systemd:haproxy --clone | resource create lb systemd:haproxy clone
resource create --clone lb systemd:haproxy | resource create lb systemd:haproxy clone
resource create lb X a=1 --clone interleave=true op monitor interval=1 | resource create lb X a=1 op monitor interval=1 clone meta interleave=true --future
resource create lb X --cloneopt clone-max=2 | resource create lb X clone meta clone-max=2 --future
resource create lb X --clone meta interleave=true | resource create lb X clone meta interleave=true --future
resource create db X --master | resource create db X promotable db-master
resource create db X role=master op monitor role=Master master notify=true | resource create db X role=master op monitor role=Promoted promotable db-master meta notify=true --future
resource create db X meta master-max=3 priority=1 --master | resource create db X meta priority=1 promotable db-master meta master-max=3 --future
resource create ip X params ip=192.0.2.1 | resource create ip X ip=192.0.2.1
resource master db | resource promotable db db-master
resource master ms db master-max=1 | resource promotable db ms meta master-max=1
resource update db op monitor role=Slave | resource update db op monitor role=Unpromoted
resource op add db monitor role=Master | resource op add db monitor role=Promoted
resource show | resource status
resource show --hide-inactive | resource status --hide-inactive
resource show web | resource config web
resource --full | resource config
resource show --groups | resource group list
status groups | resource group list
status resources --full | resource config
stonith show --full | stonith config
resource defaults resource-stickiness=100 | resource defaults update resource-stickiness=100
resource op defaults timeout=240s | resource op defaults update timeout=240s
resource move db a --master | resource move db a --promoted
resource move db a lifetime=PT1H | resource move-with-constraint db a lifetime=PT1H
resource failcount show db a monitor | resource failcount show db node=a operation=monitor
resource failcount reset db a | resource cleanup db node=a
resource cleanup db --node a | resource cleanup db node=a
stonith level add 1 a x,y | stonith level add 1 a x y
stonith level remove 1 a x,y | stonith level remove 1 target a stonith x y
stonith level clear x,y | stonith level clear stonith x y
stonith level clear a | stonith level clear target a
stonith sbd enable --watchdog=/dev/w@a SBD_X=1 | stonith sbd enable watchdog=/dev/w@a SBD_X=1
property set stonith-action=poweroff | property set stonith-action=off
property list --all | property config --all
property set --node a rack=1 | node attribute a rack=1
property unset --node a rack | node attribute a rack=
property set default-resource-stickiness=200 | resource defaults update resource-stickiness=200
property set default-action-timeout=60 | resource op defaults update timeout=60
constraint list --full | constraint config --full
constraint location show nodes a | constraint location config nodes a
constraint colocation add x y -INFINITY | constraint colocation add x with y score=-INFINITY
constraint colocation add slave x with Master y 100 id=c | constraint colocation add Unpromoted x with Promoted y score=100 id=c
constraint colocation set x role=Master set y | constraint colocation set x role=Promoted set y
constraint location x rule role=master score=1 defined a | constraint location x rule role=Promoted score=1 defined a
constraint ticket add T master x | constraint ticket add T Promoted x
constraint rule remove r | constraint delete r
tag list | tag config
cluster stop –all | cluster stop --all
resource create x X —group g | resource create x X --group g
resource create x X –clone | resource create x X clone
`;

test.each(
  REWRITTEN.trim()
    .split("\n")
    .map((line) => line.split(" | ")),
)("%s runs as %s", (older, today) => {
  expect(todays(older!)).toBe(today!);
});

test.each([
  ...CHANGING.map(({ line }) => line).filter((line) => !line.startsWith("constraint rule")),
  "resource create x X clone master",
  "resource create x X group master --future",
  "resource create x X role=Master meta target-role=Master",
  "resource create master X --group master",
  "resource create x X -- –force",
  "resource status show",
  "resource failcount show x node=a",
  "constraint location list prefers a",
  "constraint order list then show",
  "constraint colocation add master with slave",
  "constraint colocation add x with master INFINITY",
  "constraint ticket add T master loss-policy=stop",
  "cluster setup c a addr=a,b totem token=1",
  "host auth a --token file -p –force",
  "host auth a --tok=file -p --clone",
  "stonith level clear target regexp%a{1,2}",
  "property set stonith-enabled=false",
  "property unset default-resource-stickiness",
  "property set default-action-timeout= --force",
])("today's %s stays as it is", (line) => {
  expect(parseAnyRelease(line.split(" "))).toEqual({
    ...parseLine(line.split(" ")),
    deprecation: null,
  });
});

test("the warning shows no password", () => {
  expect(todays("cluster auth a -p secret")).toBe("host auth a -p ...");
  expect(todays("resource create x X db_passwd=secret --clone")).not.toContain("secret");
  const others = "token=hunter1 url=https://u:hunter2@h/ community=hunter3";
  expect(todays(`resource create x X ${others} --clone`)).not.toContain("hunter");
});

test.each([
  ["cluster setup --local --start --name c a b", "--local cannot be used with --start"],
  ["resource update x --clone", "option --clone not recognized"],
  ["cluster setup --name c a b --transport udpu --mcast0 239.1.1.1", "--mcast0 not recognized"],
  ["cluster setup --name c a b --transport udp --addr1 192.0.2.0", "second link"],
])("%s has no meaning today", (line, complaint) => {
  expect(() => parseAnyRelease(line.split(" "))).toThrow(complaint);
});

/** Runs lines one after the other; each must succeed with exactly one warning. */
async function script(cib: string, ...lines: string[]): Promise<string> {
  let text = cib;
  for (const line of lines) {
    const { code, stderr, cib: after } = await pcs(text, ...line.split(" "));
    expect([line, code, stderr.match(/Warning/g)]).toEqual([line, 0, ["Warning"]]);
    text = printXml(after);
  }
  return text;
}

test("later lines of a script find the master by its old id", async () => {
  const cib = await script(
    cibOf(primitive("ip")),
    "resource create db ocf:test:Dummy needed=1 --clone clone-max=2",
    "constraint colocation add ip with master db-clone INFINITY",
    "resource op add db monitor interval=3 role=Master",
  );
  expect(cib).toMatch(/<clone id="db-clone">.*name="clone-max" value="2"/s);
  expect(cib).toContain('with-rsc-role="Promoted"');
  const removal = "resource op remove db monitor interval=3 role=Master";
  expect(printXml((await pcs(cib, ...removal.split(" "))).cib)).not.toContain('interval="3"');
  const master = await pcs(cib, "resource", "master", "ip", "notify=true", "--force");
  expect(printXml(master.cib)).toMatch(/<clone id="ip-master">.*name="promotable" value="true"/s);
});

test("only the older form may clear the levels of a node that has none", async () => {
  expect((await pcs(cibOf(), "stonith", "level", "clear", "a")).code).toBe(0);
  expect((await pcs(cibOf(), "stonith", "level", "clear", "target", "a")).code).toBe(1);
});

test("cluster setup of pcs 0.9 writes both rings", async () => {
  const line =
    "cluster setup --name c 192.0.2.1,198.51.100.1 192.0.2.2,198.51.100.2 --token 9000 " +
    "--no-cluster-uuid --corosync_conf c.conf";
  const { corosyncConf } = await pcsIn({ cib: cibOf() }, ...line.split(" "));
  for (const text of ["cluster_name: c", "token: 9000", "ring1_addr: 198.51.100.2"])
    expect(corosyncConf).toContain(text);
});

describe("constraint rule add", () => {
  const plain = cibOf(primitive("web")).replace(
    "<constraints/>",
    '<constraints><rsc_location id="l" rsc="web" node="a" score="5" resource-discovery="never"/></constraints>',
  );

  test("replaces the node of a plain constraint", async () => {
    const cib = await script(plain, "constraint rule add l id=r score=-INFINITY not_defined ping");
    expect(cib).toContain('<rsc_location id="l" rsc="web" resource-discovery="never"><rule id="r"');
    expect(cib).toContain('score="-INFINITY"');
    expect(cib).not.toContain('node="a"');
  });

  test("keeps the first rule when it adds a second", async () => {
    const cib = await script(
      plain,
      "constraint rule add l id=r1 score=1 defined x",
      "constraint rule add l id=r2 role=master score=2 defined y",
    );
    expect(cib).toMatch(/id="l" .*id="r1".*id="l-1" .*id="r2"[^>]*role="Promoted"/);
  });

  test("leaves the constraint alone when the rule is wrong", async () => {
    const { code, cib } = await pcs(plain, "constraint", "rule", "add", "l", "nonsense");
    expect([code, cib.byId("l")?.get("node")]).toEqual([1, "a"]);
  });
});
