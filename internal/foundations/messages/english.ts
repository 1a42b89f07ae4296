import { ENGLISH_BAD_NIGHT } from "./english-bad-night.ts";
import { ENGLISH_EDITS } from "./english-edits.ts";
import { ENGLISH_EXPLANATIONS } from "./english-explanations.ts";
import { ENGLISH_FINDINGS } from "./english-findings.ts";
import { ENGLISH_FORECASTS } from "./english-forecasts.ts";
import { ENGLISH_HEALTH } from "./english-health.ts";
import { ENGLISH_REACH } from "./english-reach.ts";
import { ENGLISH_REPLICATION } from "./english-replication.ts";
import { ENGLISH_SETTINGS } from "./english-settings.ts";
import { ENGLISH_WORK } from "./english-work.ts";

/** The English of each message, by its code. `{name}` stands for a value. Codes are part of the API, and never change. */
export const ENGLISH = {
  ...ENGLISH_FINDINGS,
  ...ENGLISH_SETTINGS,
  ...ENGLISH_EDITS,
  ...ENGLISH_HEALTH,
  ...ENGLISH_REACH,
  ...ENGLISH_REPLICATION,
  ...ENGLISH_BAD_NIGHT,
  ...ENGLISH_FORECASTS,
  ...ENGLISH_WORK,
  ...ENGLISH_EXPLANATIONS,

  // Parts of other messages
  verbatim: "{text}",
  english: "{text}",
  list: "{items}",
  more: "and {count} more",
  "more-names": "{names} and {count} more",
  sentences: "{first} {second}",
  because: "{what}: {why}",
  and: "{first} and {second}",
  comma: "{first}, {second}",
  "comma-and": "{first}, and {second}",
  aside: "{what} ({detail})",
  "full-stop": "{clause}.",

  // The daemons' log
  "engine-started": "pacemakerd started on node {node} (id {id})",
  "engine-stopping": "Stopping: the resources of this node are moved or stopped first",
  "engine-stopped": "pacemakerd has stopped in order",
  "stop-escalated":
    "The orderly stop took too long (shutdown-escalation): exiting without waiting for the resources",
  "shutdown-requested": "Node {node} asks to shut down",
  "ring-lost": "Lost the connection to corosync: {reason}",
  "clock-stepped": "The local time has jumped: time-based rules are evaluated again",
  "quorum-acquired": "Quorum acquired ({members} members)",
  "quorum-lost": "Quorum lost ({members} members)",
  "quorum-lost-vote": "Quorum lost ({members} members): no vote from the quorum device",
  dc: "Designated Controller is {node}",
  "no-dc": "Designated Controller is nobody",
  "node-lost": "Lost {node}: it has left the corosync membership",
  "engine-lost": "Lost {node}: pacemakerd has stopped there",
  "loss-recorded": "The DC has recorded that {node} has left",
  "peer-member": "{node} is in the ring",
  "peer-lost": "{node} is no longer in the ring",
  "threshold-reached": "{resource} has failed too often on {node}",
  "lost-services": "Services that ran only on {node}: {services}",
  "other-instances": "Other instances of {resource}: {places}",
  snapshot: "The members are {members}",
  membership: "A new membership ({ring}) was formed. Members{joined}{left}",
  "members-joined": " joined: {ids}",
  "members-left": " left: {ids}",
  "token-late": "Token has not been received in {forMs} ms",
  "no-power": "{node} has been silent for {forMs} ms and has no power, according to {devices}",
  "remote-connected": "Connected to remote node {node}",
  "remote-lost": "Lost connection to remote node {node}",
  "remote-unreachable": "No connection to remote node {node}",
  "at-address": "{what} at {host} port {port}",
  "driver-connected": "Cluster node {node} has connected, and manages this remote node as {remote}",
  "member-to-fence": "Cluster node {node} will be fenced",
  "remote-to-fence": "Remote node {node} will be fenced",
  "fencing-initiated": "Requesting fencing ({action}) of node {node}",
  "fencing-requested":
    "{client} requests fencing ({action}) of {node}; {coordinator} coordinates it",
  "fencing-requested-here":
    "{client} requests fencing ({action}) of {node}; this node coordinates it",
  "fencing-ended": "Fencing ({action}) of {node}, requested by {client}, {result}",
  "fencing-ended-by": "Fencing ({action}) of {node} by {delegate}, requested by {client}, {result}",
  "cannot-fence": "No fence device can fence {node}",
  "cannot-unfence": "No fence device can unfence {node}",
  "sbd-watching":
    "SBD is watching as {node}: disks {disks}, watchdog {watchdog}, timeout {seconds} s",
  "sbd-pill":
    "SBD takes this machine down ({action}): poison pill: message '{action}' from {sender} on {disk}",
  "sbd-timed-out":
    "SBD takes this machine down ({action}): the watchdog timeout has passed: {reason}",
  "sbd-starving": "SBD does not feed the watchdog: {reason}",
  "sbd-feeding": "SBD feeds the watchdog as usual again",
  "sbd-few-disks": "Too few SBD disks: the watchdog resets this node if it loses quorum",
  "operation-logged": "Operation {key} on {node} [{transition}] {result}",
  "transition-calculated": "Calculated transition {run}",
  "transition-saved": "Calculated transition {run}, saving inputs in {path}",
  "action-initiated": "Initiating {task} operation {key} on {node}",
  "transition-ended":
    "Transition {run} (Complete={done}, Failed={failed}, Total={total}): {outcome}",
  "active-twice": "{resource} is active on {nodes} at once",
  "configuration-changed": "Configuration {version} by {user} on {origin}",
  "configuration-edits": "Change in configuration {version}: {edits}",
  "file-changed": "{user} changed {path}",
  "file-found-changed": "{path} was changed without pcs, so the author is not known",
  gap: "Some events were dropped here, because they could not be written",

  // What happened
  began: "began",
  ended: "ended",
  failed: "failed",
  succeeded: "succeeded",
  result: "{result}",
  "result-with-reason": "{result}, reason: {reason}",
  operation: "{task} of {resource} on {node} {result}",
  "recurring-operation": "{task} of {resource} on {node} (every {interval}) {result}",
  "reported-failure": "resource {resource} on {node} was reported as failed: {result}",
  failure: "the {operation}",
  again: "{fault} again",
  "was-lost": "{node} was lost",
  "fencing-succeeded": "fencing ({action}) of {node} succeeded",
  "fencing-failed": "fencing ({action}) of {node} {result}",
  "back-unfenced": "{node} was silent, and was back before it was fenced",
  "unfencing-failed": "unfencing of {node} {result}",
  "confirmed-off": "somebody confirmed by hand that {node} is off",
  "no-device": "{fencing}: no fence device can do it",
  "devices-disabled": "{fencing}: no fence device can do it (disabled: {devices})",
  decided: "decided: {actions}",
  author: "{user} on {origin}",
  or: "{first} or {second}",
  restorer: "somebody restored an older configuration, which",
  change: "{author} {edits}",
  "unknown-change": "{author} changed the configuration (no saved copy shows what changed)",
  joined: "{node} joined the cluster",
  "some-node-joined": "a node joined the cluster",
  "told-to-stop": "the cluster was told to stop on {node}",
  "failures-cleared": "the failures of {resource} on {node} were cleaned up or expired",
  "attribute-changed": "{name} on {node} went from {from} to {to}",
  "ticket-changed": "ticket {ticket} went from {from} to {to}",
  "cluster-in-maintenance": "the cluster was in maintenance",
  "node-in-maintenance": "{node} was in maintenance",
  "maintenance-change": "{change}",
  "removed-node": "{author} removed {node} from the cluster",
  "one-started-unfenced": "{resources} was started without a fencing of {node}",
  "several-started-unfenced": "{resources} were started without a fencing of {node}",

  // The record of availability
  "availability.cause-not-kept": "the cause was not kept",
  "availability.found-down": "it was not running when the cluster could be seen again",
  "availability.node-offline": "the node was not in the cluster",
  "availability.node-standby": "the node was in standby",
  "availability.node-stopped": "the cluster was stopped on this node",
  "availability.stopped": "an administrator had stopped it, or something that it needs",

  // Causes
  probably: "probably: {cause}",
  silent: "{node} stopped answering (power, crash or network)",
  "powered-off": "{node} stopped answering (its fence device reported it as powered off)",
  "cut-off": "{node} was cut off from the others (the machine kept running, as its log shows)",
  "ring-ended": "corosync ended on {node} (the machine kept running, as its log shows)",
  "silent-while-fenced": "{node} stopped answering while it was being fenced{motive}",
  fenced: "{node} was fenced{motive}",
  "by-drill": " by a drill",
  "by-request": " at the request of {client}",
  "for-reason": ": {why}",
  "for-slow-shutdown": ": its shutdown took longer than shutdown-escalation",
  "for-ticket": ": deadman ticket {ticket} was lost",
  "last-related": "the last related event was: {event}",
  "silent-unseen":
    "{node} stopped answering while {witness} was cut off; the outage is counted from the last sign of life of {node}, so it may really have been shorter",
  "already-down":
    "{node} was already down when {witness} started (a power cut?); the time before that is NOT counted below",
  "down-unseen":
    "{node} went down with no other node to see it (a power cut?); the time until its boot is NOT counted below",
  booted:
    "{node} booted after a crash or a fencing; the outages shown are counted only from that boot, and another node's timeline may show when they began",
  "all-reset": "all nodes were down at once, and the watchdog had reset {nodes}: {reason}",
  "power-cut": "all nodes were down at once, probably because of a power cut",
  "declared-lost": "declared lost after {duration}",
  "reset-by-pill": "SBD reset it for a poison pill from {sender}",
  "node-reset": "the watchdog reset {node}: {reason}",
  "reset-by-watchdog": "its watchdog reset it: {reason}",
  "no-quorum": "{node} lost quorum: too few nodes were left",
  "no-vote":
    "{node} lost quorum: too few nodes were left, and the quorum device did not vote for it",
  "by-time": "a time-based rule took effect, or a timeout expired",
  "nothing-new":
    "nothing was changed and nothing failed: a time-based rule took effect, or a timeout expired",
  "by-state":
    "the cluster would have stopped the service anyway; a configuration change only made the scheduler run at that moment",
  "no-input":
    "the cluster stopped the service, but the scheduler's input for that decision is not in these files",
  "found-stopped": "the service was found stopped on {node}; no monitor saw when it ended",
  "ended-unwatched":
    "the service ended while the cluster was not running on {node}, up to {duration} before this time",
  "ran-twice": "{resources} ran on {nodes} at once",

  // What to do
  "repair-and-clean": "repair what made {resource} fail, then run '{command}'",
  "repair-only":
    "repair what made {resource} fail on {node}, if you have not yet; no cleanup is needed any more",
  "repair-and-refresh":
    "repair what made {resource} fail on {node}; while {node} is shut down, only '{command}' clears that failure",
  "was-back": "nothing urgent for {node}: it was back {duration} later",
  "read-journal": "to find out what happened to {node}, run 'journalctl -b -1 -e' there",
  "check-power-supply":
    "check the power supply that the nodes share, and the data of the services: they were not stopped in order",
  "check-and-start": "if {node} is still offline, check its power and network, then {start}",
  "start-node": "if {node} is still offline, {start}",
  run: "run '{command}'",
  "run-there": "run '{command}' there",
  "was-removed": "{node} was removed from the cluster",
  "removed-unfenced":
    "{node} was removed without being fenced, and may still run {resources}: power it off, then check the data",
  "repair-device":
    "repair the fence device, or power {node} off by hand and only then run '{command}'",
  "explain-down": "'{command}' shows why it is still down",
  "see-checkpoints":
    "{resource} is not configured any more; 'pcs config checkpoint' lists earlier configurations",
  "explain-change":
    "it is not known which part of the change caused this; '{command}' shows what decides its node now",
  "undo-part": "the change is still in effect; if it is not wanted, undo this part: {edit}",
  undo: "the change is still in effect; to undo it, run '{command}'",
  "undo-expiring": "the change expires at {end}; to undo it, run '{command}'",
  expired: "the constraint expired at {end}",
  "read-service-log": "read the service's own log",
  "check-data": "check the data of {resources}: two copies may have written to it",
  "check-starters":
    "make sure that only the cluster starts the service: not systemd at boot ('systemctl is-enabled UNIT'), and not a person",
  "check-fencing":
    "if the network between the nodes was down, check that fencing is enabled and works",
  "raise-stickiness":
    "if services should stay where they are, set resource-stickiness higher than their location scores",
  "check-attribute":
    "unless somebody set {name} by hand, check what that attribute measures on {node}",
  "check-quorum":
    "more than half of the nodes must run and reach each other; see 'pcs quorum status'",
  "check-arbitrator":
    "'journalctl -u corosync-qdevice' on {node} tells whether that node could not reach the arbitrator, or the arbitrator voted for the other partition",
  "check-ticket": "'crm_ticket --info' shows whether the ticket is granted now",
  "ask-all-nodes":
    "for more about the cause, run 'muster incident timeline' on the node that was the DC then; 'muster incident save' collects the files of all nodes",
  "ask-dc":
    "the cause is in the files of {node}, which was the DC; ask again when that node answers",

  // Remarks on a timeline
  "ask-others":
    "Outages of that time may be missing: run this on another node, or collect all nodes' logs with 'muster incident save'.",
  "on-remote-node": "A remote node keeps no record of outages: run this on a cluster node.",
  "seen-without-quorum":
    "{node} has no quorum: services that are shown as down may be running on other nodes.",
  "was-out": "{node} was out of the cluster until {times}.",
  "short-log": "pacemaker.log reaches back only to {time}: earlier outages may be missing.",
  "no-log":
    "{node} has no pacemaker.log (see PCMK_logfile), and the journal is not read: outages may be missing.",
  "events-dropped": "{node} could not write all its events before {time}: outages may be missing.",
  "damaged-input": "{file} of {node} is damaged and left out: {reason}",
  "no-part": "{node} has not been heard ({why}), so what only it has recorded is missing",
  "left-out": "Left out: {what}",
  "not-running-here":
    "The cluster is not running on this node, so events since it stopped are missing. 'muster incident save' collects the logs of all nodes.",
  "clock-unknown": "The clock of {node} could not be compared with the others.",
  "clock-ahead": "The clock of {node} was {duration} ahead; its times are corrected.",
  "clock-behind": "The clock of {node} was {duration} behind; its times are corrected.",
  "clock-set-back":
    "The clock of {node} was set back by {duration} or more; the times of earlier events are corrected by that amount.",
  "clock-set-forward":
    "The clock of {node} was set forward by {duration}; the times of earlier events are corrected by that amount.",
  danger: "DANGER: at {time}, {what}. Check its data.",
  "more-cases": "There are {count} more such cases.",
  "events-limited": "Only the last {count} events are shown; 'muster incident timeline' has all.",
  "outages-limited": "Only {count} outages are shown; 'muster incident timeline' has all.",
  "hidden-by-acls":
    "Causes and changes are left out, because the ACLs hide a part of the CIB from you.",
} as const;
