/**
 * The built-in agents beside the originals, on one machine of the stack `reference`: the same exit
 * codes, attributes and addresses, also when ours take over what the originals started.
 * Usage: `bun test/lab/originals/agents.ts reference [AGENT …]`.
 */
import { builtinAgents } from "../../../agents/mod.ts";
import { ensure, runChecks } from "../harness/checks.ts";
import { install, must, on } from "../harness/machines.ts";

const CASES: Record<string, string[]> = {
  "heartbeat:IPaddr2": [
    "ip=10.77.0.90",
    "ip=10.77.0.90 cidr_netmask=32",
    "ip=10.77.0.90 cidr_netmask=255.255.255.0 nic=eth0:3",
    "ip=10.77.1.90 iflabel=web broadcast=10.77.1.127 noprefixroute=true",
    // The original fails to start the long form.
    "ip=fd77::ab cidr_netmask=64 nic=eth0 nodad=true",
    "ip=10.77.9.9",
    "ip=10.77.9.9 cidr_netmask=24 nic=eth1",
    "ip=10.77.0.90 unique_clone_address=true CRM_meta_globally_unique=true CRM_meta_clone=2 CRM_meta_clone_max=3",
  ],
  "pacemaker:Dummy": ["", "state=/run/own fake=x", "fail_start_on=node1"],
  "pacemaker:Stateful": ["", "state=/run/own"],
  "pacemaker:ping": [
    "host_list=10.77.0.254 multiplier=100 attempts=1 name=reach",
    "host_list=10.77.0.99 attempts=1 timeout=1 failure_score=1",
  ],
  "pacemaker:attribute": ["", "name=site active_value=on inactive_value=off"],
  "pacemaker:ifspeed": [
    "iface=eth0",
    "ip=10.77.1.90 weight_base=10",
    "iface=none",
    "iface=br9 bridge_ports=port9",
  ],
  "pacemaker:HealthCPU": ["yellow_limit=100 red_limit=0"],
  "pacemaker:HealthIOWait": ["yellow_limit=100 red_limit=101"],
  "pacemaker:HealthSMART": ["", "temp_upper_limit=42", "devices=sat temp_lower_limit=41"],
};

/** Keeps each attribute in a file, in place of a cluster. */
const ATTRIBUTES = `#!/bin/sh
name=promotion
for word; do
  case $last in -n) name=$word;; -[UBv]) value=$word;; esac
  case $word in -D | -Q) wish=$word;; esac
  last=$word
done
cd /run/attributes
case $wish in
  -D) rm -f "$name";;
  -Q) [ -f "$name" ] && echo "name=\\"$name\\" value=\\"$(cat "$name")\\"";;
  *) echo "$value" >"$name";;
esac
`;
const SMARTCTL = `#!/bin/sh
echo "SMART support is: Enabled
SMART overall-health self-assessment test result: PASSED
194 Temperature_Celsius 0x22 60 50 0 Old_age Always - 40"
`;
const EFFECTS =
  "$(cd /run/attributes; grep -r .) $(ip -o addr show scope global | grep -v '\\.11/' | cut -d'\\' -f1)";

/** Ours always sets it; the original copies that of the interface, which has none in the lab. */
const USUAL_BROADCAST = / brd [\d.]+\.255/g;

function prepare(): void {
  for (const tool of ["attrd_updater", "crm_attribute"])
    install(["node1"], `/usr/sbin/${tool}`, ATTRIBUTES);
  install(["node1"], "/usr/sbin/smartctl", SMARTCTL);
  must(
    "node1",
    `mkdir -p /run/attributes /run/resource-agents; ip link add br9 up type bridge
    ip link add port9 up master br9 type veth peer peer9; ip link set peer9 up`,
  );
}

/** A resource's life, begun by one agent and ended by another: a line for each action. */
function life(first: string, second: string, parameters: string): string {
  const variables = `CRM_meta_timeout=20000 CRM_meta_on_node=node1 ${parameters}`.replace(
    /\S+/g,
    "OCF_RESKEY_$&",
  );
  const steps = (agent: string, actions: string): string =>
    `for a in ${actions}; do ${agent} $a >/dev/null 2>&1; echo $a $? ${EFFECTS}; done`;
  return on(
    "node1",
    `rm -f /run/attributes/*; export OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=r ${variables}
    ${steps(first, "monitor start")}; ${steps(second, "monitor stop monitor")}`,
  ).out.replaceAll(USUAL_BROADCAST, "");
}

function compare(name: string, cases: string[]): string {
  const builtin = builtinAgents[`ocf:${name}`];
  ensure(builtin !== undefined && "script" in builtin, "there is no such agent");
  const [ours, theirs] = ["/opt/agent", `/usr/lib/ocf/resource.d/${name.replace(":", "/")}`];
  install(["node1"], ours, builtin.script);
  const differences = cases.flatMap((parameters) => {
    const wanted = life(theirs, theirs, parameters);
    const other = [ours, theirs]
      .map((first) => life(first, ours, parameters))
      .find((seen) => seen !== wanted);
    return other === undefined ? [] : `${parameters}\noriginal:\n${wanted}ours:\n${other}`;
  });
  ensure(differences.length === 0, differences.join("\n"));
  return `alike with ${cases.length} sets of parameters`;
}

await runChecks(
  { nodes: 1, bare: true, prepare },
  Object.entries(CASES).map(([name, cases]) => ({
    name: name.split(":")[1]!,
    run: () => compare(name, cases),
  })),
);
