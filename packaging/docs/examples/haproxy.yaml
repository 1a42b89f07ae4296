# haproxy runs on every node. The addresses are spread over the nodes where it is healthy.
# haproxy must be able to bind an address that its node lacks: set net.ipv4.ip_nonlocal_bind=1.

# With --prune, this file leaves fencing, alerts, rights and the cluster's settings alone.
scope: services

resources:
  haproxy-clone:
    meta: {interleave: true}
    clone:
      haproxy:
        agent: systemd:haproxy
        meta:
          # Each node asks its own instance once a second. Without a check, one that hangs or answers with errors goes unnoticed.
          health-check: http://localhost/
          # It is restarted after a minute without any answer. To change that, set health-check-restart to a time or to never.
          # At its third failure on a node, it leaves that node if another one can run it.
          move-after-failures: 3
          failure-timeout: 10min
        operations:
          - {name: monitor, interval: 10s, timeout: 100s}
          - {name: start, timeout: 100s}
          - {name: stop, timeout: 100s}

  # The addresses spread over the nodes, and each leaves a node that fails the check or has lost its network.
  # With requires: quorum, one moves before a lost node is fenced, as soon as that node no longer answers for it.
  address-web:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.80, cidr_netmask: 24}
    meta: {follow-network: true, move-after-failures: 3, failure-timeout: 10min, requires: quorum}
  address-api:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.81, cidr_netmask: 24}
    meta: {follow-network: true, move-after-failures: 3, failure-timeout: 10min, requires: quorum}
  address-admin:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.82, cidr_netmask: 24}
    meta: {follow-network: true, move-after-failures: 3, failure-timeout: 10min, requires: quorum}

tags:
  # A constraint on a tag is a constraint on each of its resources.
  addresses: [address-web, address-api, address-admin]

constraints:
  colocation:
    - {resource: addresses, with: haproxy-clone}
  order:
    # The addresses leave a node before the service stops there. They do not wait for its start on another node.
    - {first: addresses, first-action: stop, then: haproxy-clone, then-action: stop, kind: Optional, symmetrical: false}
