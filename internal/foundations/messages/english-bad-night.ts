/** The findings of the night on which most machines are gone, and of the morning after. */
export const ENGLISH_BAD_NIGHT = {
  "address-changed.text": "{subject} no longer has the address that corosync.conf gives it",
  "address-changed.next": "Give the machine its address back, or move the node to the new one.",
  "address-changed.move":
    "Give the machine its address back. Or run '{command}' on a node that has quorum. If all machines have new addresses, see 'muster help bad-night'.",
  "alone.text": "{subject} goes on alone, and counts the other nodes as off",
  "alone.next":
    "Bring them back one at a time, with their network connected. Two that return without reaching this node can run the services a second time. For a machine that is installed anew, run 'muster node restore NODE --start'.",
  "changes-discarded.text": "Changes of the configuration were discarded",
  "changes-discarded.next": "Bring them back with 'muster undo'.",
  "changes-discarded.of": "Changes of the configuration that only {nodes} had were discarded",
  "changes-discarded.on":
    "To bring them back, run this command on {node}. It shows them, and asks first. To do without them, run 'muster check --acknowledge {id}'.",
  "no-quorum.unseen": "{subject} has no quorum: it cannot see {nodes}",
  "no-quorum.lost":
    "Those nodes may still be running the services. Bring them or their network back. If their power is off, this command goes on without them.",
  "node-reinstalled.text": "{node} does not know this cluster, so it was probably installed anew",
  "node-reinstalled.effect": "It cannot join, and so cannot take over.",
  "node-reinstalled.next": "Give it the cluster's files and keys again.",
  "promotion-withheld.text": "{subject} is not promoted, because this copy may lack writes",
  "promotion-withheld.next": "Bring back a node that has the newest data.",
  "promotion-withheld.order":
    "Bring back a node that has the newest data. If it is lost for good, '{order}' promotes the copy on {node}. All writes that this copy lacks are then lost.",
  "promotion-still-withheld.text": "A copy of {subject} is still banned from promotion",
  "promotion-still-withheld.on": "The copy of {subject} on {node} is still banned from promotion",
  "promotion-still-withheld.next":
    "'muster node lost' has banned that, because the copy could lack writes. Lift the ban once it has caught up, or no failover can go there.",
  "promotion-waits.alone":
    "Bring a missing node back. If they are lost for good, '{order}' promotes {node} without those commits, and lets it commit without a standby. This node's configuration then wins over a newer one of theirs.",
  "stopped.blank":
    "This machine has no cluster. If it is a node that was installed anew, run 'muster node restore {subject} --start' on another node. If no other is left, see 'muster help bad-night'. For a new cluster, see 'muster help install'.",
  "stopped.failed":
    "A daemon has ended with this error. Remove its cause, and start the cluster again.",
} as const;
