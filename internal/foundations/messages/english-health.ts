/** About health checks, the networks of addresses, and busy nodes. */
export const ENGLISH_HEALTH = {
  "miss.silent": "no answer in time",
  "miss.refused": "nothing listens on port {detail}",
  "miss.no-http": "port {detail} closed the connection without an HTTP answer",
  "miss.unexpected": "port {detail} did not give the expected answer",
  "miss.status": "HTTP status {detail}",
  "miss.exit": "the check's program ended with exit code {detail}",
  "miss.disk-full": "the disk of {detail} is full",
  "miss.foreign-address":
    "{detail} is not an address of the node, and a check asks no other machine",
  "miss.bad-program":
    "{detail} is missing or cannot be run, or another user than root may change it",
  "miss.bad-setting": "the value of health-check or follow-check is not understood",
  "miss.cannot-ask": "the node cannot make the check: {detail}",
  "miss.no-interface": "no interface is in the network of {detail}",
  "miss.no-carrier": "{detail} has no carrier",
  "miss.no-neighbour": "no gateway and no other node answers on {detail}",
  "miss.no-gateway": "the gateway {detail} does not answer",
  "miss.no-result": "no result",
  "miss.on-nodes": "{nodes}: {why}",
  "miss.broken-off": "the answer from port {detail} broke off",
  "miss.not-on-address": "nothing listens on {detail}",
  "restart.silent": "{resource} has not answered for {seconds} s; it will be restarted in {left} s",
  "restart.failing": "{why} for {seconds} s; {resource} will be restarted in {left} s",
  "restart.now": "{why}; {resource} is being restarted",
  "spared.alive":
    "{why}; a service that answers is not restarted, unless health-check-restart is set",
  "spared.late":
    "{why}; it has answered late, and is restarted only if it stays silent for {left} s more",
  "spared.forbidden": "{why}; it will not be restarted",
  "spared.unproven": "{why}; it will not be restarted, because this check has never passed",
  "spared.all-fail": "{why}; it will not be restarted while all instances fail",
  "spared.followed":
    "{why}; the fault came with the address, so the load is the likely cause, and the address stays",
  "address-awaited.silent":
    "{node} takes over {resource} before the fencing, because nobody answers for it any more. It has asked for {seconds} s ({why})",
  "address-awaited.fenced":
    "{node} has waited {seconds} s for the fencing before it starts {resource} ({why})",
  "address-awaited.declined":
    "{node} does not start {resource}: after {seconds} s, the members have changed or the time is up ({why})",
  "address-awaited.unanswered": "no question was answered",
  "address-awaited.answered": "the lost node, or a proxy for ARP, still answered for the address",
  "address-awaited.cannot-ask": "this node could not ask on the address's network",
  "service-killed":
    "{resource} on {node} was killed, because it had not stopped after {seconds} s, and a stop that times out gets the node fenced",
  "health-check-failed": "The health check failed: {why}",
  "service-check-failed": "{resource} failed its health check on {node}: {why}",
  "service-check-passed": "{resource} passed its health check on {node} again",
  "network-check-failed": "{node} lost the network of {resource}: {why}",
  "network-check-passed": "{node} has the network of {resource} again",
  "check-ended": "the failing check of {resource} on {node} has ended",
  "service-check-remedy": "read what the service has written with: {command}",
  "network-check-remedy": "check the cable, the switch and the gateway of {node}",
  "explain.avoided.network": "it avoids this node, which has lost the network of '{resource}'",
  "explain.avoided.service":
    "it avoids this node, where '{resource}' has not passed its health check",
  "explain.avoided.unchecked": "it avoids this node, which cannot make the check of '{resource}'",
  "explain.avoided.start": "it avoids this node, where '{resource}' has failed to start",
  "explain.avoided.failures": "it avoids this node, where '{resource}' has the fail count {count}",
  "explain.service-check-fails": "It does not pass its health check on {node}: {why}.",
  "explain.network-check-fails": "{node} has lost the network of this address: {why}.",
  "explain.tries-again": "The cluster tries to start it again within {seconds} seconds.",
  "health-check-fails.text": "{subject} runs, but fails its health check",
  "health-check-fails.next":
    "Check the service, what it depends on, and whether the check is right.",
  "health-check-fails.late":
    "It may be overloaded, or wait for something that hangs. If that is another part of this service, restart all of them:",
  "health-check-fails.primary":
    "Check the primary on {node}, and whether its disk is full. The cluster does not replace a primary for a failing check. '{order}' switches to a replica now, which can lose the latest writes.",
  "health-check-fails-on.text": "An instance of {subject} fails its health check",
  "health-check-fails-on.next": "Check the service on that node, and what it depends on.",
  "followed-check-fails-on.text": "A node fails the check that {subject} follows",
  "followed-check-fails-on.next":
    "Check the service on that node. This check only moves the address, and restarts nothing.",
  "followed-check-declines.text": "The check that {subject} follows keeps it off some nodes",
  "followed-check-declines.next":
    "This is as it should be if the check asks for a leader. Otherwise, check the service on those nodes.",
  "not-on-address.text": "{subject} answers on localhost, but not on its floating address",
  "not-on-address.next":
    "Let the service listen on that address. If this port is not meant for clients, write 127.0.0.1 in the check's URL.",
  "health-check-pending.text": "{subject} has started, but has not passed its health check yet",
  "health-check-pending.next":
    "It has its start timeout for that. If it is ready, check what it depends on, and the value of health-check.",
  "check-unusable.text": "The check of {subject} cannot be made, so its faults go unnoticed",
  "check-unusable.next": "Correct the check; see 'muster help health-checks'.",
  "check-not-run-remote.text":
    "{subject} runs on a remote node that does not make its health check",
  "check-not-run-remote.next":
    "If it hangs there, nothing notices. Run muster 0.8.0 or later on that node and on all cluster nodes, or keep the service off that node.",
  "check-not-run.text": "Not every node makes the check of {subject}",
  "check-not-run.next":
    "A node that has just started reports within seconds. Guests and bundles make no checks. A cluster node needs muster 0.5.0, and 0.6.0 for follow-check.",
  "network-lost.text": "{subject} is on a node that has lost its network",
  "network-lost.next":
    "Check the cables, the switch and the gateway. The address moves as soon as a node that may run it has the network.",
  "network-lost.primary":
    "Check the cable and the switch port of {node}. The address stays with its primary until the agent prefers a replica. '{order}' switches to one now, which can lose the latest writes.",
  "network-lost-on.text": "A node has lost the network of {subject}",
  "network-lost-on.next": "Check the cable and the switch port of that node.",
  "address-cut-off.text": "{subject} stays on a node whose link to its network is down",
  "address-cut-off.next": "Repair the link, or let the address follow its network.",
  "address-maybe-cut-off.text":
    "Clients may not reach {subject}: a link in its network is down, and it is not known on which node",
  "address-maybe-cut-off.next": "Repair the link, or let the address follow its network.",
  "node-slow.effect": "Its agents, fence devices and files could not be checked in time.",
  "node-slow.next":
    "It is still a member, and nothing moves for this. If it stays slow at a low load, open TCP port 2224 there. To see what keeps it busy, run this on that node:",
  "node-slow.text": "{node} is slow to answer, at a load of {load} for each core",
} as const;
