/** The English of a forecast's warnings, of what a finding's command would do, and of the details of findings. */
export const ENGLISH_FORECASTS = {
  "advice.effects": "With this command, {effects}.",
  "advice.not-safe": "Repair the other findings first, because the usual command is not safe now.",
  "advice.not-tried": "This command could not be simulated, so run it with --dry-run first.",
  "advice.run-this": "Run this {conditions}:",
  "advice.would-be-fenced": "{node} would be fenced",
  "detail.device-does-not-vote": "the quorum device does not vote on another node",
  "held-up.by-anything":
    "the {task} of {resource} on {node} has to end first, because independent-recovery is off",
  "held-up.tie.attribute": "a rule that reads the node attribute {id}",
  "held-up.tie.colocation": "the colocation {id}",
  "held-up.tie.deleted": "the deleted resource {id}, which may be the same service",
  "held-up.tie.guest": "the guest {id}",
  "held-up.tie.node": "the fencing or recovery of {id}, which must not overlap it",
  "held-up.tie.order": "the order {id}",
  "held-up.tie.utilization": "the nodes' capacity, which both use",
  "held-up.tied": "the {task} of {resource} on {node} has to end first, because of {why}",
  "held-up.within":
    "the {task} of {resource} on {node} has to end first, because both are in one group, clone or bundle",
  "detail.due-on": "the cluster is bringing it into service on {nodes}",
  "detail.last-failure": "{node}, {task}: {reason}",
  "detail.no-such-plug": "it has no plug called {plugs}",
  "detail.on-nodes": "on {nodes}",
  "detail.probe-answer": 'answered the last probe with "{reason}"',
  "forecast.cannot-fence": "No fence device can fence {node}, so its resources are not recovered.",
  "forecast.cannot-unfence":
    "No fence device can unfence {node}, so resources that need unfencing are not started there.",
  "forecast.confirmed-while-running":
    "{node} is still running, so its services could run twice. It would be expelled from the cluster, and reset if it has a watchdog or fence-reaction is panic.",
  "forecast.commits-may-wait":
    "In maintenance, the primary of {resource} does not go on alone: if the standby on {node} stops, all commits wait until the maintenance ends. To work on {node}, run 'muster standby {node}' first.",
  "forecast.demotes-while-stale":
    "{resource} would be demoted while its replica on {node} is not in sync.",
  "forecast.fence-device-failed":
    "Fence device {resource} has failed. If fencing needs it and fails, nothing is recovered.",
  "forecast.fencing-lost":
    "No other node could fence {nodes}. If such a node fails, its resources are not recovered.",
  "forecast.left-running":
    "{node} leaves without stopping {resources}. If the machine goes down, no other node takes over.",
  "forecast.left-running-unfenced":
    "{node} leaves without stopping {resources}. Fencing is off, so the cluster assumes that they have stopped, and may start them a second time.",
  "forecast.lost-disks": "it has lost its SBD disks, and {why}",
  "forecast.needs-peer": "with two_node, it needs its peer",
  "forecast.needs-watchdog":
    "On {nodes}, pacemakerd shuts down if the node has no watchdog, or if its watchdog timeout is longer than stonith-watchdog-timeout.",
  "forecast.no-fence-device":
    "Nothing is started or stopped while stonith-enabled is true and no fence device is defined.",
  "forecast.no-monitor":
    "{resource} has no monitor operation, so the cluster would not notice its failure.",
  "forecast.no-watchdog": "No node has reported a watchdog.",
  "forecast.order-cycle": "The {cycle}. The resources in this cycle cannot be started or moved.",
  "forecast.promotes-stale":
    "{resource} would be promoted on {node}, where it is not in sync, so data could be lost.",
  "forecast.quorum-lost": "The nodes that are left would have no quorum.",
  "forecast.remote-needs-watchdog":
    "On {nodes}, Pacemaker's own pacemaker-remoted shuts down if sbd is not running there, or if its watchdog timeout is longer than stonith-watchdog-timeout.",
  "forecast.shutdown-blocked":
    "{node} cannot shut down while it runs {resources}, which cannot be stopped now. It waits until shutdown-escalation has passed, and may then be fenced.",
  "forecast.standby-blocked": "On standby, {node} would still run {resources}.",
  "forecast.twice-after-leaving":
    "{resource} could run twice: {node} left without stopping it, and fencing is off.",
  "forecast.twice-in-minority":
    "{resources} could run twice: {nodes} may still be running, and would not be fenced.",
  "forecast.twice-unfenced":
    "{resource} could run twice: {node} is not fenced, and may still be running.",
  "forecast.reset-for.dlm": "DLM ({resources}) counts on the reset of a node that has left",
  "forecast.reset-for.migration": "{resources} could be migrating there unnoticed",
  "forecast.reset-for.no-lease":
    "a remote node stops its services by itself only with watchdog-lease=true, and muster 0.8.0 on all nodes",
  "forecast.reset-for.not-stopped":
    "the cluster would not stop {resources}, because of maintenance, is-managed=false or a failed stop",
  "forecast.reset-for.policy": "no-quorum-policy asks for that",
  "forecast.reset-for.remote":
    "because of {resources}, a remote node must not stop its services by itself",
  "forecast.reset-for.slow-stops":
    "by their last recorded times, the stops of {resources} take about as long as the watchdog's timeout, or longer",
  "forecast.switch-restart-resets":
    "A loss of quorum, as in a restart of the network switch, would reset {nodes}: {why}",
  "forecast.watchdog-reset": "{node} would be reset by its watchdog: {why}.",
  "forecast.would-lack-quorum": "it would have no quorum",
} as const;
