# The database of the guide up to 0.4.0, managed by the agent of PAF alone.

resources:
  postgres-clone:
    meta: {promotable: true, promoted-max: 1, notify: true}
    clone:
      postgres:
        agent: ocf:heartbeat:pgsqlms
        parameters:
          bindir: /usr/lib/postgresql/17/bin
          pgdata: /etc/postgresql/17/main
          datadir: /var/lib/postgresql/17/main
          pghost: /var/run/postgresql
        operations:
          # Each role needs its own monitor, with its own interval.
          - {name: monitor, interval: 5s, timeout: 30s, role: Promoted}
          - {name: monitor, interval: 15s, timeout: 30s, role: Unpromoted}
          - {name: start, timeout: 120s}
          - {name: stop, timeout: 120s}
          - {name: promote, timeout: 120s}
          - {name: demote, timeout: 120s}
          - {name: notify, timeout: 60s}

  primary-address:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.54, cidr_netmask: 24}

constraints:
  colocation:
    - {resource: primary-address, with: postgres-clone, with-role: Promoted}
  order:
    - {first: postgres-clone, first-action: promote, then: primary-address, then-action: start, symmetrical: false}
    # The standbys get the last changes through the address, so it stays until the primary has stopped.
    - {first: postgres-clone, first-action: demote, then: primary-address, then-action: stop, symmetrical: false}
