/** What each tool says on a remote node, to be held against Pacemaker's in a Pacemaker cluster. */
import { on } from "../../harness/machines.ts";

const PROPERTY = `'<cluster_property_set id="t"><nvpair id="t1" name="t" value="1"/></cluster_property_set>'`;
const ANY_CLIENT_AND_TIME = "sed -E 's/client=[^,]*/client=/; s/[0-9]/0/g'";
/** Without --quiet, Pacemaker's tool warns under any DC that is not of its own build. */
const WAIT = "crm_resource --wait --quiet";

/** HERE stands for the node. What differs from run to run is filtered out. */
const LINES = [
  "attrd_updater -n colour -U 'r&d <a>' --wait=cluster",
  "attrd_updater -n colour -Q -N HERE",
  "attrd_updater -n colour -B green -d 1s --wait=local; attrd_updater -n colour -QA | grep HERE",
  "attrd_updater -n hidden -p -U 1 -N node2 --wait=cluster; attrd_updater -n hidden -Q -N node2",
  "attrd_updater -n hidden -Q -N HERE",
  "attrd_updater -n nothing -Q -N HERE",
  "attrd_updater -R",
  "crm_attribute -l reboot -n size -v 3; sleep 3; crm_attribute -l reboot -n size -G",
  "crm_attribute -l reboot -n size -D; sleep 3; crm_attribute -l reboot -n size -G",
  "crm_attribute -l forever -n rack -v 7; crm_attribute -l forever -n rack -G",
  "crm_attribute -l forever -n rack -D",
  "crm_attribute -n cluster-name -G",
  "export OCF_RESOURCE_INSTANCE=db; crm_master -l reboot -v 5; sleep 3; crm_master -l reboot -G",
  "crm_node -n",
  "crm_node -q",
  "crm_node -l",
  "crm_node -p",
  "crm_node -N 2",
  `cibadmin -C -o crm_config -X ${PROPERTY}`,
  `cibadmin -C -o crm_config -X ${PROPERTY} >/dev/null`,
  `cibadmin -M -X '<nvpair id="t1" value="2"/>'; cibadmin -Q -A "//*[@id='t']"`,
  `cibadmin -D -A "//*[@id='t']"; cibadmin -Q -A "//*[@id='t']"`,
  "cibadmin -C -o resources -X '<wrong/>' >/dev/null 2>&1",
  `cibadmin -Q -A "//primitive[@id='HERE-s1' or @id='HERE-s2']" --no-children`,
  "crm_resource -r HERE-s1 -W",
  "crm_resource -r HERE-s1 -m -p colour -v red >/dev/null; crm_resource -r HERE-s1 -m -g colour",
  "crm_resource -r HERE-s1 -C -N HERE",
  "crm_resource -r HERE-s1 -R -N HERE",
  WAIT,
  "crm_resource -R -N HERE",
  `sleep 2; ${WAIT}`,
  "crm_failcount -r HERE-s1 -N HERE -G",
  "crm_ticket -t site -g --force; crm_ticket -t site -G granted; crm_ticket -t site --cleanup --force",
  "crm_mon -1 | grep -E 'Online|HERE-s1'",
  "crm_mon -d -A --output-to=/tmp/mon -p /tmp/mon.pid; sleep 4; attrd_updater -n seen-HERE -U $$; " +
    'sleep 8; grep -c ": $$" /tmp/mon; kill $(cat /tmp/mon.pid)',
  "crmadmin -D | tr -d 0-9",
  "crmadmin -S $(crmadmin -Dq 2>&1) | sed -E 's/node.|S_[A-Z_]*//g'",
  "stonith_admin -L",
  "stonith_admin -l node2",
  "stonith_admin -Q fence",
  "stonith_admin -H '*' -c",
  "stonith_admin -F nobody",
  `stonith_admin -U node2; stonith_admin -H node2 | ${ANY_CLIENT_AND_TIME}`,
  `stonith_admin -H node2 -V 2>/dev/null | ${ANY_CLIENT_AND_TIME}`,
  "stonith_admin -H node2 -q | tr 0-9 0",
  "stonith_admin -H nobody",
  `cibadmin -C -o nodes -X '<node id="9" uname="old"/>'; crm_node -R old --force; sleep 2; cibadmin -Q -o nodes | grep -c old`,
];

export function toolAnswers(node: string): Record<string, string> {
  const answer = (line: string): string =>
    on(node, `exec 2>&1; ${line.replaceAll("HERE", node)}; echo "[exit $?]"`).out;
  return Object.fromEntries(LINES.map((line) => [line, answer(line).replace(/node[45]/g, "HERE")]));
}
