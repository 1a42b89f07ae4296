# PostgreSQL with streaming replication on three nodes. The address is where the primary is.
# Set up the replication first; the agent's manual page, ocf_heartbeat_pgsql(7), tells how.
# Set wal_keep_size, or a standby that was away may be unable to catch up.

resource-defaults:
  resource-stickiness: 1000

resources:
  pdu:
    agent: stonith:fence_apc_snmp
    parameters:
      ip: 198.51.100.5
      community: {file: secrets/pdu-community}
      pcmk_host_map: node1:1;node2:2;node3:3

  postgres-clone:
    meta:
      promotable: true
      promoted-max: 1
      notify: true
      migration-threshold: 1
    clone:
      postgres:
        agent: ocf:heartbeat:pgsql
        parameters:
          pgctl: /usr/lib/postgresql/17/bin/pg_ctl
          pgdata: /var/lib/postgresql/17/main
          config: /etc/postgresql/17/main/postgresql.conf
          socketdir: /var/run/postgresql
          rep_mode: sync
          node_list: node1 node2 node3
          master_ip: 192.0.2.54
          repuser: replicator
          restart_on_promote: true
        operations:
          # Each role needs its own monitor, with its own interval.
          - {name: monitor, interval: 4s, timeout: 60s}
          - {name: monitor, interval: 3s, timeout: 60s, role: Promoted}
          - {name: start, timeout: 120s}
          - {name: stop, timeout: 120s}
          - {name: promote, timeout: 120s}
          - {name: demote, timeout: 120s}
          - {name: notify, timeout: 90s}

  primary-address:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.54, cidr_netmask: 24}

constraints:
  colocation:
    - {resource: primary-address, with: postgres-clone, with-role: Promoted}
  order:
    - first: postgres-clone
      first-action: promote
      then: primary-address
      then-action: start
      symmetrical: false
    # The standbys replicate through the address, so it stays until the primary has stopped.
    - first: postgres-clone
      first-action: demote
      then: primary-address
      then-action: stop
      symmetrical: false
      kind: Optional
