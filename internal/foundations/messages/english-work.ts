/** The English of what speaks against a step of planned work, or against its success. */
export const ENGLISH_WORK = {
  "work.busy": "the cluster is still starting or stopping resources",
  "work.detail": "{what} ({detail})",
  "work.fencing-off": "fencing is turned off; see 'muster help install' for how to set it up",
  "work.finding": "{what}. Repair or acknowledge the finding {id}; see 'muster check'",
  "work.job": "'muster {kind}' is at work, or was killed a moment ago",
  "work.last-replica":
    "without {node}, {resource} would have no replica, which can hold up its writes. First bring back its instance on {away}",
  "work.maintenance": "{node} is in maintenance, so its resources cannot move",
  "work.needed": "the cluster would not survive the loss of {node}. {why}",
  "work.needed-while":
    "the cluster would not survive the loss of {node} while it lacks {absent}. {why}",
  "work.no-device": "no fence device can fence {node}; see 'pcs stonith config'",
  "work.no-place": "without {node}, no node would run {lost} (--allow-down accepts that)",
  "work.not-online": "{node} is not online: its state is '{state}'",
  "work.own-fencing": "a node cannot watch its own fencing; run the command on another node",
  "work.ring-unknown": "the votes and links of this node cannot be read",
  "work.rolling":
    "a rolling restart has not ended, and it is the turn of {node}; see 'muster rolling status'",
  "work.standby": "{node} is in standby",
  "work.state": "{what}; see 'muster status'",
  "work.no-replica-left":
    "afterwards {resource} would have no replica, which can hold up its writes",
  "work.stops-beside-stale":
    "the replica of {resource} on {node} is not in sync, and could be promoted at the next start, which would lose data",
  "work.unmeasured":
    "muster cannot tell whether the replica of {resource} on {node} has all the data",
  "work.takes-down": "afterwards no node would run {lost}",
  "work.unchecked": "the check is incomplete, so its last result counts: {what}",
  "work.not-healthy": "{resource} has not passed its check on {node}: {why}",
  "work.watching": "{resource} has only just started on {node}",
} as const;
