/** About standbys whose agent measures their lag and repairs them. */
export const ENGLISH_REPLICATION = {
  "replica.on": "{node}: {what}",
  "replica.next":
    "The standby catches up by itself unless something hinders it, such as a full disk or a slow link. Planned work waits until then.",
  "replica.next-broken":
    "Repair the cause. If the data are damaged, 'pcs node attribute {node} {order}' sets them aside and makes a new copy.",
  "redis-promotes-stale.text":
    "{id} does not wait for its last primary after a restart of the cluster",
  "redis-promotes-stale.effect":
    "After a power cut, a replica that had been off can be promoted, and then wipes the newer copies.",
  "redis-promotes-stale.next":
    "Set wait_last_known_master. That restarts Redis, and the last primary then has to return after a power cut.",
  "redis-restarts-in-place.text": "A primary of {id} that crashes is restarted on the same node",
  "redis-restarts-in-place.effect":
    "It returns with what it had last stored, and the replicas drop their newer data.",
  "redis-restarts-in-place.next": "Let a replica take over at the first failure.",
  "redis-stores-nothing.text": "{id} stores nothing on its disk",
  "redis-stores-nothing.effect":
    "After a stop or a power cut of all nodes, it starts empty, and its replicas follow.",
  "redis-stores-nothing.next":
    "Run 'redis-cli config set appendonly yes' on each node, and only then add that setting to its file; the file alone would start it empty. If it is only a cache, acknowledge the finding.",
  "redis-stores-seldom.text": "{id} stores only snapshots on its disk",
  "redis-stores-seldom.effect":
    "A power cut of all nodes loses the writes since the last one, by default those of up to an hour.",
  "redis-stores-seldom.next":
    "Run 'redis-cli config set appendonly yes' on each node, and only then add that setting to its file; the file alone would start it empty.",
  "commits-wait.text": "{subject} takes no writes, because no standby is connected",
  "commits-wait.next":
    "Writes go on as soon as one standby replicates. Check that a standby runs, and that it reaches the primary's port. With synchronous=when-possible, they also go on once every lost node has been fenced.",
  "commits-wait.alone":
    "No other node is left. This lets it commit alone, so that only this machine has the new writes. Set synchronous=true again when the others are back.",
  "commits-wait.unmanaged":
    "While the database is in maintenance or unmanaged, the cluster neither starts a standby nor lets the primary go on alone. End that, as with 'muster unmaintenance'.",
  "commits-wait.after-failure":
    "The database would run, but its commits would wait for a standby. Give it another standby, or set synchronous=when-possible; see 'muster help database'. If this is intended, acknowledge the finding.",
  "commits.waiting": "{resource} on {node} had no standby, so its commits waited",
  "commits.alone": "{resource} on {node} went on without a standby",
  "commits.served": "{resource} on {node} has a standby again",
  "replica.slots": "it has no usable copy of the slot {slots} yet",
  "replica.next-slots":
    "A failover to that node would lose the slot. A copy becomes usable soon after the slot's consumer has read on, so check that the consumer runs, and that wal_level is logical on all nodes. Planned work waits until then.",
  "database-refuses.text":
    "A server of {subject} runs, but does not answer the cluster's questions",
  "database-refuses.next":
    "Until it does, its standbys are not measured, and a failover may not happen. The system user must be able to connect to the database postgres over the local socket.",
  "database-mistake.text": "The settings of {subject} have a mistake",
  "database-mistake.next":
    "Correct that line. The running server is not affected, but it would not start again after a stop.",
  "database-listens-on.text": "A server of {subject} does not listen on the floating address",
  "database-listens-on.next":
    "It listens only on the addresses that it had at its start, so clients are refused there. Remove listen_addresses from its settings, or set it to '*', and run 'muster restart' with the database's name.",
  "database-not-synchronous.text":
    "A setting of {subject} overrides its synchronous mode, so a failover can lose commits",
  "database-not-synchronous.next":
    "Remove the setting from postgresql.conf, or with ALTER SYSTEM RESET, and reload. If commits are not to wait for a standby, set synchronous=false on the resource instead. With synchronous=when-possible, no standby takes over until you do one of these.",
  "database-needs-restart.text": "Changed settings of {subject} wait for a restart",
  "database-needs-restart.next":
    "'muster restart' with the database's name applies them, with one switch.",
  "database-old-program.text": "Servers of {subject} still run a program that has been replaced",
  "database-old-program.next":
    "An update of PostgreSQL takes effect only at a restart. 'muster restart' with the database's name does that, with one switch.",
  "database-lacks-programs.text": "A node of {subject} lacks programs of PostgreSQL",
  "database-lacks-programs.next":
    "Install that package; no restart is needed. Without pg_waldump, a stop empties the unlogged tables. Without the others, a standby may be unable to rejoin.",
  "database-limit-raised.text": "{subject} runs with a higher limit than its settings have",
  "database-limit-raised.next":
    "A server takes the limit over from the last primary. To lower it, stop and start the whole database; see 'muster help database'. If only the nodes' files differ, make them the same.",
  "database-disk-fills.text": "A disk of {subject} is filling up",
  "database-disk-fills.next":
    "Make room, or enlarge the file system. On a full disk, writes fail or the server ends. Never delete files in pg_wal.",
  "database-disk-fills.switch":
    "Make room, but never delete files in pg_wal. On a full disk, writes fail or the server ends. {node} has more room for now, and this command makes it the primary.",
  "database-disk-full.text": "{subject} cannot store more, because a disk of its primary is full",
  "database-disk-full.next": "Make room, or enlarge the file system. Never delete files in pg_wal.",
  "database-alone.text": "The primary of {subject} commits without a standby",
  "database-alone.next":
    "Until a standby has caught up, only this node has the new commits, so no other takes over by itself.",
  "database-slots-stay.text":
    "{subject} has replication slots that a switch or failover would leave behind",
  "database-slots-stay.next":
    "From PostgreSQL 17 on, a logical slot with the option failover follows the primary. Any other slot has to be created anew on the next primary; see 'muster help database'.",
  "database-archive-fails.text": "{subject} cannot archive its log",
  "database-archive-fails.next":
    "PostgreSQL's log says why archive_command fails for that file. Until it works, no restore gets past that file, and the log fills the disk.",
  "database-displaced.text":
    "Data of {subject} that were changed outside the cluster have been set aside",
  "database-displaced.next":
    "Commits were waiting for a standby, so that node has copied the primary's data. Save what you need from the folder, and then delete or move it; see 'muster help database'.",
  "database-slots-lost.text":
    "The new primary of {subject} lacks replication slots of the former one",
  "database-slots-lost.next":
    "This node had no usable copy yet. Create the slot anew, and have its consumer copy the data again, since it has missed changes. If you no longer need the slot, acknowledge the finding.",
  "database-slots-unused.text":
    "{subject} has replication slots that nobody reads, and their log fills the disk",
  "database-slots-unused.next":
    "Start the slot's consumer. If it has moved to another node or is gone, drop the slot on this node with pg_drop_replication_slot.",
  "replica.behind-on": "The replica of {subject} on {nodes} is not in sync",
  "rejoining.text": "{subject} is rejoining on {nodes}",
  "rejoining.next":
    "It fetches the commits that it has missed, while the other nodes serve. If this lasts, read MariaDB's log there.",
  "bootstrap-waits.text": "{subject} waits for {nodes}, which may have the newest commits",
  "bootstrap-waits.next":
    "Bring {nodes} back. If you cannot, '{order}' starts {subject} from {node}, which has the newest data here. The last commits can then be lost; see 'muster help galera'.",
  "replica.lag": "{mebibytes} MiB behind",
  "replica.late": "some seconds behind",
  "replica.starting": "its server is starting",
  "replica.connecting": "it is connecting to the primary",
  "replica.disconnected": "it is not connected to the primary",
  "replica.stalled": "it does not advance, so it is restarted, then given the archive, then copied",
  "replica.rewinding": "it is being rewound",
  "replica.copying": "it is copying the database, {percent}% done",
  "replica.failing": "it keeps trying after this error ({task}): {error}",
  "replica.no-primary": "it waits for a primary",
  "replica.waits": "it waits for your decision",
  "replica-waits.diverged": "{node} has {commits} commits of {subject} that the primary lacks",
  "replica-waits.uncounted": "{node} may have commits of {subject} that the primary lacks",
  "replica-waits.foreign": "{node} has another database than that of {subject}",
  "replica-waits.text": "A standby of {subject} waits for your decision",
  "replica-waits.next":
    "Save what you need from that node's server, which is open for reading. This command then replaces its data with the primary's; see 'muster help database'.",
  "promotion-waits.text": "{subject} waits until all its nodes have reported their data",
  "promotion-waits.needed":
    "{subject} waits for {needed}, which may have commits that no node here has",
  "promotion-waits.engine": "{subject} waits for the cluster to start on {node}",
  "promotion-waits.start": "Only Corosync runs on {node}. Start the rest.",
  "promotion-waits.either": "{first} or {second}",
  "promotion-waits.several": "The nodes of {subject} have different databases",
  "promotion-waits.next":
    "Start it on the nodes where it does not run. If it is not meant for all nodes, ban it from the others, and set clone-max.",
  "promotion-waits.missing": "No node has the database that {subject} last ran with",
  "promotion-waits.force":
    "Bring the missing node back. If it is lost for good, 'pcs node attribute {node} {order}' promotes {node} without those commits.",
  "promotion-waits.succeed":
    "Bring the missing node back. If it is lost for good, '{order}' promotes {node} without those writes.",
  "promotion-waits.pick":
    "Bring the missing node back. If it is lost for good, promote the node with the newest data by '{order}'. Its copy then replaces all others.",
  "promotion-waits.choose":
    "Check that the data are mounted. Then choose the node whose database is to be used, with 'pcs node attribute NODE {order}'.",
} as const;
