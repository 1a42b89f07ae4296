# An NFS server whose disk DRBD mirrors between two nodes. Prepare DRBD first: 'muster help file-server'.

# With --prune, this file leaves fencing, alerts, rights and the cluster's settings alone.
scope: services

resources:
  drbd-clone:
    meta: {promotable: true, promoted-max: 1, clone-max: 2, notify: true}
    clone:
      drbd:
        agent: ocf:linbit:drbd
        parameters: {drbd_resource: r0}
        operations:
          # Each role needs its own monitor, with its own interval.
          - {name: monitor, interval: 10s, timeout: 30s, role: Promoted}
          - {name: monitor, interval: 11s, timeout: 30s, role: Unpromoted}
          - {name: start, timeout: 240s}
          - {name: stop, timeout: 100s}
          # DRBD's fence handler may wait 90 s for a node's fencing.
          - {name: promote, timeout: 150s}
          - {name: demote, timeout: 90s}
          - {name: notify, timeout: 90s}

  # The members of a group run on one node, start in this order, and stop in reverse.
  # An address comes last and goes first, so that clients wait instead of getting errors.
  file-server:
    group:
      file-system:
        agent: ocf:heartbeat:Filesystem
        parameters: {device: /dev/drbd0, directory: /srv/drbd, fstype: ext4}
      # The clients' locks move with the data. Delete nfs_server_scope if resource-agents is older than 4.10.
      nfs-server:
        agent: ocf:heartbeat:nfsserver
        parameters: {nfs_shared_infodir: /srv/drbd/info, nfs_server_scope: file-server}
      nfs-export:
        agent: ocf:heartbeat:exportfs
        parameters: {directory: /srv/drbd/share, clientspec: 192.0.2.0/24, fsid: 0, options: "rw,sync"}
      nfs-address:
        agent: ocf:heartbeat:IPaddr2
        parameters: {ip: 192.0.2.20, cidr_netmask: 24}

tags:
  # A constraint on a tag is a constraint on each of its resources.
  on-drbd: [drbd-clone, file-server]

constraints:
  location:
    # Further nodes need neither the storage nor the service.
    - {resource: on-drbd, rule: "#uname ne node1 and #uname ne node2", score: -INFINITY, resource-discovery: never}
  colocation:
    - {resource: file-server, with: drbd-clone, with-role: Promoted}
  order:
    - {first: drbd-clone, first-action: promote, then: file-server, then-action: start}
