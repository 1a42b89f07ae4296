/** The fence agent `fence_switch` for emulated machines. */
import { until } from "../machines.ts";
import { LIMIT_S, type Machine } from "./machines.ts";

/** It asks on the console, and this program answers with a file. */
const FENCE_AGENT = `#!/bin/sh
[ $# = 0 ] && input=$(cat) || input=action=metadata
for line in $input; do case $line in action=*) action=\${line#*=} ;; port=* | plug=*) node=\${line#*=} ;; esac; done
case $action in
metadata) echo '<resource-agent name="fence_switch" shortdesc="Power switch"><longdesc>Power switch</longdesc>
<parameters><parameter name="action"><content type="string"/></parameter><parameter name="port"><content type="string"/></parameter></parameters>
<actions><action name="reboot"/><action name="off"/><action name="monitor"/><action name="metadata"/></actions></resource-agent>' ;;
reboot | off) echo "power off $node for $$" >/dev/console; until [ -e /run/switched.$$ ]; do sleep 1; done ;;
esac`;

/** For a setup script. */
export const WITH_SWITCH = `cat >/usr/sbin/fence_switch <<'END'\n${FENCE_AGENT}\nEND
chmod +x /usr/sbin/fence_switch`;

/** Powers off the machines that the agents name. `allows` is asked first, and may take its time. */
export function serveSwitch(
  machines: Machine[],
  allows: (asker: Machine, victim: Machine) => boolean | Promise<boolean>,
): void {
  const switchOff = async (asker: Machine, target: string, ticket: string): Promise<void> => {
    const victim = machines.find(({ name }) => name === target)!;
    if (!(await allows(asker, victim))) return;
    victim.powerOff();
    await until(`${target} is off`, () => victim.offMs !== null, LIMIT_S);
    await asker.run(`touch /run/switched.${ticket}`);
  };
  for (const machine of machines) {
    let seen = 0;
    setInterval(() => {
      for (const { text } of machine.console.slice(seen)) {
        const asked = /power off (node\d) for (\d+)/.exec(text);
        if (asked !== null) void switchOff(machine, asked[1]!, asked[2]!);
      }
      seen = machine.console.length;
    }, 200).unref();
  }
}
