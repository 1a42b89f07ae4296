# The role knows only the packages of the RPM families.
__ha_cluster_repos: []
__ha_cluster_role_essential_packages: [pcs, openssl]
__ha_cluster_fullstack_node_packages: [corosync, pacemaker, resource-agents]
__ha_cluster_cloud_agents_packages: {}
__ha_cluster_qnet_node_packages: [corosync-qnetd]
__ha_cluster_qdevice_node_packages: [corosync-qdevice, curl, libnss3-tools]
__ha_cluster_sbd_packages: [sbd]
__ha_cluster_services: [corosync, corosync-qdevice, pacemaker]
__ha_cluster_fence_agent_packages_default: [fence-agents-common]
