/** Small CIBs in which an operation is under way, and the questions that agents ask about them. */

const DC = "00000000-0000-0000-0000-000000000001";

/**
 * A history from words such as `probe start monitor promote...`. Dots mark the operation that is
 * under way, and `=7` gives a result that was not expected. As in a running cluster, only the last
 * operation that does not recur is kept, beside the monitors and the last failure.
 */
function history(id: string, node: string, words: string): string {
  const entries = new Map<string, string>();
  for (const [at, word] of words.split(" ").entries()) {
    const [, name = "", failure, dots] = /^(\w+)(?:=(\d+))?(\.\.\.)?$/.exec(word)!;
    const [task, interval] =
      name === "probe" ? ["monitor", 0] : [name, name === "monitor" ? 10_000 : 0];
    const expected = name === "probe" ? 7 : 0;
    const [call, status, code] = dots ? [-1, -1, 193] : [at + 1, 0, failure ?? expected];
    const key = `${at + 1}:${at + 1}:${expected}:${DC}`;
    const slot = failure ? "last_failure_0" : interval > 0 ? `monitor_${interval}` : "last_0";
    const route = task.startsWith("migrate") ? 'migrate_source="node1" migrate_target="node2"' : "";
    entries.set(
      slot,
      `<lrm_rsc_op id="${id}_${slot}" operation_key="${id}_${task}_${interval}" operation="${task}"
        transition-key="${key}" transition-magic="${status}:${code};${key}" call-id="${call}" op-status="${status}"
        rc-code="${code}" interval="${interval}" last-rc-change="${1_700_000_000 + at}" exec-time="5" queue-time="0"
        on_node="${node}" crm_feature_set="3.20.0" ${route}/>`,
    );
  }
  return `<lrm_resource id="${id}" ${AGENT}>${[...entries.values()].join("")}</lrm_resource>`;
}

const AGENT = 'class="ocf" provider="pacemaker" type="Stateful"';

const meta = (owner: string, name: string, value: string) =>
  `<meta_attributes id="${owner}-meta"><nvpair id="${owner}-${name}" name="${name}" value="${value}"/></meta_attributes>`;
const primitive = (inside = "") => `<primitive id="db" ${AGENT}>${inside}</primitive>`;
const clone = (inside: string) => `<clone id="db-clone">${inside}</clone>`;

const PLAIN = primitive(meta("db", "allow-migrate", "true"));
const GROUP = `<group id="shop">${primitive()}</group>`;
const PROMOTABLE = clone(meta("db-clone", "promotable", "true") + primitive());

/** `histories` has the words of each node. `ids` are the names under which the nodes know the resource. */
function cib(resources: string, histories: string[], ids = histories.map(() => "db")): string {
  const each = (make: (name: string, at: number) => string) =>
    histories.map((_, at) => make(`node${at + 1}`, at)).join("\n");
  return `<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1">
<configuration><crm_config/><nodes>${each((name, at) => `<node id="${at + 1}" uname="${name}"/>`)}</nodes>
<resources>${resources}</resources><constraints/></configuration><status>${each(
    (name, at) =>
      `<node_state id="${at + 1}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="${at + 1}"><lrm_resources>${history(ids[at]!, name, histories[at]!)}</lrm_resources></lrm></node_state>`,
  )}</status></cib>\n`;
}

export const STATES: Record<string, string> = {
  probe: cib(PLAIN, ["probe...", "probe"]),
  start: cib(PLAIN, ["probe start...", "probe"]),
  "first monitor": cib(PLAIN, ["start monitor...", "probe"]),
  stop: cib(PLAIN, ["start monitor stop...", "probe"]),
  "stop after a failure": cib(PLAIN, ["start monitor monitor=7 stop...", "probe"]),
  "start after a failure": cib(PLAIN, ["start monitor monitor=7 stop start...", "probe"]),
  "migration from the source": cib(PLAIN, ["start monitor migrate_to...", "probe"]),
  "migration on the target": cib(PLAIN, ["start migrate_to", "probe migrate_from..."]),
  "start in a group": cib(GROUP, ["start...", "probe"]),
  "first promotion": cib(PROMOTABLE, ["start monitor promote...", "start monitor", "start..."]),
  "second promotion": cib(PROMOTABLE, ["start promote", "start monitor promote...", "start"]),
  demotion: cib(PROMOTABLE, ["start promote demote...", "start monitor", "start stop..."]),
  "stop by the primitive's target role": cib(
    clone(primitive(meta("db", "target-role", "Stopped"))),
    ["start monitor stop...", "start stop"],
  ),
  "old numbered history": cib(
    PROMOTABLE,
    ["start promote...", "start monitor", "start"],
    ["db:1", "db:0", "db:1"],
  ),
};

export const QUESTIONS = [
  "crm_mon -1 --output-as=xml --inactive --include=none,resources",
  "crm_mon --as-xml --include=none,resources",
  "crm_mon -1 -r -m3 --include=none,resources,operations",
  "crm_resource --locate -r db",
  "crm_resource --locate -r db:1",
  "crm_resource --list-operations",
  "crm_resource --list-all-operations",
];
