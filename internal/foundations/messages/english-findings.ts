/** The sentences of the findings. A code is the kind of finding, and then `text`, `effect`, `next` or the name of a variant. */
export const ENGLISH_FINDINGS = {
  "address-alone.effect":
    "After a failover, the address and its service can be on different nodes.",
  "address-alone.next":
    "Colocate it with its service. If that runs outside the cluster, acknowledge the finding.",
  "address-alone.text": "The address {id} is in no group and has no colocation",
  "address-differs.effect": "After its next restart, a node cannot find the others.",
  "address-differs.next": "Correct /etc/hosts or the DNS, or write addresses into corosync.conf.",
  "address-differs.text": "The name {name} does not resolve to the same address on all nodes",
  "address-loopback.next": "Write the address by which the other nodes reach it.",
  "address-loopback.text": "corosync.conf gives a node the loopback address {address}",
  "address-needs-dns.effect":
    "While the name server is down, as after a power cut, the cluster cannot start there.",
  "address-needs-dns.next": "Add the names to /etc/hosts on these nodes.",
  "address-needs-dns.text": "On {nodes}, corosync needs the DNS to find {names}",
  "address-of-node.effect":
    "Stopping such a floating address cuts the node off. A fence device cannot be reached there once the node has failed.",
  "address-of-node.next":
    "Use a free address for a service, and the management board's address for a fence device.",
  "address-of-node.text":
    "{id} has the address {address}, which a node uses for the cluster's own traffic",
  "agent-differs.effect": "After a failover, the resource may behave differently, or fail.",
  "agent-differs.text": "{agent} on {odd} is not the same as on {usual}",
  "agent-differs.next": "Install the same version on all nodes.",
  "agent-missing.effect": "A failover to such a node is not possible.",
  "agent-missing.next":
    "Install what is missing there, then have the cluster probe again. Or ban the resource from that node.",
  "agent-missing.text": "{resources} cannot run on {nodes}: {agent} {problem} there",
  "alert-agent-missing.effect": "Events on such a node are not reported.",
  "alert-agent-missing.next": "Install it there, and let the user hacluster execute it.",
  "alert-agent-missing.text": "The alert agent {path} is missing or not executable on {nodes}",
  "alert-cannot-mail.effect": "While such a node is the DC, no mail about an incident is sent.",
  "alert-cannot-mail.next":
    "Install a mail transfer agent there, name a mail server with the alert's option smtp, or use a webhook. Then test it on each node:",
  "alert-cannot-mail.text": "Neither sendmail nor mail is installed on {nodes}",
  "alert-needs-service.effect":
    "No mail is sent while the sending node cannot use that service, as when it is down.",
  "alert-needs-service.next":
    "Name a mail server outside the cluster with the alert's option smtp, or use a webhook; see 'muster help alerts'.",
  "alert-needs-service.text":
    "Mail of the built-in alert goes through {ids}, which the cluster itself runs",
  "alert-recipient.effect": "It gets no messages.",
  "alert-recipient.next":
    "Give it one mail address, or a web address that begins with https:// or http://, with 'pcs alert recipient update'.",
  "alert-recipient.smtp": "The option smtp of {id} is not understood",
  "alert-recipient.smtp-next":
    "Write HOST, HOST:PORT or smtps://HOST:PORT. A login goes into the options smtp-user and smtp-password.",
  "alert-recipient.text": "The alert recipient {id} is not an address",
  "alert-undelivered.next":
    "That recipient hears of no fault until you repair the cause. The cluster keeps trying.",
  "alert-undelivered.text": "The alert could not be delivered to {subject}",
  "arbitrator-unreachable.next":
    "Run pcs quorum status there to see why. Until this is repaired, the loss of a node may stop all services.",
  "arbitrator-unreachable.text": "{subject} cannot reach the arbitrator",
  "being-fenced.next": "Its services move as soon as it is fenced.",
  "being-fenced.text": "{subject} is being fenced",
  "blocked.next": "Make sure that it has stopped, repair the cause, then clean up.",
  "blocked.text": "{subject} is blocked",
  "broker-loses-users.effect":
    "Its agent erases the broker's data at each start. After a power cut of all nodes, these users could not log in.",
  "broker-loses-users.next":
    "Save the users to a file that RabbitMQ reads at its start. On each of these nodes, run:",
  "broker-loses-users.text":
    "{id} has users that are not saved with their present password and rights: {users}",
  "capacity.effect": "A failover to such a node is not possible, even if nothing else runs there.",
  "capacity.next": "Set the node's capacity with 'pcs node utilization', or lower the resource's.",
  "capacity.text": "{id} needs {needs}, which is more than {nodes} can give",
  "clock-differs.effect":
    "Failures and rules with dates expire at the wrong time, and logs cannot be compared.",
  "clock-differs.next": "Synchronize the clocks. On each node, run:",
  "clock-differs.text": "The clock of {node} is {skew} ahead of this node's",
  "clock-differs.behind": "The clock of {node} is {skew} behind this node's",
  "clone-follows-one.effect":
    "Only one instance of the clone can run, so a failover has to start it first.",
  "clone-follows-one.next":
    "Reverse the colocation, so that the single resource follows the clone.",
  "clone-follows-one.text": "The clone {dependent} may run only where {primary} runs",
  "clone-not-shareable.effect":
    "An address then answers from several nodes, and storage fails to start or is damaged.",
  "clone-not-shareable.next":
    "Take it out of the clone. For storage on several nodes, use GFS2 or NFS.",
  "clone-not-shareable.text": "{id} is cloned, although only one node at a time may have it",
  "cold-start-fails.effect": "The services stay down after a power cut.",
  "cold-start-fails.next":
    "Look for an order after a stopped resource, a cycle of orders, or a negative score that only stickiness outweighs.",
  "cold-start-fails.text": "After a stop of all nodes, {resources} would not start again",
  "colocation-misses-role.effect": "The resource can run beside an instance that is not promoted.",
  "colocation-misses-role.next":
    "Colocate it with the promoted role. If any instance will do, acknowledge the finding.",
  "colocation-misses-role.text":
    "{dependent} is colocated with {primary}, but not with its promoted role",
  "colocation-without-order.effect":
    "After a failover both start at the same time, and the resource may fail because its address or storage is not ready.",
  "colocation-without-order.next":
    "If it needs the other resource in order to start or to be promoted, order that step after it.",
  "colocation-without-order.text":
    "{dependent} must run with {primary}, but no order constraint says which starts first",
  "conf-differs.effect":
    "After its next restart, a node may not rejoin, or may count the votes differently.",
  "conf-differs.next": "On a node that has the right file, run:",
  "conf-differs.missing": "{path} is missing or unreadable on {missing}",
  "conf-differs.differs": "{path} on {odd} is not the same as on {usual}",
  "configuration-error.effect": "The cluster runs, but not as configured.",
  "configuration-error.next": "Correct or remove it.",
  "configured-twice.effect":
    "It can run on two nodes at once, and stopping one of the resources makes the other fail.",
  "configured-twice.next": "Correct the parameters, or keep only one of the resources.",
  "configured-twice.text": "{resources} run the same thing",
  "connection-pinned.effect": "If no cluster node can connect, the healthy remote node is fenced.",
  "connection-pinned.next": "Allow its connection on at least two cluster nodes.",
  "connection-pinned.text":
    "{id} can be reached through fewer than two cluster nodes: its connection resource is not allowed on the others",
  "daemon-outdated.effect": "The corrections of the installed version are not in force there.",
  "daemon-outdated.next": "Restart these daemons, one node at a time ('muster help upgrade').",
  "daemon-outdated.text": "{node} has muster {version} installed, but still runs version {running}",
  "data-stays-behind.effect":
    "After a move or a failover, clients find other data or none, and write into a second copy.",
  "data-stays-behind.next":
    "Put the data on NFS, a shared disk or DRBD; see 'muster help own-application'. If the service can do without them, say so: muster check --acknowledge data-stays-behind:{id} --reason TEXT",
  "data-stays-behind.text": "{id} keeps data in {folders} on {nodes}, which no other node can read",
  "data-without-fencing.effect": "After a split, both nodes write, and data are lost or damaged.",
  "data-without-fencing.next":
    "Delete these resources, or add fencing; see 'muster help two-nodes'.",
  "data-without-fencing.text":
    "The cluster is stateless and has no fencing, but {ids} can have data",
  "data-with-short-token.effect":
    "A short pause of a node or a switch then stops these services, or gets their nodes fenced.",
  "data-with-short-token.next":
    "Go back to the default, with which an address without data still moves after about 8 s:",
  "data-with-short-token.text":
    "A silent node counts as lost after only {seconds} s, although {ids} can have data",
  "older-example.effect": "It misses the repairs that the example has had since it was made.",
  "older-example.next":
    "Nothing changes until you apply the short form. This shows what that would do:",
  "older-example.text": "{service} lacks settings of today's example",
  "address-waits-for-fencing.effect":
    "After the loss of its node, clients wait 20 s or more, where about 8 s would do.",
  "address-waits-for-fencing.next":
    "If its service keeps no data, let it move as soon as its node no longer answers for it. Add 'requires: quorum' to its meta attributes in your file, or run this:",
  "address-waits-for-fencing.text": "The address {id} waits for the fencing of a lost node",
  "demote-stops-clone.effect": "One failed demotion stops the healthy instances too.",
  "demote-stops-clone.next": "Set on-fail of the demote operation to a value other than stop.",
  "demote-stops-clone.text": "{id} has on-fail=stop for its demotion",
  "disabled.next": "It stays stopped until you start it.",
  "disabled.text": "{subject} is disabled",
  "disconnected.next":
    "Check that the node is on, that pacemaker_remote runs there, and that its connection resource is enabled.",
  "disconnected.text": "{subject} is offline",
  "disk-space.effect": "On a full disk, a node cannot save the configuration, and agents fail.",
  "disk-space.next": "Free some space there.",
  "disk-space.text": "{node} has only {free} MiB free for {paths}",
  "drbd-no-fencing.effect":
    "After the replication link has failed, a failover promotes outdated data, and writes are lost.",
  "drbd-no-fencing.next":
    "Add 'fencing resource-and-stonith' and the handlers as 'muster help file-server' shows, then run 'drbdadm adjust all'.",
  "drbd-no-fencing.text": "The DRBD resource {id} has no fencing policy with a fence-peer handler",
  "drbd-old-handler.effect": "Each failover takes 90 s longer, and the promotion can time out.",
  "drbd-old-handler.next":
    "In DRBD's configuration, write /usr/libexec/muster/drbd-fence-peer before the handler's path, inside the quotes.",
  "drbd-old-handler.text": "The fence-peer handler of {id} cannot read the nodes' states",
  "enabled-at-boot.effect":
    "After a reboot the service runs there too, until the cluster stops one or both copies.",
  "enabled-at-boot.next": "Leave the starting to the cluster. On each of these nodes, run:",
  "enabled-at-boot.quadlet":
    "Leave the starting to the cluster. On each of these nodes, delete the section [Install] from {source}, and run:",
  "enabled-at-boot.text":
    "{unit} starts at boot on {nodes}, but the cluster runs it as {resources}",
  "failed-before.next": "Repair the cause, then clean up.",
  "failed-before.text": "{subject} failed earlier",
  "failed.next": "If it does not come back, repair the cause and clean up.",
  "failed.text": "{subject} has failed",
  "failure-expires-early.effect": "A failure can expire before the cluster has recovered from it.",
  "failure-expires-early.next":
    "Choose a failure-timeout that is longer than the slowest operation.",
  "failure-expires-early.text": "{id} has a failure-timeout below the timeout of its start or stop",
  "failure-ignored.next": "It may still be down. Check it, then clean up.",
  "failure-ignored.text": "{subject} failed, and the cluster ignores that",
  "failure-is-final.effect":
    "That failure reaches its migration-threshold, and no other node can take over.",
  "failure-is-final.next":
    "Clean up old failures, raise the migration-threshold, or set a failure-timeout.",
  "failure-is-final.text": "If {id} fails, {resources} would not come back",
  "failures-never-expire.effect":
    "Failures that are months apart add up until no node is left for the resource.",
  "failures-never-expire.next":
    "Set a failure-timeout, such as 1h, or clean up after each failure.",
  "failures-never-expire.text":
    "The failures of {resources} count towards a migration-threshold, and never expire",
  "fence-device-dummy.effect":
    "It cannot stop a node that hangs. Services would run twice, or never be recovered.",
  "fence-device-dummy.next":
    "Replace it by a device that cuts the power, or by SBD ('muster help sbd').",
  "fence-device-dummy.text": "The fence device {id} uses {agent}, which does not cut the power",
  "fence-device-fails.effect":
    "Fencing through this device would fail, or wait for another node to try.",
  "fence-device-fails.next":
    "Check the device's address, user and password, and the network between it and these nodes.",
  "fence-device-fails.text": "The fence device {id} failed when {nodes} asked it about {targets}",
  "fence-device-slow.effect": "Whether it can fence is not known.",
  "fence-device-slow.next":
    "Repeat the check with a longer --timeout. If the device still does not answer, check its address and the network.",
  "fence-device-slow.text": "The fence device {id} did not answer {nodes} in time",
  "fence-disks-only.effect":
    "A node that was fenced while it was cut off can rejoin without its disks.",
  "fence-disks-only.next":
    "Reboot a fenced node before you repair its network, or add a device that cuts the power.",
  "fence-disks-only.text": "No fence device cuts a node's power",
  "fence-method-cycle.effect":
    "It can report success before the node is off, so services can run twice for a moment.",
  "fence-method-cycle.next":
    "Use method=onoff, which confirms that the power is off before it turns it on again.",
  "fence-method-cycle.text": "The fence device {id} has method=cycle",
  "fence-plug-off.effect":
    "Fencing would switch off the wrong plug and report success, so services could run twice.",
  "fence-plug-off.next": "Correct the device's address, its plug or its pcmk_host_map.",
  "fence-plug-off.text":
    "The fence device {id} reports the power of {nodes} as off, although the node is running",
  "fence-plug-shared.effect":
    "A fencing switches the wrong machine off, and the services of the lost node can run twice.",
  "fence-plug-shared.next": "Give each node the address of its own board, or its own plug.",
  "fence-plug-shared.text": "{nodes} are fenced through the same board or plug, by {devices}",
  "fence-plug-unknown.effect": "This device cannot fence that node.",
  "fence-plug-unknown.next":
    "Map each node to the name by which the device knows it, as in pcmk_host_map='node1:vm1;node2:vm2'.",
  "fence-plug-unknown.text": "The fence device {id} does not know {nodes}",
  "fence-timeout.effect":
    "Fencing would time out before it has finished, and nothing would be recovered.",
  "fence-timeout.next": "Give the device more time.",
  "fence-timeout.text": "Fencing with {device} takes about {needed}, but times out after {timeout}",
  "fencing-failed-before.next": "Repair the cause, then clean up.",
  "fencing-failed-before.text": "The last fencing of {subject} failed",
  "fencing-failed.next":
    "Its services cannot move yet. Repair the fence device, or power the node off by hand and only then confirm the fencing.",
  "fencing-failed.text": "{subject} could not be fenced",
  "fencing-off.next":
    "A node that hangs can damage shared data. Create a fence device and turn fencing on.",
  "fencing-off.text": "Fencing is off",
  "given-up.next": "Repair the cause, then clean up.",
  "given-up.text": "{subject} is not running after a failure",
  "held-down.by-fault": "{what}, which keeps {held} down",
  "held-down.disabled": "{id} is disabled",
  "held-down.enable": "Disable these resources too, or enable what they need.",
  "held-down.here": "{what}. So this node cannot run {held}, nor tell whether another node does",
  "held-down.in-maintenance": "{what}, with {held} out of service",
  "hidden.next": "Ask for a role that may read the nodes and the status.",
  "hidden.text": "The ACLs hide the cluster's state from you",
  "hostname-differs.effect":
    "Agents and fence devices that use the host name, such as DRBD's, will not recognize the node.",
  "hostname-differs.next": "If you use such an agent, make the names agree. On that node, run:",
  "hostname-differs.text": "The node {node} has the host name {hostname}",
  "idle-replica.next": "Another replica of its bundle is running.",
  "idle-replica.text": "{subject} is not running",
  "instances-stopped.next": "To see why, open the resource's page or run pcs resource explain.",
  "instances-stopped.text": "Some instances of {subject} are stopped",
  "invalid.next": "Run crm_verify -LV to see why.",
  "invalid.text": "{subject} is ignored, because its configuration is invalid",
  "job-failed.next":
    "Its output tells why. This finding ends when the job next succeeds, or with 'systemctl reset-failed' on its node.",
  "job-failed.text": "The last job of {subject} has failed",
  "job-failed.where": "{unit} on {node}",
  "joining.next":
    "If this lasts, see whether it is on, and runs pacemaker or pacemaker_remote. Services may wait for it.",
  "joining.text": "{subject} is joining",
  "key-differs.effect":
    "After its next restart, a node cannot rejoin the cluster, or cannot reach a remote node.",
  "key-differs.next": "Copy the file from a node that has the right one.",
  "known-limit": "See known limit L{limit}.",
  "leaving-in-maintenance.next": "Its services neither stop nor move.",
  "leaving-in-maintenance.text": "{subject} is shutting down in maintenance",
  "leaving-unstopped.next":
    "These resources can block the shutdown until the node is fenced. Run 'pcs resource manage' for them.",
  "leaving-unstopped.text": "{subject} is shutting down with unmanaged resources",
  "leaving.next": "Its managed services move first.",
  "leaving.text": "{subject} is shutting down",
  "left-behind.next":
    "The cluster does not know whether the resource still runs there. Start that node before you run 'pcs resource manage', or the node may be fenced.",
  "left-behind.text": "{subject} was left on a node that is offline",
  "likely-mistake.effect": "The setting does not have the intended effect.",
  "likely-mistake.next": "Correct or remove it.",
  "link-down.next": "Check its cable, switch and firewall.",
  "link-down.text": "A link to {subject} is down",
  "long-start-delay.effect":
    "After each start of it, the cluster reacts to no failure until that monitor has run.",
  "long-start-delay.next": "Shorten or remove the start-delay.",
  "long-start-delay.text": "{id} has a monitor with a long start-delay",
  "maintenance-mode.next":
    "The cluster recovers no failed resource until you end maintenance mode.",
  "maintenance-mode.text": "The cluster is in maintenance mode",
  "maintenance.next": "The cluster recovers no failure there until you end the maintenance.",
  "maintenance.text": "{subject} is in maintenance",
  "missing-on-node.effect": "It would probably fail to start there.",
  "missing-on-node.interface":
    "{id} needs the network interface {name}, which is missing on {nodes}",
  "missing-on-node.next": "Set these nodes up like the others, or ban the resource from them.",
  "missing-on-node.path": "{id} needs {name}, which is missing on {nodes}",
  "missing-on-node.user": "{id} needs the user {name}, who is missing on {nodes}",
  "moved.next":
    "The resource may be unable to fail over until you remove that constraint with 'pcs resource clear'.",
  "moved.text": "{subject} still has the constraint of a move or ban",
  "multiply-active.next": "If this lasts, stop it by hand on all but one, then refresh it.",
  "multiply-active.text": "{subject} runs on several nodes at once",
  "multiply-promoted.next":
    "If this lasts, demote it by hand where it should not be, then refresh it.",
  "multiply-promoted.text": "{subject} is promoted on too many nodes",
  "needless-restart.effect": "Each reboot of one node interrupts the service on the others.",
  "needless-restart.next":
    "Set interleave=true on ordered clones, so that each instance waits only for its own node.",
  "needless-restart.text": "When {node} returns, {resources} would restart on other nodes",
  "nfs-fsidd.effect":
    "The next move or standby fails to unmount it, and the healthy node is fenced.",
  "nfs-fsidd.next": "Let systemd stop fsidd with the NFS server. On each of these nodes:",
  "nfs-fsidd.text":
    "The agent of {id} does not stop fsidd, which keeps a file open on the shared storage",
  "no-alert.effect":
    "The cluster recovers by itself, so a failure can go unnoticed until a second one causes an outage.",
  "no-alert.next":
    "Add an alert ('muster help alerts'). If you watch the cluster in another way, acknowledge the finding.",
  "no-alert.text": "No alert is configured",
  "no-dc.next": "This usually ends by itself. Check again in a moment.",
  "no-dc.text": "The nodes are electing a DC",
  "no-device.next": "Nothing starts until you create one with pcs stonith create.",
  "no-device.text": "Fencing is on, but there is no fence device",
  "no-failover.effect": "The services stay down until that node is back or you step in.",
  "no-failover.repair-nodes": "Repair what the other findings name on {nodes}.",
  "no-failover.until-back": "The outage would last until {subject} is back or you step in.",
  "no-failover.next":
    "Remove what keeps these services from running on the other nodes. If this is intended, acknowledge the finding.",
  "no-failover.give-device":
    "Give {subject} a fence device that works. The findings about fencing say what is wrong.",
  "no-failover.check-replication":
    "Check the replication, and repair it if it is broken. Do not force a promotion: the other nodes' data may be outdated.",
  "no-failover.allow-elsewhere":
    "If the services can work on another node, change the configuration to allow that. If this is intended, acknowledge the finding.",
  "no-failover.bring-back": "Bring the missing nodes back.",
  "no-failover.correct-votes":
    "Correct the votes in corosync.conf, so that no node is needed for a majority.",
  "no-failover.add-vote-or-disk":
    "Add a quorum device ('muster help two-nodes') or an SBD disk ('muster help fencing').",
  "no-failover.add-vote":
    "Add a quorum device ('muster help two-nodes'), or set 'two_node: 1' in the section 'quorum' of corosync.conf on both nodes.",
  "no-failover.text": "If {subject} fails, {lost} would not come back",
  "no-monitor.effect": "The cluster would not notice if it failed.",
  "no-monitor.next": "Add a monitor with the interval and timeout that its agent advises.",
  "no-monitor.text": "{service} has no monitor",
  "no-notify.effect": "The replicas do not learn of a promotion, or the agent refuses to start.",
  "no-notify.next": "Turn notifications on.",
  "no-notify.text": "{id} lacks notify=true, which its agent needs",
  "no-promoted-monitor.effect": "The cluster would not notice if the promoted instance failed.",
  "no-promoted-monitor.next": "Add a monitor for that role, with an interval of its own.",
  "no-promoted-monitor.text": "{id} has no monitor for the promoted role",
  "no-quorum.next":
    "Bring the missing nodes or their network back. Those nodes may still be running the services.",
  "no-quorum.text": "{subject} has no quorum",
  "no-startup-probes.effect": "After a refresh, the cluster can start a resource a second time.",
  "no-startup-probes.next": "Set enable-startup-probes to true.",
  "no-startup-probes.text": "The property enable-startup-probes is off",
  "recovery-waits.effect":
    "While one service takes a minute to start or stop, another one that fails stays down for that minute.",
  "recovery-waits.next":
    "Turn on independent-recovery. Services that a constraint ties together still wait for each other; see 'muster help concepts'.",
  "recovery-waits.text": "A recovery waits for the operations of unrelated services",
  "no-stickiness.effect":
    "A healthy service can be moved when a node comes back or a fence device fails, and each move is an outage.",
  "no-stickiness.next": "Set a default resource-stickiness, so that resources stay where they run.",
  "no-stickiness.text": "No stickiness is set for {resources}",
  "node-list-differs.effect": "The agent does not promote the database on such a node.",
  "node-list-differs.next":
    "List each node by its name in the cluster, or ban the resource from it.",
  "node-list-differs.text": "The parameter {parameter} of {id} does not name {nodes}",
  "node-older.next": "Install this version of muster there ('muster help upgrade').",
  "node-older.text": "{node} runs software that cannot be checked from here",
  "node-silent.effect": "Its agents, fence devices and files were not checked.",
  "node-silent.next":
    "Check that the node is up and that TCP port 2224 is open. On that node, run:",
  "node-silent.text": "{node} does not answer",
  "node-unauthorized.next": "Log in to its pcsd once, as the user hacluster.",
  "node-unauthorized.text": "This node is not authenticated to {node}",
  "not-at-boot.effect":
    "After a fencing or a power cut, such a node stays offline until somebody starts it.",
  "not-at-boot.next": "Enable it. If you prefer to start nodes by hand, acknowledge the finding.",
  "not-at-boot.text": "The cluster does not start at boot on {nodes}",
  "not-at-boot.unit": "{unit} does not start at boot on {names}",
  "not-promotable.effect": "What depends on that role does not start, or does not wait for it.",
  "not-promotable.next":
    "Make it a clone with promotable=true, or take the role out of the constraint.",
  "not-promotable.text": "A constraint needs the promoted role of {id}, which is not promotable",
  "not-promoted.next": "To see why, open the resource's page or run pcs resource explain.",
  "not-promoted.text": "{subject} is promoted nowhere",
  "not-running.next": "To see why, open the resource's page or run pcs resource explain.",
  "not-running.text": "{subject} is not running",
  "not-validated.effect": "A wrong parameter or a missing file may have gone unnoticed.",
  "not-validated.next": "Give the nodes more time.",
  "not-validated.text": "{node} had no time left to validate {unvalidated}",
  "only-ring-runs":
    "corosync runs on {subject}, but pacemaker has not started. If this lasts, run 'systemctl status pacemaker' there.",
  "only-ring-runs.watchdog":
    "corosync runs on {subject}, but pacemaker has not started. The usual cause is that sbd has found no watchdog device: run 'systemctl status sbd pacemaker' there.",
  "offline.next": "Power the node on, and start the cluster on it.",
  "offline.text": "{subject} is offline",
  "on-fail-default.effect":
    "It also applies to probes and connections, where it can lead to two promoted instances (L21) or keep a remote node down.",
  "on-fail-default.next": "Set on-fail on the operations that need it, and not in the defaults.",
  "on-fail-default.text": "The operation defaults have on-fail={value}",
  "one-link.effect":
    "A cable fault gets a healthy node fenced, and a switch fault can stop all services.",
  "one-link.next":
    "Add a link on a second network with 'pcs cluster link add NODE=ADDRESS …'. If the one link is a bond, acknowledge the finding.",
  "one-link.text": "The nodes are connected by one link only",
  "order-misses-promotion.effect":
    "At a failover it starts while the storage cannot be written yet, and fails.",
  "order-misses-promotion.next": "Order it after the promotion.",
  "order-misses-promotion.text": "{id} waits for the start of {storage}, and not for its promotion",
  "orphaned.next": "Leave its data alone until it has stopped.",
  "orphaned.text": "{subject} is not in the configuration, but still active",
  "paf-at-boot.effect":
    "The agent cannot stop a crashed primary, so that node is fenced again after each boot.",
  "paf-at-boot.next":
    "Change over to the agent of 'muster help database', or start the cluster by hand.",
  "paf-at-boot.text": "The cluster starts at boot on {nodes}, and runs PostgreSQL with PAF",
  "pair-without-delay.effect":
    "If {first} hangs, {second} waits {fencing} before it fences and takes over.",
  "pair-without-delay.next":
    "Add a quorum device ('muster help two-nodes'), or delay the fencing of the node that should win a split.",
  "pair-without-delay.text": "The two nodes have neither different fencing delays nor a third vote",
  "partial-view.next":
    "What you see may be incomplete or wrong. Before you act on it, ask somebody who may read all.",
  "partial-view.text": "The ACLs hide a part of the CIB from you",
  "ping-fails.next": "Check its cable, switch and firewall.",
  "ping-fails.text": "{subject} does not reach all hosts that it pings",
  "probed-needlessly.effect":
    "A probe that fails because the software is missing there can stop the service, or get the node fenced.",
  "probed-needlessly.next":
    "If the software is not installed there, give the bans resource-discovery=never.",
  "probed-needlessly.text": "{node} may run no service, but is probed for {resources}",
  "promotions-missing.next": "To see why, open the resource's page or run pcs resource explain.",
  "promotions-missing.text": "{subject} is promoted on fewer nodes than promoted-max allows",
  "quick-detection.effect": "A pause of little more than a second gets a healthy node fenced.",
  "quick-detection.next": "Remove the option if nodes can pause that long, as virtual machines do.",
  "quorum-ignored.effect":
    "A node that is cut off keeps running alone, and may fence the healthy nodes.",
  "quorum-ignored.next": "Let only a majority of the nodes run the services.",
  "quorum-ignored.text": "no-quorum-policy is ignore, although the cluster has {members} nodes",
  "remote-freeze.effect": "A split of the cluster nodes can get a healthy remote node fenced.",
  "remote-freeze.next": "Set no-quorum-policy to a value other than freeze, such as stop.",
  "remote-freeze.text":
    "no-quorum-policy is freeze, and {nodes} can be reached from both sides of a split",
  "replica-behind.next":
    "Until you repair the replication and the replica has caught up, a failover to that node loses data or does not happen.",
  "replica-behind.text": "A replica of {subject} is not in sync",
  "resource-maintenance.next":
    "The cluster recovers no failure there until you end the maintenance.",
  "resource-maintenance.several": "{resources} are in maintenance",
  "resource-maintenance.text": "{subject} is in maintenance",
  "ring-without-key.effect":
    "Whoever can send packets from a node's address can disturb the cluster.",
  "ring-without-key.next": "Use the transport knet with a crypto_hash.",
  "ring-without-key.text": "The messages between the nodes are not authenticated",
  "role-never-settles.effect":
    "The role moves to the resource, the resource moves away from it, and this repeats without end.",
  "role-never-settles.next": "Take the stickiness from that resource.",
  "role-never-settles.text": "{primary} is switched over again and again because of {dependent}",
  "role-unwatched.next":
    "The cluster would not notice if it failed in that role. Add a monitor with that role and an interval of its own.",
  "role-unwatched.text": "{subject} runs in a role that no monitor watches",
  "job.next": "Wait with other planned work until it has ended.",
  "job.text": "'muster {subject}' is at work",
  "rolling-stopped.next":
    "Repair the cause, and then resume or cancel the run. Until then, no other planned work can start.",
  "rolling-stopped.text": "A rolling restart has stopped at {subject}",
  "own-turn.next": "Ask another node for the state of the cluster.",
  "own-turn.text": "{subject} is out of the cluster for a rolling restart",
  "rolling.next": "Leave that node alone until its turn is over.",
  "rolling.text": "A rolling restart is under way, and it is the turn of {subject}",
  "rolling.wait": "Wait until the rolling restart has brought {subject} back.",
  "sbd-differs.effect": "A node can miss its poison pill, and count as fenced while it runs.",
  "sbd-differs.next": "Give SBD_DEVICE the same disks on all nodes.",
  "sbd-differs.text": "SBD_DEVICE on {odd} is not the same as on {usual}",
  "sbd-disk-lost.next":
    "Repair the path to the disk. Without most of its disks, a node cannot fence another.",
  "sbd-disk-lost.text": "{subject} has lost an SBD disk",
  "sbd-disk-slow.next": "Check the storage, or use a longer watchdog timeout.",
  "sbd-disk-slow.text": "An SBD disk is slow on {subject}",
  "sbd-ended.next": "Restart the cluster on that node.",
  "sbd-ended.text": "SBD has ended on {subject}, so the node would not obey a poison pill",
  "sbd-ignores-quorum.effect":
    "A node can survive its poison pill, and count as fenced while it runs.",
  "sbd-ignores-quorum.next":
    "Set no-quorum-policy to stop. A cluster of two nodes does not need 'ignore': 'two_node: 1' in corosync.conf is enough.",
  "sbd-ignores-quorum.text": "no-quorum-policy is ignore, and nodes are fenced through SBD disks",
  "selinux-domain.effect":
    "In enforcing mode, DRBD's fence handler, DLM and booth cannot reach the cluster. Services that agents start are not confined.",
  "selinux-domain.next":
    "Run this command on that node, and then restart these daemons ('muster help platforms'):",
  "selinux-domain.text": "{node} runs {units} outside the SELinux domain {domain}",
  "set-up-at-boot.effect": "After a reboot it is active on two nodes, which can damage its data.",
  "set-up-at-boot.next":
    "Take it out of that file. After a change of lvm.conf, also rebuild the initramfs.",
  "set-up-at-boot.text": "On {nodes}, {file} also sets up {id} at boot",
  "silent.next": "Check the status on another node, and read this node's log.",
  "silent.text": "pacemakerd or corosync does not answer on {subject}",
  "single-point-of-failure.arbitrator": "If the arbitrator fails, {lost} would stop",
  "single-point-of-failure.effect": "The services stay down until it is repaired.",
  "single-point-of-failure.next":
    "For a fence device: remove the constraints that tie services to it. For the arbitrator: give the nodes enough votes to have quorum without it.",
  "single-point-of-failure.text": "If the fence device {subject} fails, {lost} would stop",
  "single-replica.effect":
    "If the resource keeps failing in its container, the replica does not move.",
  "single-replica.next": "Run more than one replica, or set a failure-timeout.",
  "single-replica.text": "The bundle {id} has one replica, and failures in it never expire",
  "split-runs-twice.effect": "Two copies of a service can damage its data.",
  "split-runs-twice.next": "Create a fence device, and turn fencing on.",
  "split-runs-twice.text": "If {subject} is cut off, {twice} would run on both sides",
  "started-by-unit.edit":
    "On each of these nodes, remove {unit} from '{setting}=' of {starter}. If that unit needs it, make both resources, in one group.",
  "started-by-unit.effect":
    "A second copy then runs beside the cluster's, although the unit is disabled.",
  "started-by-unit.next": "Leave the starting to the cluster. On each of these nodes, run:",
  "started-by-unit.text":
    "systemd starts {unit} on {nodes} for {starters}, but the cluster runs it as {resources}",
  "standby-active.next": "Do not power the node off until they have stopped.",
  "standby-active.text": "{subject} still runs resources despite its standby",
  "standby-unstopped.next": "Manage them again before you power the node off.",
  "standby-unstopped.text": "{subject} is on standby, but still runs unmanaged resources",
  "standby-until-cleanup.next": "Repair the cause, then clean up.",
  "standby-until-cleanup.text": "{subject} is on standby after a failure",
  "standby-until-reboot.next":
    "To end it sooner, run crm_standby --lifetime reboot --delete there.",
  "standby-until-reboot.text": "{subject} is on standby until it restarts",
  "standby.next": "No resource starts there until you end the standby.",
  "standby.text": "{subject} is on standby",
  "starts-without-fencing.effect": "After a network split it can run twice.",
  "starts-without-fencing.next":
    "Remove its meta attribute 'requires', unless two copies do no harm.",
  "starts-without-fencing.text": "{id} does not wait for the fencing of a lost node",
  "still-active.next": "Leave its data alone until it has stopped.",
  "still-active.text": "{subject} is disabled, but still active",
  "stop-all.next": "Nothing starts until you turn it off.",
  "stop-all.text": "The property stop-all-resources is on",
  "stop-timeout-short.effect":
    "On a busy node the stop can time out. The node is then fenced, or the resource blocked.",
  "stop-timeout-short.next": "Raise the timeout. That does not slow down a stop that succeeds.",
  "stop-timeout-short.text": "{id} has only {timeout} to stop",
  "stopped.next":
    "The other nodes may be fine. Check the status there, or start the cluster on this node.",
  "stopped.text": "The cluster is not running on {subject}",
  "storage-elsewhere.effect": "On another node it fails, or writes to an empty local folder.",
  "storage-elsewhere.next": "Colocate it with its storage, or put both into a group.",
  "storage-elsewhere.text":
    "{id} needs the storage {storage}, but nothing keeps the two on one node",
  "storage-too-late.effect": "Its start can fail, and so can the stop of the storage.",
  "storage-too-late.next": "Add an order constraint, or put it behind the storage in their group.",
  "storage-too-late.text":
    "{id} uses {path}, but may start before {storage}, which provides that path",
  "surplus-instances.next": "If this lasts, stop the extra ones by hand, then refresh it.",
  "surplus-instances.text": "{subject} has more instances than clone-max allows",
  "this-cluster": "The cluster",
  "tie-breaker-without-waiting.effect": "After an even split, both sides can get quorum.",
  "tie-breaker-without-waiting.next": "While the cluster is stopped, turn wait_for_all on.",
  "tie-breaker-without-waiting.text": "auto_tie_breaker is on without wait_for_all",
  "timeout-tight.effect":
    "Under load the operation could time out, which counts as a failure. If a stop times out, the node is fenced.",
  "timeout-tight.next": "Raise the timeout.",
  "timeout-tight.text": "The {task} of {id} took {took}, and its timeout is {timeout}",
  "timer-repeats.effect":
    "Each node that it moves to runs the job at once, although it is not due.",
  "timer-repeats.next":
    "Take that setting out, and give the times with OnCalendar= alone. On each of these nodes, run:",
  "timer-repeats.text": "{unit} runs its job whenever it is started, because of its {setting}=",
  "unchecked.next":
    "A new check runs when the cluster is at rest. If this lasts, run muster check as root.",
  "unchecked.text": "{subject} has no current result of muster check yet",
  "unclean-spared.next":
    "The node may still be running its services. The cluster fences a node only when the cluster has quorum, a fence device and at least one managed resource.",
  "unclean-spared.text": "{subject} is unclean, and the cluster is not allowed to fence it now",
  "unclean.next": "Its services move as soon as it is fenced.",
  "unclean.text": "{subject} is unclean",
  "under-way.next": "This usually ends by itself. Check again in a moment.",
  "under-way.text": "{subject} is changing its state",
  "unfenceable.next":
    "If it fails, its services will not move, and others may not start either. Give it a working fence device or a watchdog; see 'muster help fencing'.",
  "unfenceable.text": "No fence device can fence {subject}",
  "unhealthy.next": "The cluster may keep services off this node until you repair the cause.",
  "unhealthy.text": "{subject} reports bad health",
  "unit-after-cluster.effect":
    "At a shutdown, systemd stops it first, whatever your constraints say.",
  "unit-after-cluster.next":
    "Remove pacemaker.service and multi-user.target from the unit's After=.",
  "unit-after-cluster.text": "{id} has a unit that is ordered after the cluster",
  "unit-unwatched.effect":
    "If the program that it has started dies, the cluster still counts it as started.",
  "unit-unwatched.next":
    "Give it a health check ('muster help health-checks'), or keep the program in the foreground. If it leaves no program running, say so: muster check --acknowledge unit-unwatched:{id} --reason TEXT",
  "unit-unwatched.text":
    '{id} has no health check, and systemd watches no process of {unit}, which is "active (exited)"',
  "unmanaged.next": "The cluster does not recover it until you manage it again.",
  "unmanaged.several": "{resources} are unmanaged",
  "unmanaged.text": "{subject} is unmanaged",
  "unsaved.next":
    "Changes are in effect, but may be lost in a restart. Check the disk of /var/lib/pacemaker/cib.",
  "unsaved.text": "{subject} cannot save the configuration",
  "unwatched.next": "The cluster would not notice if it failed. Enable them again.",
  "unwatched.text": "The monitors of {subject} are disabled",
  "user-id-differs.effect": "After a failover, the service cannot read its own files.",
  "user-id-differs.next": "Give the user and its group the same ids on all nodes.",
  "user-id-differs.text": "The user {name} of {id} does not have the same uid and gid on all nodes",
  "utilization-ignored.effect": "A failover can overload a node.",
  "utilization-ignored.next": "Choose a placement strategy that counts it.",
  "utilization-ignored.text":
    "The utilization of {resources} has no effect with placement-strategy=default",
  "validation-fails.effect": "Its start would fail there.",
  "validation-fails.next":
    "Provide what the agent asks for on that node, or correct the resource's parameters.",
  "validation-fails.text": "The agent of {id} says that it cannot run on {nodes}",
  "validation-fails.try":
    "Read the agent's complaint. 'muster drill' shows whether the resource starts there.",
  "validation-fails.unproven":
    "It may start there all the same: the validation is not known to pass where the resource runs.",
  "version-differs.effect": "The cluster behaves differently depending on which node is the DC.",
  "version-differs.next": "Finish the upgrade ('muster help upgrade').",
  "version-differs.text": "The nodes run different versions of muster",
  "volume-space.effect": "When it is full, its services fail, and a failover does not help.",
  "volume-space.next": "Free some space on it, or enlarge it.",
  "volume-space.text": "{resource} has only {free} MiB free in {path}",
  "votes-missing.next":
    "Check the quorum device before you stop a node: the others may lose the quorum.",
  "votes-missing.text": "Votes are missing, although all nodes are online",
  "watchdog-does-not-fire.effect": "If that node hangs, its services stay down or run twice.",
  "watchdog-does-not-fire.failed":
    "The watchdog of {node} did not reset that machine when it was tested",
  "watchdog-does-not-fire.next":
    "Give the machine a watchdog that works ('muster help fencing'). Then test it from another node, which resets the machine:",
  "watchdog-does-not-fire.suspect":
    "{node} is a KVM guest of an older q35 type, whose built-in watchdog by default never resets it",
  "watchdog-unproven.effect":
    "If a watchdog does not work, a node that hangs counts as fenced while it still has its services. Failovers also wait longer for an unproven watchdog.",
  "watchdog-unproven.next":
    "Test each of them from another node. This moves the node's services away, and resets the machine:",
  "watchdog-unproven.text": "Fencing is unproven: the watchdog was never tested on {nodes}",
  "watchdog-resets-node.effect":
    "A node without quorum lives on only if it can prove that it runs nothing. The others have to boot before they can serve again.",
  "watchdog-resets-node.next":
    "If the cause is maintenance, end it before any work on the network. A second network for the cluster keeps the quorum while one switch restarts.",
  "watchdog-resets-node.slow-stops":
    "Make these stops quicker, or raise SBD_WATCHDOG_TIMEOUT above their sum; it is {seconds} s now. A second network for the cluster keeps the quorum while one switch restarts.",
  "watchdog-in-virtual-machine.effect":
    "If the hypervisor pauses a node for longer than a failover takes and then resumes it, its services run twice for some seconds.",
  "watchdog-in-virtual-machine.next":
    "Power a paused node off instead of resuming it. If the nodes share data, add a fence device that asks the hypervisor: see 'muster help fencing'.",
  "watchdog-in-virtual-machine.text":
    "Only a watchdog fences the virtual machines {nodes}, and it stands still when they are paused",
  "watchdog-unit-leaves-processes.effect":
    "If a process is left when its node loses quorum, that node is reset. After any other stop, the process runs on beside the next copy.",
  "watchdog-unit-leaves-processes.next":
    "Unless the unit's stop ends all its processes anyway, set KillMode=mixed on every node.",
  "watchdog-unit-leaves-processes.text":
    "The stop of {unit} can leave processes, because of its KillMode",
  "watchdog-wait-short.effect":
    "A node that has not heard of the measured time could start services before that watchdog has acted.",
  "watchdog-wait-short.next": "Lengthen the wait.",
  "watchdog-wait-short.text":
    "stonith-watchdog-timeout is too short for a watchdog that needs {seconds} s",
  "watchdog-waits-for-arbitrator.effect": "A failover takes longer than it has to.",
  "watchdog-waits-for-arbitrator.next":
    "Shorten it, unless you have slow heuristics or the arbitrator is not muster's.",
  "watchdog-waits-for-arbitrator.text":
    "Every wait for a watchdog includes the quorum device's sync_timeout of {seconds} s",
  "watchdog-without-lease.effect": "A restart of the network switch resets all machines.",
  "watchdog-without-lease.next":
    "Let nodes live on once they have stopped their services. The change stops nothing.",
  "watchdog-without-lease.no-effect":
    "watchdog-lease is set, but has no effect beside a node older than 0.5.0, or with two_node, no-quorum-policy=ignore or requires=nothing.",
  "watchdog-without-lease.text":
    "The watchdog resets every node that loses quorum, even if it runs nothing",
  "watchdog-pair.next": "Add a third node, or turn on auto_tie_breaker: see muster help watchdog.",
  "watchdog-pair.text": "If one of the two nodes fails or stops, the watchdog resets the other",
} as const;
