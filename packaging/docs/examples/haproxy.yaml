# haproxy runs on every node. The addresses are spread over the nodes where it is healthy.
# haproxy must be able to bind an address that its node lacks: set net.ipv4.ip_nonlocal_bind=1.

resources:
  fence:
    agent: stonith:fence_virsh
    parameters:
      ip: hypervisor.example.com
      username: root
      identity_file: /etc/muster/fence.key
      pcmk_host_map: node1:vm1;node2:vm2;node3:vm3

  haproxy-clone:
    meta:
      interleave: true
    clone:
      haproxy:
        agent: systemd:haproxy
        meta:
          # Each node asks its own instance once a second. Without a check, one that hangs or answers with errors goes unnoticed.
          health-check: http://localhost/
          # At its third failure on a node, it leaves that node if another one can run it.
          move-after-failures: 3
          failure-timeout: 10min
        operations:
          - {name: monitor, interval: 10s, timeout: 100s}
          - {name: start, timeout: 100s}
          - {name: stop, timeout: 100s}

  address-web:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.80, cidr_netmask: 24}
    # An address leaves a node that has lost its network.
    meta: {follow-network: true, move-after-failures: 3, failure-timeout: 10min}
  address-api:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.81, cidr_netmask: 24}
    meta: {follow-network: true, move-after-failures: 3, failure-timeout: 10min}
  address-admin:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.82, cidr_netmask: 24}
    meta: {follow-network: true, move-after-failures: 3, failure-timeout: 10min}

# A constraint on a tag is a constraint on each of its resources.
tags:
  addresses: [address-web, address-api, address-admin]

constraints:
  colocation:
    - {resource: addresses, with: haproxy-clone}
  order:
    # The addresses leave a node before its haproxy stops. They do not wait for haproxy's start on another node.
    - {first: addresses, first-action: stop, then: haproxy-clone, then-action: stop, kind: Optional, symmetrical: false}
