# MariaDB with Galera on three nodes. Clients use one address, so that all writes go to one node. See 'muster help galera'.

resource-defaults:
  # The address stays where it is when a failed node comes back.
  resource-stickiness: 100

nodes:
  node1: &member
    attributes: {galera-role: member}
  node2: *member
  node3: *member

resources:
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

  database-address:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.33, cidr_netmask: 24}
    meta:
      # The address leaves a node whose MariaDB has ended or hangs, without waiting for the monitor.
      follow-check: /etc/muster/health-checks/galera
      # It also leaves a node that has lost its network.
      follow-network: true
      move-after-failures: 3
      failure-timeout: 10min

constraints:
  location:
    # Other nodes of the cluster neither run nor probe the database.
    - resource: galera-clone
      rule: not_defined galera-role or galera-role ne member
      score: -INFINITY
      resource-discovery: never
  colocation:
    - {resource: database-address, with: galera-clone, with-role: Promoted}
