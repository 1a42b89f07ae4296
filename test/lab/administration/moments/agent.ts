/** An agent that writes down all it does in the folder that the machines share, and what that shows. */
import { install, must, peek } from "../../harness/machines.ts";

/** An operation waits while /lab/hold-NODE-ACTION is there, and fails once for /lab/fail-NODE-ACTION. */
const TRACED_AGENT = `#!/bin/sh
case $1 in validate-all) exit 0;; meta-data)
  echo '<resource-agent name="traced"><version>1.0</version><parameters><parameter name="text">
  <longdesc lang="en"/><shortdesc lang="en"/><content type="string"/></parameter></parameters><actions>'
  for a in start stop promote demote notify migrate_to migrate_from; do echo "<action name='$a' timeout='60s'/>"; done
  echo '<action name="monitor" timeout="60s" interval="600s"/></actions></resource-agent>'
  exit 0;;
esac
node=$(uname -n) what=$1 state=/run/traced rc=0
[ $1 = notify ] && what=notify-$OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation
# Both stacks cancel a recurring monitor by killing it.
[ "\${OCF_RESKEY_CRM_meta_interval:-0}" = 0 ] && echo "$node $what begin" >>/lab/trace
hold=/lab/hold-$node-$1
[ -e $hold ] && echo held >$hold
while [ -e $hold ]; do sleep 0.2; done
if rm /lab/fail-$node-$1 2>/dev/null; then rc=1; else case $1 in
  start|demote|migrate_from) echo 0 >$state;;
  promote) echo 8 >$state;;
  stop|migrate_to) rm -f $state; echo "$OCF_RESKEY_text" >>/lab/stopped-with;;
  monitor) rc=$(cat $state 2>/dev/null || echo 7);;
esac; fi
echo "$node $what end $rc" >>/lab/trace
exit $rc
`;

const AGENT_PATH = "/usr/lib/ocf/resource.d/lab/traced";

/** A real unit is traced and held by the same program. */
const TRACED_UNIT = `[Unit]
StartLimitIntervalSec=0
[Service]
ExecStartPre=+${AGENT_PATH} start
ExecStopPost=+${AGENT_PATH} stop
`;

/** A node that was fenced runs nothing any more. */
const TRACED_FENCING = `#!/bin/sh
[ $# = 0 ] || exec /usr/sbin/fence_lab "$@"
input=$(cat)
echo "$input" | /usr/sbin/fence_lab || exit
case $input in *action=reboot*) echo "$input" | sed -n 's/^nodename=\\(.*\\)/\\1 power end 0/p' >>/lab/trace;; esac
`;

export function installTracing(nodes: string[]): void {
  for (const node of nodes) must(node, "systemctl disable --now haproxy");
  install(nodes, "/usr/sbin/fence_traced", TRACED_FENCING);
  install(nodes, AGENT_PATH, TRACED_AGENT);
  install(nodes, "/etc/systemd/system/haproxy.service.d/traced.conf", TRACED_UNIT);
  for (const node of nodes) must(node, "systemctl daemon-reload");
  must("node1", `cibadmin -M -X '<primitive id="fence" type="fence_traced"/>'`);
}

/** `NODE ACTION begin` and `NODE ACTION end CODE`, in order. */
export function trace(): string[] {
  return (peek("node1", "root/lab/trace") ?? "").split("\n");
}

export function activeOn(lines = trace()): string[] {
  return holders(lines, / (start|migrate_from) begin$/, / (stop|migrate_to|power) end 0$/);
}

export function promotedOn(lines = trace()): string[] {
  return holders(lines, / promote begin$/, / (demote|stop|power) end 0$/);
}

function holders(lines: string[], takes: RegExp, givesUp: RegExp): string[] {
  const nodes = new Set<string>();
  for (const line of lines) {
    const node = line.split(" ")[0]!;
    if (takes.test(line)) nodes.add(node);
    if (givesUp.test(line)) nodes.delete(node);
  }
  return [...nodes].sort();
}

/** Operations that never ended and a service that was active, or a clone that was promoted, twice. */
export function faultsOfTrace(clone: boolean): string[] {
  const lines = trace();
  const count = (start: string): number => lines.filter((line) => line.startsWith(start)).length;
  const begun = new Set(lines.filter((line) => line.endsWith(" begin")));
  const killed = [...begun].filter((line) => count(line) > count(line.replace("begin", "end")));
  const holding = clone ? promotedOn : activeOn;
  const twice = lines.some((_, at) => holding(lines.slice(0, at + 1)).length > 1);
  return [
    ...killed.map((line) => line.replace("begin", "was killed")),
    ...(twice ? ["active twice"] : []),
  ];
}
