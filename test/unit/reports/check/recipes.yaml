# Correct clusters, each built as a vendor's guide advises. Beside the keys of `muster apply`, an entry has
# `size` (2 by default), `sbd` (one disk instead of a board for each node) and `warnings`.
# An agent without a class is one of ocf:heartbeat. The stickiness is 1000 unless the entry sets defaults.

SAP HANA scale-up, after SUSE:
  sbd: true
  resource-defaults: {resource-stickiness: 1000, migration-threshold: 5000}
  resources:
    <<: &hana
      topology-clone: {meta: {interleave: true}, clone: {topology: {agent: "ocf:suse:SAPHanaTopology", parameters: {SID: HA1}}}}
      hana-clone:
        meta: {promotable: true, clone-max: 2, interleave: true}
        clone: {hana: {agent: "ocf:suse:SAPHana", parameters: {SID: HA1, PREFER_SITE_TAKEOVER: true}}}
      ip: &ip {agent: IPaddr2, parameters: {ip: 192.0.2.10}}
  constraints: &hana-constraints
    colocation: [&with-primary {resource: ip, with: hana-clone, with-role: Promoted, score: 2000}]
    order: [&topology-first {first: topology-clone, then: hana-clone, kind: Optional}]

SAP HANA with an address for readers, after Red Hat:
  resources: {<<: *hana, read-ip: {agent: IPaddr2, parameters: {ip: 192.0.2.11}, meta: {resource-stickiness: 0}}}
  constraints:
    colocation: [*with-primary, {resource: read-ip, with: hana-clone, with-role: Unpromoted, score: 2000}]
    order: [{first: topology-clone, then: hana-clone, symmetrical: false}]

SAP HANA with a majority maker, after SUSE:
  size: 3
  sbd: true
  resources: *hana
  constraints:
    <<: *hana-constraints
    location: [{resource: hana-clone, node: node3, score: -INFINITY}, {resource: topology-clone, node: node3, score: -INFINITY}]

SAP HANA with NFS volumes for each node, after Microsoft:
  resources:
    <<: *hana
    data1: {agent: Filesystem, parameters: {device: "192.0.2.5:/data1", directory: /hana/data, fstype: nfs}}
    data2: {agent: Filesystem, parameters: {device: "192.0.2.5:/data2", directory: /hana/data, fstype: nfs}}
    active1: {agent: "ocf:pacemaker:attribute", parameters: {name: nfs1, active_value: true}}
    active2: {agent: "ocf:pacemaker:attribute", parameters: {name: nfs2, active_value: true}}
  constraints:
    colocation: [*with-primary]
    order: [*topology-first, {first: data1, then: active1}, {first: data2, then: active2}]
    location:
      - {resource: data1, node: node2, score: -INFINITY, resource-discovery: never}
      - {resource: data2, node: node1, score: -INFINITY, resource-discovery: never}
      - {resource: active1, node: node2, score: -INFINITY}
      - {resource: active2, node: node1, score: -INFINITY}
      - {resource: hana-clone, rule: nfs1 ne true and nfs2 ne true, score: -INFINITY}

SAP central services with ENSA2, after SUSE:
  sbd: true
  resource-defaults: {resource-stickiness: 1, migration-threshold: 3}
  resources: &ensa
    ascs:
      group:
        ascs-ip: *ip
        ascs-fs: {agent: Filesystem, parameters: {device: /dev/sdb1, directory: /usr/sap/EN2/ASCS00, fstype: xfs}}
        ascs-instance: {agent: SAPInstance, parameters: {START_PROFILE: /sapmnt/EN2/profile/ascs}, meta: {resource-stickiness: 5000}}
    ers:
      group:
        ers-ip: {agent: IPaddr2, parameters: {ip: 192.0.2.11}}
        ers-fs: {agent: Filesystem, parameters: {device: /dev/sdb2, directory: /usr/sap/EN2/ERS10, fstype: xfs}}
        ers-instance: {agent: SAPInstance, parameters: {START_PROFILE: /sapmnt/EN2/profile/ers, IS_ERS: true}}
  constraints:
    colocation: &apart [{resource: ers, with: ascs, score: -5000}]
    order: [&ers-last {first: ascs-instance, then: ers-instance, then-action: stop, kind: Optional, symmetrical: false}]

SAP central services with a cloned /sapmnt, after Red Hat:
  size: 3
  resources:
    <<: *ensa
    sapmnt-clone: {meta: {interleave: true}, clone: {sapmnt: {agent: Filesystem, parameters: {device: "nas:/sapmnt", directory: /sapmnt, fstype: nfs}}}}
  constraints:
    colocation: *apart
    order: [*ers-last, {first: sapmnt-clone, then: ascs}, {first: sapmnt-clone, then: ers}]

Apache on shared LVM, after Red Hat:
  resources:
    web:
      group:
        lvm: &lvm {agent: LVM-activate, parameters: {vgname: shared, vg_access_mode: system_id}}
        fs: {agent: Filesystem, parameters: {device: /dev/shared/www, directory: /var/www, fstype: xfs}}
        ip: *ip
        site: {agent: apache, parameters: {configfile: /etc/httpd/conf/httpd.conf}}

NFS on shared LVM without stickiness, after Red Hat:
  resource-defaults: {}
  # When a fenced node returns, the scheduler may move the group to balance the load. The guide of RHEL 9 relies on pcs to set a stickiness.
  warnings: [no-stickiness]
  resources:
    nfs:
      group:
        lvm: *lvm
        fs: {agent: Filesystem, parameters: {device: /dev/shared/nfs, directory: /share, fstype: xfs}}
        server: &server {agent: nfsserver, parameters: {nfs_shared_infodir: /share/info}}
        root: &export {agent: exportfs, parameters: {directory: /share/exports, fsid: 0}}
        home: {agent: exportfs, parameters: {directory: /share/exports/home, fsid: 1}}
        ip: *ip
        notify: {agent: nfsnotify, parameters: {source_host: 192.0.2.10}}

GFS2, after Red Hat:
  size: 3
  properties: {no-quorum-policy: freeze}
  resources: &gfs2
    locking-clone: &locking {meta: {interleave: true}, clone: {locking: {group: {dlm: {agent: "ocf:pacemaker:controld"}, lockd: {agent: lvmlockd}}}}}
    storage-clone:
      meta: {interleave: true}
      clone:
        storage:
          group:
            lv: {agent: LVM-activate, parameters: {vgname: shared, lvname: one, vg_access_mode: lvmlockd, activation_mode: shared}}
            fs: {agent: Filesystem, parameters: {device: /dev/shared/one, directory: /mnt/gfs, fstype: gfs2}}
  constraints:
    colocation: [&with-locks {resource: storage-clone, with: locking-clone}]
    order: [&locks-first {first: locking-clone, then: storage-clone}]

Samba with CTDB, after Red Hat:
  properties: {no-quorum-policy: freeze}
  resources:
    <<: *gfs2
    samba-clone:
      meta: {interleave: true}
      clone: {samba: {group: {ctdb: {agent: CTDB, parameters: {ctdb_recovery_lock: /mnt/gfs/ctdb.lock}}, smb: {agent: "systemd:smb"}}}}
  constraints:
    colocation: [*with-locks, {resource: samba-clone, with: storage-clone}]
    order: [*locks-first, {first: storage-clone, then: samba-clone}]

Virtual machines on a cluster file system, after SUSE:
  size: 3
  sbd: true
  resources:
    <<: *gfs2
    vm1: {agent: VirtualDomain, parameters: {config: /mnt/gfs/vm1.xml}, meta: {allow-migrate: true}}
    vm2: {agent: VirtualDomain, parameters: {config: /mnt/gfs/vm2.xml}, meta: {allow-migrate: true}}
  constraints:
    colocation: [*with-locks, {resource: vm1, with: storage-clone}, {resource: vm2, with: storage-clone}]
    order: [*locks-first, {first: storage-clone, then: vm1}, {first: storage-clone, then: vm2}]

MariaDB on DRBD, after LINBIT:
  resources:
    drbd-clone: &drbd {meta: {promotable: true, clone-max: 2, notify: true}, clone: {drbd: {agent: "ocf:linbit:drbd", parameters: {drbd_resource: r0}}}}
    service:
      group:
        fs: {agent: Filesystem, parameters: {device: /dev/drbd/by-res/r0/0, directory: /var/lib/mysql, fstype: ext4}}
        ip: *ip
        db: {agent: mysql, parameters: {datadir: /var/lib/mysql}}
  constraints: &on-drbd
    colocation: [{resource: service, with: drbd-clone, with-role: Promoted}]
    order: [{first: drbd-clone, first-action: promote, then: service, then-action: start}]

NFS on DRBD with a ping rule, after SUSE:
  sbd: true
  resources:
    drbd-clone: *drbd
    ping-clone: {clone: {ping: {agent: "ocf:pacemaker:ping", parameters: {host_list: 192.0.2.1 192.0.2.2, multiplier: 100}}}}
    service: {group: {fs: {agent: Filesystem, parameters: {device: /dev/drbd0, directory: /share, fstype: ext4}}, server: *server, root: *export, ip: *ip}}
  constraints:
    <<: *on-drbd
    location: [{resource: drbd-clone, role: Promoted, rule: not_defined pingd or pingd lt integer 100, score: -INFINITY}]

iSCSI on DRBD, after LINBIT:
  resources:
    drbd-clone: *drbd
    service:
      group:
        block: {agent: portblock, parameters: {ip: 192.0.2.10, portno: 3260, action: block}}
        ip: *ip
        target: {agent: iSCSITarget, parameters: {portals: "192.0.2.10:3260"}}
        lun: {agent: iSCSILogicalUnit, parameters: {path: /dev/drbd0, lun: 0}}
        unblock: {agent: portblock, parameters: {ip: 192.0.2.10, portno: 3260, action: unblock}}
  constraints: *on-drbd

PostgreSQL, after PAF:
  size: 3
  resource-defaults: {resource-stickiness: 10, migration-threshold: 5}
  resources:
    db-clone: {meta: {promotable: true, notify: true}, clone: {db: {agent: pgsqlms, parameters: {pgdata: /var/lib/pgsql/17/data}}}}
    ip: *ip
  constraints:
    colocation: &with-db [{resource: ip, with: db-clone, with-role: Promoted}]
    order:
      - {first: db-clone, first-action: promote, then: ip, then-action: start, symmetrical: false}
      - {first: db-clone, first-action: demote, then: ip, then-action: stop, symmetrical: false}

A SQL Server availability group, after Microsoft:
  size: 3
  resources:
    db-clone: {meta: {promotable: true, notify: true}, clone: {db: {agent: "ocf:mssql:ag", parameters: {ag_name: one}, meta: {failure-timeout: 90s}}}}
    ip: *ip
  constraints:
    colocation: *with-db
    order: [{first: db-clone, first-action: promote, then: ip, then-action: start}]

A SQL Server failover instance, after Microsoft:
  resources:
    instance:
      group:
        fs: {agent: Filesystem, parameters: {device: "192.0.2.5:/sql", directory: /var/opt/mssql/data, fstype: nfs4}}
        ip: *ip
        sql: {agent: "ocf:mssql:fci"}

Lustre's metadata servers on ZFS, after its wiki:
  resources:
    mgs: {group: {mgs-pool: {agent: ZFS, parameters: {pool: mgs}}, mgt: {agent: Filesystem, parameters: {device: mgs/mgt, directory: /lustre/mgt, fstype: lustre}}}}
    mds: {group: {mds-pool: {agent: ZFS, parameters: {pool: mds}}, mdt: {agent: Filesystem, parameters: {device: mds/mdt, directory: /lustre/mdt, fstype: lustre}}}}
  constraints:
    location: [{resource: mgs, node: node1, score: 100}, {resource: mds, node: node2, score: 100}]
    order: [{first: mgs, then: mds, kind: Optional}]

Lustre's object servers in two pairs, after its wiki:
  size: 4
  resources:
    ost0: {agent: Filesystem, parameters: {device: /dev/mapper/ost0, directory: /lustre/ost0, fstype: lustre}}
    ost1: {agent: Filesystem, parameters: {device: /dev/mapper/ost1, directory: /lustre/ost1, fstype: lustre}}
  constraints:
    location:
      - {resource: ost0, node: node1, score: 20, resource-discovery: exclusive}
      - {resource: ost0, node: node2, score: 10, resource-discovery: exclusive}
      - {resource: ost1, node: node3, score: 20, resource-discovery: exclusive}
      - {resource: ost1, node: node4, score: 10, resource-discovery: exclusive}

OpenStack's controllers, after its guide to high availability:
  size: 3
  # With that guide's settings, Redis can wipe its own data.
  warnings: ["redis-promotes-stale:redis", "redis-restarts-in-place:redis"]
  resources:
    ip: *ip
    haproxy-clone: {clone: {haproxy: {agent: "systemd:haproxy"}}}
    galera-clone: {meta: {promotable: true, promoted-max: 3, ordered: true}, clone: {galera: {agent: galera, parameters: {wsrep_cluster_address: "gcomm://node1,node2,node3"}}}}
    redis-clone: {meta: {promotable: true, notify: true, ordered: true, interleave: true}, clone: {redis: {agent: redis}}}
    rabbit-clone: {meta: {ordered: true, interleave: true, notify: true}, clone: {rabbit: {agent: rabbitmq-cluster}}}
    volume: {agent: "systemd:openstack-cinder-volume"}
  constraints:
    colocation: [{resource: ip, with: haproxy-clone}]
    order: [{first: ip, then: haproxy-clone, kind: Optional}]
