/**
 * Mistakes that people have reported, each planted into the cluster of install.md and taken out again.
 * `right` is what a finding has to say to count: the cause and its remedy.
 */
export interface Mistake {
  name: string;
  /** Where it was reported. The lab's agents and services stand in for those of the report. */
  source: string;
  /** Shell lines, for node1 unless they begin with `node2:`. */
  plant: string[];
  remove: string[];
  right: RegExp;
  /** Why the check is not expected to find it. It still counts as missed. */
  knownMiss?: string;
}

const GITHUB = "https://github.com";
const KEEP_HOSTS = "node2: cp /etc/hosts /root/hosts";
const OLD_HOSTS = ["node2: cat /root/hosts >/etc/hosts"];
const REGROUP = "pcs resource group add web address proxy";
const CLONE =
  "pcs resource create db ocf:pacemaker:Stateful op monitor interval=9s role=Promoted op monitor interval=10s promotable";
const SECOND = "pcs resource create second ocf:heartbeat:IPaddr2 ip=10.77.0.101 cidr_netmask=24";
const drop = (...ids: string[]): string => `pcs resource delete ${ids.join(" ")}`;

export const MISTAKES: Mistake[] = [
  {
    name: "ban left by a move",
    source: "https://lists.clusterlabs.org/pipermail/users/2016-March/018855.html",
    plant: ["crm_resource -r web --ban -N node2"],
    remove: ["pcs resource clear web"],
    right: /pcs resource clear web/,
  },
  {
    name: "agent missing on one node",
    source: `${GITHUB}/ClusterLabs/PAF/issues/85`,
    plant: [
      "node2: mv /usr/lib/ocf/resource.d/lab/moody /root/",
      "pcs resource create moody ocf:lab:moody",
    ],
    remove: ["node2: mv /root/moody /usr/lib/ocf/resource.d/lab/", drop("moody")],
    right: /^agent-missing.*node2.*Install/,
  },
  {
    name: "agents updated on one node",
    source: `${GITHUB}/ClusterLabs/resource-agents/issues/1726`,
    plant: ["node2: echo '# newer' >>/usr/lib/ocf/resource.d/heartbeat/IPaddr2"],
    remove: ["node2: sed -i '$d' /usr/lib/ocf/resource.d/heartbeat/IPaddr2"],
    right: /^agent-differs.*node2.*same version/,
  },
  {
    name: "own name is 127.0.1.1",
    source: `${GITHUB}/corosync/corosync/issues/336`,
    plant: [KEEP_HOSTS, "node2: sed 's/^10.77.0.12 /127.0.1.1 /' /root/hosts >/etc/hosts"],
    remove: OLD_HOSTS,
    right: /127\.0\.1\.1.*\/etc\/hosts/,
  },
  {
    name: "/etc/hosts is gone",
    source: `${GITHUB}/clustervision/trinity/issues/318`,
    plant: [KEEP_HOSTS, "node2: rm /etc/hosts"],
    remove: OLD_HOSTS,
    right: /node2: none.*\/etc\/hosts/,
  },
  {
    name: "another key",
    source: `${GITHUB}/minkebox/pimox/issues/2`,
    plant: [
      "node2: cp -p /etc/corosync/authkey /root/ && head -c 256 /dev/urandom >/etc/corosync/authkey",
    ],
    remove: ["node2: cp -p /root/authkey /etc/corosync/"],
    right: /authkey on node2.*Copy/,
  },
  {
    name: "another port on one node",
    source: `${GITHUB}/whamcloud/integrated-manager-for-lustre/issues/916`,
    plant: [
      String.raw`node2: cp /etc/corosync/corosync.conf /root/ && sed -i 's/^totem {/&\ninterface {\nlinknumber: 0\nmcastport: 5505\n}/' /etc/corosync/corosync.conf`,
    ],
    remove: ["node2: cp /root/corosync.conf /etc/corosync/"],
    right: /corosync.conf on node2.*pcs cluster sync/,
  },
  {
    name: "fence device has another name for the node",
    source: `${GITHUB}/MicrosoftDocs/azure-docs/issues/50753`,
    plant: ["pcs stonith update fence-node2 pcmk_host_list=node2.example.com --force"],
    remove: ["pcs stonith update fence-node2 pcmk_host_list=node2"],
    right: /^unfenceable:node2.*fence device/,
  },
  {
    name: "plug that the device does not take",
    source: `${GITHUB}/ClusterLabs/fence-agents/issues/508`,
    plant: ["pcs stonith update fence-node2 plug=1,5"],
    remove: ["pcs stonith update fence-node2 plug="],
    right: /no plug called 1,5/,
  },
  {
    name: "method=cycle",
    source: "https://access.redhat.com/solutions/1990513",
    plant: ["pcs stonith update fence-node2 method=cycle --force"],
    remove: ["pcs stonith update fence-node2 method= --force"],
    right: /method=onoff/,
  },
  {
    name: "fence device failed to start, and is not tried again",
    source: `${GITHUB}/Seagate/cortx-prvsnr/pull/718`,
    plant: [
      "for n in 1 2 3; do crm_attribute -N node$n -l reboot -n 'fail-count-fence-node2#start_0' -v INFINITY; done",
    ],
    remove: [
      "for n in 1 2 3; do crm_attribute -N node$n -l reboot -n 'fail-count-fence-node2#start_0' -D; done",
    ],
    right: /pcs stonith cleanup fence-node2/,
  },
  {
    name: "short stop timeout of a fence device",
    source: `${GITHUB}/Seagate/cortx-prvsnr/pull/600`,
    plant: ["pcs stonith update fence-node2 op stop timeout=2s"],
    remove: ["pcs stonith update fence-node2 op stop timeout=20s"],
    right: /fence-node2 op stop.*timeout=/,
  },
  {
    name: "group with a finite negative colocation",
    source: "https://access.redhat.com/solutions/5374451",
    plant: [
      "for r in b1 b2; do pcs resource create $r ocf:pacemaker:Dummy --group b; done",
      "pcs constraint colocation add b with web score=-5000",
    ],
    remove: [drop("b")],
    right: /colocat/,
    knownMiss: "it does no harm in this cluster",
  },
  {
    name: "the service's disk is full",
    source: `${GITHUB}/ClusterLabs/PAF/issues/188`,
    plant: [
      "pcs resource create data ocf:heartbeat:Filesystem device=tmpfs directory=/mnt/data fstype=tmpfs options=size=8m --group web --wait",
      "mountpoint /mnt/data && ! head -c 9M /dev/zero >/mnt/data/full",
    ],
    remove: [drop("data")],
    right: /\/mnt\/data.*Free/,
  },
  {
    name: "no fencing",
    source: `${GITHUB}/ClusterLabs/pcs/issues/117`,
    plant: ["pcs property set stonith-enabled=false"],
    remove: ["pcs property set stonith-enabled="],
    right: /turn fencing on/,
  },
  {
    name: "notify=true is missing",
    source: `${GITHUB}/ClusterLabs/PAF/issues/171`,
    plant: ["pcs resource create fussy ocf:lab:fussy clone"],
    remove: [drop("fussy")],
    right: /notify=true/,
  },
  {
    name: "error in the service's file on another node",
    source: `${GITHUB}/ClusterLabs/PAF/issues/25`,
    plant: ["node2: echo 'nonsense here' >>/etc/haproxy/haproxy.cfg"],
    remove: ["node2: sed -i '$d' /etc/haproxy/haproxy.cfg"],
    right: /haproxy\.cfg on node2.*Correct/,
  },
  {
    name: "clone colocated with the address",
    source: `${GITHUB}/voxpupuli/puppet-corosync/pull/100`,
    plant: [
      "pcs resource create app ocf:lab:moody clone",
      "pcs constraint colocation add app-clone with web",
    ],
    remove: [drop("app")],
    right: /^clone-follows-one.*Reverse/,
  },
  {
    name: "no order between address and haproxy",
    source: `${GITHUB}/redhat-openstack/astapor/pull/472`,
    plant: [
      "pcs resource ungroup web",
      "pcs constraint colocation add proxy with address id=together",
    ],
    remove: ["pcs constraint delete together", REGROUP],
    right: /^colocation-without-order:proxy.*order that step/,
  },
  {
    name: "promoted role on the wrong side",
    source: `${GITHUB}/centreon/centreon-documentation/pull/2715`,
    plant: [CLONE, SECOND, "pcs constraint colocation add Promoted second with db-clone"],
    remove: [drop("second", "db")],
    right: /^colocation-misses-role.*Colocate it with the promoted role/,
  },
  {
    name: "is-managed=false in the defaults",
    source: "http://www.beekhof.net/blog/2009/why-wont-the-cluster-start-my-services",
    plant: ["pcs resource defaults update is-managed=false"],
    remove: ["pcs resource defaults update is-managed="],
    right: /is-managed=/,
  },
  {
    name: "node left in maintenance",
    source: `${GITHUB}/ClusterLabs/crmsh/issues/2147`,
    plant: ["pcs node maintenance node2"],
    remove: ["pcs node unmaintenance node2"],
    right: /pcs node unmaintenance node2/,
  },
  {
    name: "dummy fence device",
    source: `${GITHUB}/ClusterLabs/PAF/issues/106`,
    plant: [
      "pcs stonith create nothing fence_dummy pcmk_host_list=node2",
      "pcs stonith disable fence-node2",
    ],
    remove: ["pcs stonith enable fence-node2", "pcs stonith delete nothing"],
    right: /fence_dummy.*Replace/,
  },
  {
    name: "standbys without a promotion score",
    source: `${GITHUB}/ClusterLabs/PAF/issues/15`,
    plant: [
      `${CLONE} --wait`,
      'for n in 1 2 3; do crm_resource -r db-clone -W | grep -q "node$n Promoted" || crm_attribute -N node$n -l reboot -n master-db -v -1000; done',
    ],
    remove: [drop("db")],
    right: /^no-failover.*db.*promotion score/,
  },
  {
    name: "address and haproxy are not tied together",
    source: `${GITHUB}/redhat-openstack/astapor/pull/452`,
    plant: ["pcs resource ungroup web"],
    remove: [REGROUP],
    right: /^address-alone:address.*Colocate it/,
  },
];

/** An agent that insists on notifications, and a fence agent that only says yes. */
export const STAND_INS = String.raw`
sed 's/name="moody"/name="fussy"/; s/^case $1 in/[ $1 = meta-data ] || [ $1 = stop ] || [ "$OCF_RESKEY_CRM_meta_notify" = true ] || { echo "ocf-exit-reason:the clone needs notify=true" >\&2; exit 5; }\n&/' \
  /usr/lib/ocf/resource.d/lab/moody >/usr/lib/ocf/resource.d/lab/fussy
sed 's/^ask() {/ask() { return 0;/' /usr/sbin/fence_lab >/usr/sbin/fence_dummy
chmod 755 /usr/lib/ocf/resource.d/lab/fussy /usr/sbin/fence_dummy
`;
