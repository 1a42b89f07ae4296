# PostgreSQL with streaming replication. The address is where the primary is. See 'muster help database'.

resources:
  postgres-clone:
    meta: {promotable: true, promoted-max: 1, notify: true}
    clone:
      postgres:
        agent: ocf:muster:postgresql
        parameters:
          # Each commit waits for one standby. A pair needs when-possible, or writes would stop with either node.
          synchronous: true
          # Needed only if several versions are installed.
          version: 17
        # The nodes repair themselves, so a failure needs no cleanup.
        meta: {failure-timeout: 10min}
        operations:
          # Each role needs its own monitor, with its own interval.
          - {name: monitor, interval: 5s, timeout: 30s, role: Promoted}
          - {name: monitor, interval: 6s, timeout: 30s, role: Unpromoted}
          - {name: start, timeout: 60s}
          - {name: stop, timeout: 120s}
          # A standby first replays all that it has received.
          - {name: promote, timeout: 600s}
          - {name: demote, timeout: 120s}
          - {name: notify, timeout: 60s}

  primary-address:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.54, cidr_netmask: 24}
    # If this node loses the clients' network, a standby that still has it becomes the primary.
    meta: {follow-network: true}

  # For clients that only read. 'muster example' keeps it if you give a second address.
  reader-address:
    agent: ocf:heartbeat:IPaddr2
    parameters: {ip: 192.0.2.55, cidr_netmask: 24}
    meta: {follow-network: true}

constraints:
  location:
    # It is on a standby that is in sync, and on the primary while there is none.
    - {resource: reader-address, rule: not_defined postgres-reader, score: -INFINITY}
    - {resource: reader-address, rule: postgres-reader eq standby, score: INFINITY}
  colocation:
    - {resource: primary-address, with: postgres-clone, with-role: Promoted}
  order:
    - {first: postgres-clone, first-action: promote, then: primary-address, then-action: start, symmetrical: false}
    # The address stays until the primary has stopped, so that clients see their connections end.
    - {first: postgres-clone, first-action: demote, then: primary-address, then-action: stop, symmetrical: false}
    # The readers' address needs the database. This order makes it a part of that service.
    - {first: postgres-clone, then: reader-address, symmetrical: false}
