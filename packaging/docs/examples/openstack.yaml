# The stateful part of an OpenStack control plane on three controllers: Galera, RabbitMQ, haproxy with its addresses,
# cinder-volume, which must run only once, and Redis if it is given an address. See 'muster help openstack'.

resource-defaults:
  # Nothing moves back when a controller returns.
  resource-stickiness: 100

nodes:
  node1: &controller
    attributes: {openstack-role: controller}
  node2: *controller
  node3: *controller

resources:
  fence-node1:
    agent: stonith:fence_ipmilan
    parameters:
      <<: &ipmi {lanplus: true, username: cluster, password: {env: IPMI_PASSWORD}}
      ip: 198.51.100.11
      pcmk_host_list: node1
  fence-node2:
    agent: stonith:fence_ipmilan
    parameters: {<<: *ipmi, ip: 198.51.100.12, pcmk_host_list: node2}
  fence-node3:
    agent: stonith:fence_ipmilan
    parameters: {<<: *ipmi, ip: 198.51.100.13, pcmk_host_list: node3}

  galera-clone:
    # MariaDB runs only while its instance is promoted. The instances join one after the other.
    meta: {promotable: true, promoted-max: 3, ordered: true}
    clone:
      galera:
        agent: ocf:heartbeat:galera
        parameters:
          wsrep_cluster_address: gcomm://node1,node2,node3
          enable_creation: true
          # The agent's default is in a folder that Debian 13 lacks.
          log: /var/lib/mysql/mariadb.log
        # An instance rejoins by itself, so a failure needs no cleanup.
        meta: {failure-timeout: 10min}
        operations:
          - {name: monitor, interval: 10s, timeout: 30s, role: Promoted}
          # An instance that waits finds out here whether it may join.
          - {name: monitor, interval: 5s, timeout: 30s, role: Unpromoted}
          # After a crash, the start replays InnoDB's log to find the last commit.
          - {name: start, timeout: 300s}
          # A node that was away for long copies the whole database. Allow for that.
          - {name: promote, timeout: 600s}
          - {name: demote, timeout: 120s}
          - {name: stop, timeout: 120s}

  rabbitmq-clone:
    meta: {notify: true, ordered: true, interleave: true}
    clone:
      rabbitmq:
        agent: ocf:heartbeat:rabbitmq-cluster
        meta: {failure-timeout: 10min}
        operations:
          # Each monitor runs rabbitmqctl three times, which takes seconds on a busy controller.
          - {name: monitor, interval: 30s, timeout: 120s}
          - {name: notify, timeout: 120s}
          - {name: start, timeout: 200s}
          - {name: stop, timeout: 200s}

  haproxy-clone:
    meta: {interleave: true}
    clone:
      haproxy:
        agent: systemd:haproxy
        meta:
          # The addresses leave a haproxy that hangs, or that reaches no back end while another one does.
          health-check: http://127.0.0.1/
          failure-timeout: 10min
        operations:
          - {name: monitor, interval: 10s, timeout: 100s}
          - {name: start, timeout: 100s}
          - {name: stop, timeout: 100s}

  address-public:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.10, cidr_netmask: 24}
    # An address leaves a node that has lost its network. It moves before a lost node is fenced, once that no longer answers for it.
    meta: {follow-network: true, move-after-failures: 3, failure-timeout: 10min, requires: quorum}
  address-internal:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.11, cidr_netmask: 24}
    meta: {follow-network: true, move-after-failures: 3, failure-timeout: 10min, requires: quorum}

  cinder-volume:
    agent: systemd:cinder-volume
    meta:
      # This program fails if cinder-volume has stopped reporting to the database.
      health-check: /etc/muster/health-checks/cinder-volume
      health-check-interval: 5s
      health-check-timeout: 10s
      # After a move, the last report of the old process makes the check pass for a moment. So this time also has to cover a slow start.
      health-check-restart: 2min
      move-after-failures: 3
      failure-timeout: 10min
    operations:
      - {name: monitor, interval: 10s, timeout: 100s}
      - {name: start, timeout: 100s}
      - {name: stop, timeout: 100s}

  redis-clone:
    meta: {promotable: true, promoted-max: 1, notify: true, interleave: true}
    clone:
      redis:
        agent: ocf:heartbeat:redis
        # After a power cut, a replica that had been off must not be promoted, or it would wipe the others.
        parameters: {wait_last_known_master: true}
        meta:
          # A primary that was killed gives way to a replica, instead of returning with an old snapshot.
          failure-timeout: 10min
          migration-threshold: 1
          # The agent does not notice that Redis refuses writes on a full disk. A restart would not help, so the check only reports.
          health-check: /etc/muster/health-checks/muster-redis
          health-check-interval: 2s
          health-check-restart: never
        operations:
          - {name: monitor, interval: 5s, timeout: 60s, role: Promoted}
          - {name: monitor, interval: 20s, timeout: 60s, role: Unpromoted}
          # A replica copies all data when it starts, and when it is told of a new primary.
          - {name: start, timeout: 200s}
          - {name: notify, timeout: 200s}
          - {name: promote, timeout: 120s}
          - {name: demote, timeout: 120s}
          - {name: stop, timeout: 200s}

  address-redis:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.12, cidr_netmask: 24}
    # The stickiness outweighs the score that the agent leaves to a former primary, so that a move lasts.
    meta: {failure-timeout: 10min, resource-stickiness: 2000}

tags:
  addresses: [address-public, address-internal]
  control-plane: [galera-clone, rabbitmq-clone, haproxy-clone, cinder-volume, redis-clone]

constraints:
  location:
    # Compute nodes that join as remote nodes neither run nor probe these.
    - resource: control-plane
      rule: not_defined openstack-role or openstack-role ne controller
      score: -INFINITY
      resource-discovery: never
  colocation:
    - {resource: addresses, with: haproxy-clone}
    - {resource: address-redis, with: redis-clone, with-role: Promoted}
  order:
    # The addresses leave a node before its haproxy stops. They do not wait for haproxy's start on another node.
    - {first: addresses, first-action: stop, then: haproxy-clone, then-action: stop, kind: Optional, symmetrical: false}
    - {first: redis-clone, first-action: promote, then: address-redis, then-action: start}
    # These two are optional, so that a restart of the database or of RabbitMQ does not restart cinder-volume.
    - {first: galera-clone, first-action: promote, then: cinder-volume, then-action: start, kind: Optional}
    - {first: rabbitmq-clone, then: cinder-volume, kind: Optional}

fencing-levels:
  - {level: 1, node: node1, devices: [fence-node1]}
  - {level: 1, node: node2, devices: [fence-node2]}
  - {level: 1, node: node3, devices: [fence-node3]}
