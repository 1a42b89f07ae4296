/** A cluster on the lab's machines, and what runs where in it. */
import { lab, must, on, until } from "./machines.ts";

export const VIP = "10.77.0.100";

/** An agent that can be told to hang, and a folder for the Filesystem. */
const FILES = `
mkdir -p /mnt/data /usr/lib/ocf/resource.d/lab
cat >/usr/lib/ocf/resource.d/lab/moody <<'X'
#!/bin/sh
case $1 in
  meta-data) cat <<M
<?xml version="1.0"?>
<resource-agent name="moody"><version>1.0</version>
<longdesc lang="en">Hangs when told to.</longdesc><shortdesc lang="en">Hangs when told to</shortdesc>
<parameters/>
<actions><action name="start" timeout="10s"/><action name="stop" timeout="10s"/>
<action name="monitor" timeout="10s" interval="10s"/><action name="meta-data" timeout="5s"/></actions></resource-agent>
M
  ;;
  start) touch /run/moody;;
  stop) [ -e /run/hang-stop ] && sleep 1000; rm -f /run/moody /run/hang-monitor;;
  monitor) [ -e /run/hang-monitor ] && sleep 1000; [ -e /run/moody ] || exit 7;;
  *) exit 3;;
esac
exit 0
X
# The containers share the host's kernel: there is nothing to load, but Filesystem wants the command.
[ -e /usr/sbin/modprobe ] || { echo '#!/bin/sh' >/usr/sbin/modprobe; chmod 755 /usr/sbin/modprobe; }
sed -i 's/^bind .*/bind 0.0.0.0/; s/^protected-mode yes/protected-mode no/' /etc/redis/redis.conf 2>/dev/null
chmod 755 /usr/lib/ocf/resource.d/lab/moody
`;

/** Starts machines whose pcsd know each other. */
export async function makeMachines(stack: string, count: number): Promise<string[]> {
  lab("down");
  const up = lab("up", stack, String(count));
  if (!up.ok) throw new Error(up.out);
  const nodes = Array.from({ length: count }, (_, i) => `node${i + 1}`);
  for (const node of nodes) {
    on(
      node,
      "systemctl disable --now redis-server; echo hacluster:lab | chpasswd; systemctl enable --now pcsd",
    );
    must(node, FILES);
  }
  await until(
    "pcsd answers",
    () => on("node1", `pcs host auth ${nodes.join(" ")} -u hacluster -p lab`).ok,
    60,
  );
  return nodes;
}

/** Starts machines and makes a cluster of them; two links each. */
export async function makeCluster(stack: string, count: number): Promise<string[]> {
  const nodes = await makeMachines(stack, count);
  const members = nodes.map((n) => `${n} addr=${n} addr=${n}-link1`).join(" ");
  must("node1", `pcs cluster setup test ${members}`);
  must("node1", "pcs cluster start --all --wait=90");
  must("node1", "pcs cluster enable --all");
  // Of two that lost sight of each other both have quorum: without a delay each fences the other.
  const delay = count === 2 ? 'pcmk_delay_base="node1:3s;node2:0"' : "";
  must(
    "node1",
    `pcs stonith create fence fence_lab pcmk_host_list="${nodes.join(" ")}" ${delay} op monitor interval=60s`,
  );
  return nodes;
}

/** All is done that the cluster wants to do. */
export async function rest(node: string, limitS = 120): Promise<void> {
  await until(
    "the cluster comes to rest",
    () => on(node, "crm_resource --wait --timeout 30").ok,
    limitS,
  );
}

export function holderOf(resource: string, from: string): string | null {
  const { out } = on(from, `crm_resource -r ${resource} --locate 2>/dev/null`);
  return /is running on: (node\d+)/.exec(out)?.[1] ?? null;
}

export function allOnline(from: string, count: number): boolean {
  const { out } = on(from, "crm_mon -1 --output-as=xml");
  const up = [...out.matchAll(/<node name="[^"]+" id="\d+" ([^>]*)type="member"/g)].filter(
    (m) => /online="true"/.test(m[1]!) && /pending="false" unclean="false"/.test(m[1]!),
  );
  return up.length === count && /current_dc present="true"/.test(out);
}
