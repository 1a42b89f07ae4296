# Two nodes with a quorum device on a third machine, and a service.
- hosts: node3
  vars:
    ha_cluster_cluster_present: false
    ha_cluster_qnetd: { present: true }
  roles: [linux-system-roles.ha_cluster]

- hosts: node1,node2
  vars:
    ha_cluster_cluster_name: pair
    ha_cluster_quorum:
      device:
        model: net
        model_options: [{ name: host, value: node3 }, { name: algorithm, value: ffsplit }]
    ha_cluster_resource_defaults:
      meta_attrs: [{ attrs: [{ name: resource-stickiness, value: 100 }] }]
    ha_cluster_resource_primitives:
      - id: fence
        agent: stonith:fence_lab
        instance_attrs: [{ attrs: [{ name: pcmk_host_list, value: node1 node2 }] }]
      - id: address
        agent: ocf:heartbeat:IPaddr2
        instance_attrs: [{ attrs: [{ name: ip, value: 10.77.0.100 }] }]
      - { id: proxy, agent: "systemd:haproxy" }
    ha_cluster_resource_clones: [{ resource_id: proxy }]
    ha_cluster_constraints_colocation:
      - { resource_follower: { id: address }, resource_leader: { id: proxy-clone } }
  roles: [linux-system-roles.ha_cluster]
