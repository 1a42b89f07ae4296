/** An agent that writes down all it does in the folder that the machines share, and what that shows. */
import { must } from "./machines.ts";

/** An operation waits while /lab/hold-NODE-ACTION is there, and fails once for /lab/fail-NODE-ACTION. */
export const TRACED_AGENT = `#!/bin/sh
case $1 in validate-all) exit 0;; meta-data)
  echo '<resource-agent name="traced"><version>1.0</version><parameters><parameter name="text">
  <longdesc lang="en"/><shortdesc lang="en"/><content type="string"/></parameter></parameters><actions>'
  for a in start stop promote demote notify; do echo "<action name='$a' timeout='60s'/>"; done
  echo '<action name="monitor" timeout="60s" interval="600s"/></actions></resource-agent>'
  exit 0;;
esac
node=$(uname -n) what=$1 state=/run/traced rc=0
[ $1 = notify ] && what=notify-$OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation
echo "$node $what begin" >>/lab/trace
hold=/lab/hold-$node-$1
[ -e $hold ] && echo held >$hold
while [ -e $hold ]; do sleep 0.2; done
if rm /lab/fail-$node-$1 2>/dev/null; then rc=1; else case $1 in
  start|demote) echo 0 >$state;;
  promote) echo 8 >$state;;
  stop) rm -f $state;;
  monitor) rc=$(cat $state 2>/dev/null || echo 7);;
esac; fi
echo "$node $what end $rc" >>/lab/trace
exit $rc
`;

/** `NODE ACTION begin` and `NODE ACTION end CODE`, in order. */
export function trace(): string[] {
  return must("node1", "cat /lab/trace").split("\n");
}

export function activeOn(lines = trace()): string[] {
  const nodes = new Set<string>();
  for (const line of lines) {
    const node = line.split(" ")[0]!;
    if (line.endsWith("start begin")) nodes.add(node);
    if (line.endsWith("stop end 0")) nodes.delete(node);
  }
  return [...nodes].sort();
}

/** Operations that never ended and, unless it is a clone, a service on two nodes at once. */
export function faultsOfTrace(clone: boolean): string[] {
  const lines = trace();
  const count = (start: string): number => lines.filter((line) => line.startsWith(start)).length;
  const begun = new Set(lines.filter((line) => line.endsWith(" begin")));
  const killed = [...begun].filter((line) => count(line) > count(line.replace("begin", "end")));
  const twice = !clone && lines.some((_, at) => activeOn(lines.slice(0, at + 1)).length > 1);
  return [
    ...killed.map((line) => line.replace("begin", "was killed")),
    ...(twice ? ["active twice"] : []),
  ];
}
