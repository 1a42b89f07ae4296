/** Every kind of file that a cluster stores: made by one version, then opened by another. */
import { ensure } from "../lab/harness/checks.ts";
import { must, on, until } from "../lab/harness/machines.ts";
import { allOnline, rest, VIP } from "../lab/harness/services.ts";

/** Files that never change by themselves. */
const LASTING =
  `/etc/corosync/corosync.conf /etc/corosync/authkey /etc/pacemaker/authkey /etc/default/pacemaker
  /var/lib/pcsd/known-hosts /var/lib/pcsd/pcsd.key /var/lib/pcsd/pcsd.crt /var/lib/pacemaker/cib/cib-*.raw
  $(find /var/lib/pacemaker/pengine -name '*.zst')`.replaceAll("\n", " ");
const CONFIGURATION = "cibadmin -Q -o configuration | grep -v 'dc-version\\|last-lrm-refresh'";
/** That of 0.1.0 cannot read even its own saved inputs. */
const SIMULATE = "/root/new/usr/sbin/crm_simulate";
const RING_ID = "od -An -tu8 /var/lib/corosync/ringid_*";

export async function store(nodes: string[]): Promise<void> {
  must(
    "node1",
    `set -e; pcs resource defaults update resource-stickiness=100
    pcs resource create web systemd:haproxy clone interleave=true
    pcs resource create vip ocf:heartbeat:IPaddr2 ip=${VIP} cidr_netmask=24
    pcs resource create db ocf:pacemaker:Dummy passwd=first-secret fake=1 clone
    pcs constraint colocation add vip with web-clone; pcs constraint order web-clone then vip
    pcs acl role create readers read xpath /cib; pcs alert create path=/bin/true; pcs tag create front vip`,
  );
  await rest("node1");
  must("node1", "muster incident save /root/old.incident");
  for (const node of nodes) {
    must(
      node,
      `set -e; echo PCMK_logpriority=notice >>/etc/default/pacemaker; sha256sum ${LASTING} >/root/sums
      ${CONFIGURATION} >/root/configuration; ${RING_ID} >/root/ring`,
    );
  }
}

export function ensureAllOpens(nodes: string[]): void {
  for (const node of nodes) {
    must(
      node,
      `set -e; sha256sum --quiet -c /root/sums; ${CONFIGURATION} | diff /root/configuration -
      test $(${RING_ID}) -gt $(cat /root/ring); pcs config checkpoint view 3
      for input in $(grep -o '/.*zst' /root/sums | tail -n 3); do ${SIMULATE} -Rx $input; done`,
    );
    const tokens = must(node, "pcs pcsd status");
    ensure(tokens.match(/: Online/g)?.length === nodes.length, `tokens of ${node}: ${tokens}`);
  }
  must("node1", "muster incident save /root/new.incident");
  for (const muster of ["/root/old/usr/sbin/muster", "/root/new/usr/sbin/muster"]) {
    for (const file of ["old", "new"]) {
      const { out } = on("node1", `${muster} incident replay /root/${file}.incident`);
      ensure(
        /[1-9]\d* scheduler runs replayed/.test(out),
        `${muster}, ${file}: ${out.slice(-500)}`,
      );
    }
  }
}

/**
 * A node changes its CIB without quorum, up to a higher version than the others'. Only its file of
 * baselines says that theirs must win; `upgrade` comes between writing and reading it.
 */
export async function ensureGroundsHold(nodes: string[], upgrade: () => void): Promise<void> {
  const set = (value: string): string => `crm_attribute -n cluster-delay -v ${value}`;
  must("node3", "pcs cluster stop");
  must("node1", `${set("61s")} && pcs cluster stop --all`);
  must("node3", "pcs cluster start");
  await until("node3 takes changes", () => on("node3", set("70s")).ok, 90);
  must(
    "node3",
    `${set("71s")}; ${set("72s")}; pcs cluster stop --force; test -s /var/lib/pacemaker/cib/cib.grounds`,
  );
  upgrade();
  must("node1", "pcs cluster start --all --wait=120");
  await until("all are online", () => allOnline("node3", nodes.length), 90);
  const value = must("node3", "crm_attribute -n cluster-delay -Gq").trim();
  ensure(value === "61s", `the change without quorum won: ${value}`);
}
