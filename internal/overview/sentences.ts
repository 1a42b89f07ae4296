/** All that the first screen can say: severity, what it is about, what is wrong, what to do. Causes come first. */
export const FINDINGS = {
  stopped: [
    "critical",
    "cluster",
    "The cluster is not running on {0}",
    "The other nodes may be fine. Look there, or start this one.",
  ],
  silent: [
    "critical",
    "cluster",
    "The engine on {0} does not answer",
    "Look from another node, and read this node's log.",
  ],
  "no-quorum": [
    "critical",
    "cluster",
    "{0} has no quorum",
    "Bring the missing nodes or their network back. They may still run the services.",
  ],
  "fencing-failed": [
    "critical",
    "fencing",
    "{0} could not be fenced",
    "Its services wait. Repair the fence device, or switch the node off by hand and only then confirm it.",
  ],
  unclean: ["critical", "node", "{0} is unclean", "Its services move as soon as it is fenced."],
  "no-device": [
    "critical",
    "fencing",
    "Fencing is on, but there is no fence device",
    "Nothing starts until you create one with pcs stonith create.",
  ],
  "multiply-active": [
    "critical",
    "resource",
    "{0} runs on several nodes at once",
    "Stop it by hand on all but one, then refresh it.",
  ],
  "multiply-promoted": [
    "critical",
    "resource",
    "{0} is promoted on too many nodes",
    "If this lasts, demote it by hand where it should not be, then refresh it.",
  ],
  blocked: [
    "critical",
    "resource",
    "{0} is blocked",
    "Make sure that it has stopped, repair the cause, then clean up.",
  ],
  failed: [
    "critical",
    "resource",
    "{0} has failed",
    "If it does not come back, repair the cause and clean up.",
  ],
  "given-up": [
    "critical",
    "resource",
    "{0} is not running after a failure",
    "Repair the cause, then clean up.",
  ],
  "left-behind": [
    "critical",
    "resource",
    "{0} was left on a node that is offline",
    "Nobody knows whether it runs. Start that node first: managing it again before can get the node fenced.",
  ],
  "not-running": ["critical", "resource", "{0} is not running", "Its page says why."],
  "not-promoted": ["critical", "resource", "{0} is promoted nowhere", "Its page says why."],
  hidden: [
    "warning",
    "cluster",
    "The ACLs hide the cluster's state from you",
    "Ask for a role that may read the nodes and the status.",
  ],
  "no-dc": [
    "warning",
    "cluster",
    "The nodes are choosing a coordinator",
    "This usually passes by itself.",
  ],
  "being-fenced": [
    "warning",
    "fencing",
    "{0} is being fenced",
    "Its services move as soon as it is fenced.",
  ],
  "leaving-unstopped": [
    "warning",
    "node",
    "{0} is shutting down with unmanaged resources",
    "They can hold up the shutdown until the node is fenced. Manage them again.",
  ],
  "standby-unstopped": [
    "warning",
    "node",
    "{0} is on standby, but still runs unmanaged resources",
    "Manage them again before you switch it off.",
  ],
  offline: ["warning", "node", "{0} is offline", "Switch it on, and start the cluster on it."],
  disconnected: [
    "warning",
    "node",
    "{0} is offline",
    "It needs power, pacemaker_remote and an enabled connection.",
  ],
  unhealthy: [
    "warning",
    "node",
    "{0} reports bad health",
    "Services may keep away from it until you repair the cause.",
  ],
  "standby-until-cleanup": [
    "warning",
    "node",
    "{0} is on standby after a failure",
    "Repair the cause, then clean up.",
  ],
  "link-down": [
    "warning",
    "node",
    "A link to {0} is down",
    "Check its cable, switch and firewall.",
  ],
  "fencing-failed-before": [
    "warning",
    "fencing",
    "The last fencing of {0} failed",
    "Repair the cause, then clean up.",
  ],
  unfenceable: [
    "warning",
    "fencing",
    "Nobody could switch off {0}",
    "If it fails, its services will not move. Give it a working fence device.",
  ],
  "fencing-off": [
    "warning",
    "fencing",
    "Fencing is off",
    "A node that hangs can damage shared data. Create a fence device and turn fencing on.",
  ],
  "maintenance-mode": [
    "warning",
    "cluster",
    "The cluster is in maintenance mode",
    "Nothing is recovered until you end it.",
  ],
  orphaned: [
    "warning",
    "resource",
    "{0} is not in the configuration, but still active",
    "Leave its data alone until it has stopped.",
  ],
  "still-active": [
    "warning",
    "resource",
    "{0} is disabled, but still active",
    "Leave its data alone until it has stopped.",
  ],
  "under-way": [
    "warning",
    "resource",
    "{0} is changing its state",
    "This usually passes by itself.",
  ],
  "failed-before": [
    "warning",
    "resource",
    "{0} failed earlier",
    "Repair the cause, then clean up.",
  ],
  "idle-replica": [
    "warning",
    "resource",
    "{0} is not running",
    "Another replica of its bundle is.",
  ],
  joining: ["warning", "node", "{0} is joining", "This usually passes by itself."],
  leaving: ["notice", "node", "{0} is shutting down", "Its services move first."],
  standby: ["notice", "node", "{0} is on standby", "It runs nothing until you end it."],
  "standby-until-reboot": [
    "notice",
    "node",
    "{0} is on standby until it restarts",
    "To end it sooner, run crm_standby --lifetime reboot --delete there.",
  ],
  maintenance: [
    "notice",
    "node",
    "{0} is in maintenance",
    "Nothing is recovered until you end it.",
  ],
  "instances-stopped": [
    "notice",
    "resource",
    "Some instances of {0} are stopped",
    "Its page says why.",
  ],
  moved: [
    "notice",
    "resource",
    "A move or ban still holds {0}",
    "It may be unable to fail over until you clear that.",
  ],
  unmanaged: ["notice", "resource", "{0} is unmanaged", "Nothing is recovered until you end it."],
} as const;

export type FindingKind = keyof typeof FINDINGS;

/** Puts values in the places `{0}`, `{1}` … */
export function fillIn(sentence: string, ...values: (string | number)[]): string {
  return sentence.replace(/\{(\d)\}/g, (_, place) => String(values[Number(place)]));
}
