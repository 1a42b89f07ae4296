# A systemd unit with an address that follows it. The cluster starts the unit, so disable it on
# every node first: systemctl disable --now UNIT

resource-defaults:
  # A service stays where it is when a failed node comes back.
  resource-stickiness: 100

resources:
  fence-node1:
    # Apply this with:  IPMI_PASSWORD=... muster apply web-service.yaml
    agent: stonith:fence_ipmilan
    parameters:
      <<: &ipmi
        lanplus: true
        username: cluster
        password: {env: IPMI_PASSWORD}
      ip: 198.51.100.11
      pcmk_host_list: node1
  fence-node2:
    agent: stonith:fence_ipmilan
    parameters:
      <<: *ipmi
      ip: 198.51.100.12
      pcmk_host_list: node2

  # The members of a group run on one node, start in this order, and stop in reverse.
  website:
    group:
      address:
        agent: ocf:heartbeat:IPaddr2
        parameters:
          ip: 192.0.2.80
          cidr_netmask: 24
        # The address leaves a node that has lost its network.
        meta: {follow-network: true, move-after-failures: 3, failure-timeout: 10min}
      nginx:
        agent: systemd:nginx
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

constraints:
  location:
    - {resource: website, node: node1, score: 50}
