/**
 * What `follow-network` reports of a VLAN on a bond, for IPv4 and IPv6. The machine is emulated, because a container
 * cannot load these drivers; its switch and gateway are a namespace inside it. health.ts tries the moves that follow.
 * Usage: LAB_DEB=PACKAGE.deb KERNEL_DEB=linux-image-VERSION-amd64.deb bun test/lab/addresses/bonds.ts
 */
import { emulateMachines } from "../harness/emulated/machines.ts";

const setup = `pcs="pcs -f /var/lib/pacemaker/cib/cib.xml"
$pcs property set stonith-enabled=false enable-startup-probes=false
$pcs resource create v4 IPaddr2 ip=10.77.7.100 meta follow-network=true --disabled
$pcs resource create v6 IPaddr2 ip=fd77::100 meta follow-network=true --disabled
chown hacluster:haclient /var/lib/pacemaker/cib/cib.xml`;

const NETWORK = `set -e; ip netns add switch; ip -n switch link add br0 up type bridge
ip link add team type bond mode active-backup miimon 100
for n in 1 2; do
  ip link add card$n master team type veth peer name port$n netns switch
  ip -n switch link set port$n master br0 up
done
ip link set team up; ip link add team.7 link team up type vlan id 7; ip -n switch link add gw link br0 up type vlan id 7
ip address add 10.77.7.1/24 dev team.7; ip address add fd77::1/64 dev team.7 nodad
ip -n switch address add 10.77.7.254/24 dev gw; ip -n switch address add fe80::fe/64 dev gw nodad
ip route add default via 10.77.7.254; ip -6 route add default via fe80::fe dev team.7`;

const STEPS = [
  ["port1 up", "passing"],
  ["port1 down", "passing"],
  ["port2 down", "failing miss=no-carrier detail=team.7"],
  ["port1 up", "passing"],
  ["port1 nomaster", "failing miss=no-neighbour detail=team.7"],
  ["port1 master br0", "passing"],
];

const machine = (
  await emulateMachines(1, { setup, modules: ["bonding", "8021q", "veth", "bridge"] })
)[0]!;
await machine.must(NETWORK);
await machine.until("systemctl start pacemaker");
for (const [change, report] of STEPS) {
  await machine.must(`ip -n switch link set ${change}; sleep 5`);
  await machine.until(`test $(cibadmin -Q | grep -c 'value="${report}') = 2`, 180);
  console.log(`ok      ${change}: ${report}`);
}
process.exit(0);
