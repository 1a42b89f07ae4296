/** A service for remote nodes and containers that tells when it starts, and when it is active twice. */
import { peek } from "../../harness/machines.ts";

export const AGENT_PATH = "/usr/lib/ocf/resource.d/lab/sole";

/**
 * Holds a lock in /lab, which all machines share: it ends with the service or with its machine. A
 * promotable one holds it while it is promoted. With a file /run/asks.NAME its monitor is slow and needs a tool, as ping's does.
 */
export const AGENT = `#!/bin/sh
name=$OCF_RESOURCE_INSTANCE node=$OCF_RESKEY_CRM_meta_on_node state=/run/sole.$OCF_RESOURCE_INSTANCE
promotable=$OCF_RESKEY_CRM_meta_promoted_max
take() {
  [ -s $state ] && return
  exec 9>>/lab/lock.$name
  flock -w 1 9 || echo "$name on $node" >>/lab/twice
  setsid sleep 100000 >/dev/null 2>&1 </dev/null &
  echo $! >$state
  echo "$(date +%s.%N) $name $node" >>/lab/starts
}
give() { [ ! -s $state ] || kill $(cat $state); : >$state; }
case $1 in
  meta-data) echo '<resource-agent name="sole"><version>1.1</version><parameters>
    <parameter name="note" reloadable="1"><content type="string"/></parameter></parameters><actions>
    <action name="reload-agent" timeout="60s"/><action name="promote" timeout="60s"/>
    <action name="demote" timeout="60s"/><action name="monitor" timeout="60s" interval="10s"/></actions></resource-agent>';;
  start) if [ "$promotable" ]; then touch $state; crm_attribute -p -v 10
    else take; attrd_updater -n ran-$name -U yes; fi;;
  promote) take;;
  demote) give;;
  stop) give; rm -f $state;;
  monitor) [ -e $state ] || exit 7
    if [ -e /run/asks.$name ]; then sleep 1; attrd_updater -n ran-$name -U yes || exit 1; fi
    [ "$promotable" -a -s $state ] && exit 8; exit 0;;
esac
`;

function lines(file: string): string[] {
  const text = peek("node1", `root/lab/${file}`) ?? peek("node2", `root/lab/${file}`) ?? "";
  return text.split("\n").filter((line) => line !== "");
}

export function activeTwice(): string[] {
  return lines("twice");
}

/** Seconds from then until each service was first started or promoted again. */
export function startsSince(sinceMs: number): Map<string, number> {
  const starts = new Map<string, number>();
  for (const [time, name = ""] of lines("starts").map((line) => line.split(" "))) {
    const afterS = Number(time) - sinceMs / 1000;
    if (afterS >= 0 && !starts.has(name)) starts.set(name, afterS);
  }
  return starts;
}
