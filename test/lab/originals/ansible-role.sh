#!/usr/bin/env bash
# Ansible's ha_cluster role (linux-system-roles/ha_cluster), run over ssh from a machine of its own.
# Usage: [LAB_DEB="PACKAGE.deb …"] test/lab/originals/ansible-role.sh STACK NODES ROLE_FOLDER PLAYBOOK…
# A playbook is one of the role's tests: cluster_basic runs tests/tests_cluster_basic.yml on one node, cluster_basic@all
# on all. Those for one node run last, side by side. `twice` runs ansible/pair.yml twice on three nodes, prints what the
# second run changed, and fails if that restarted a service.
# The role's tasks stay as they are. It gets package names for Debian, and its tests get Debian's log path.
set -uo pipefail
here=$(dirname "$(readlink -f "$0")")
stack=${1:?the stack} count=${2:?the number of nodes} role=${3:?the folder of the role}
shift 3
lab=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../machines/lab
missing=$("$lab" needs 2>&1) || { echo "SKIPPED: $missing"; exit 0; }
export LAB_ID=${LAB_ID:-musteransible} LAB_QUIET=1
logs=${LAB_DIR:-/var/tmp/ha-lab}/results/ansible-$stack
work=$(mktemp -d)
trap 'rm -rf "$work"; [[ -n ${KEEP:-} ]] || "$lab" down' EXIT
mapfile -t nodes < <(seq -f node%g "$count")
on() { "$lab" exec "$1" "$2" </dev/null; }

# The nodes have no network. The tests remove and install packages, so apt gets a folder with ours.
make_repository() {
  mkdir "$work/debs"
  for deb in ${LAB_DEB:-}; do
    ln -s "$(readlink -f "$deb")" "$work/debs/"
    printf '%s\nFilename: ./%s\nSize: %s\nSHA256: %s\n\n' "$(dpkg-deb -f "$deb")" "${deb##*/}" \
      "$(stat -Lc %s "$deb")" "$(sha256sum <"$deb" | cut -d' ' -f1)"
  done >"$work/debs/Packages"
}

start_machines() {
  local packages="openssh-server python3-apt libxml2-utils libnss3-tools fence-agents-kdump"
  [[ $stack != reference ]] || { unset LAB_DEB; packages+=" corosync-qnetd"; }
  ssh-keygen -q -t ed25519 -N "" -f "$work/key"
  cat >"$work/setup" <<END
set -e
echo '$(cat /etc/resolv.conf)' >/etc/resolv.conf
NEEDRESTART_SUSPEND=1 apt-get -qq -y --no-install-recommends install $packages >/dev/null
rm -f /etc/resolv.conf /var/lib/apt/lists/*_* /etc/apt/apt.conf.d/docker-clean
echo 'deb [trusted=yes] file:/srv/debs ./' >/etc/apt/sources.list
printf '[Service]\nExecStart=/bin/sleep infinity\n' >/etc/systemd/system/crond.service
systemctl -q disable corosync-qnetd
mkdir -p /root/.ssh /srv/debs
echo '$(cat "$work/key.pub")' >/root/.ssh/authorized_keys
END
  # Mitogen keeps one Python process on each node, which saves most of the CPU time.
  "$lab" rootfs ansible ansible-core ansible-mitogen openssh-client openssl python3-apt >/dev/null || return
  LAB_SETUP=$work/setup "$lab" up "$stack" "$count" && controller=$("$lab" add ansible) || return
  make_repository
  for node in "${nodes[@]}"; do
    tar -C "$work/debs" -ch . | "$lab" exec "$node" 'tar -C /srv/debs -x && apt-get -qq update'
  done
}

prepare_controller() {
  cp -a "$role" "$work/role"
  cp "$here/ansible/Debian.yml" "$work/role/vars/"
  cp "$here/ansible/pair.yml" "$work/role/tests/"
  sed -i s,/var/log/cluster/corosync.log,/var/log/corosync/corosync.log, "$work"/role/tests/*.yml
  cat >"$work/role/ansible.cfg" <<END
[defaults]
strategy = mitogen_linear
strategy_plugins = /usr/lib/python3/dist-packages/ansible_mitogen/plugins/strategy
interpreter_python = /usr/bin/python3
host_key_checking = false
timeout = 120
deprecation_warnings = false
END
  "$lab" put "$controller" "$work/role" /role
  "$lab" put "$controller" "$work/key" /root/.ssh/id_ed25519
  # Mitogen does not follow relative imports in a role's own library, but does in Ansible's.
  on "$controller" 'mv /role/module_utils/* /usr/lib/python3/dist-packages/ansible/module_utils/'
  # The role names this module of another collection. Only SBD would call it, which containers cannot run.
  on "$controller" 'install -D /dev/null /usr/share/ansible/collections/ansible_collections/community/general/plugins/modules/modprobe.py'
}

play() { # FILE LOG NODE…
  local settings='{"ha_cluster_manage_firewall":false,"ha_cluster_manage_selinux":false,"ha_cluster_hacluster_password":"lab"}'
  # A test for one node calls it localhost, so each needs its address.
  local inventory=/tmp/hosts-$3
  printf '%s\n' "${@:3}" | sed 's/.*/& ansible_host=&/' | "$lab" exec "$controller" "cat >$inventory"
  on "$controller" "cd /role && timeout 1200 ansible-playbook -i $inventory -e '$settings' tests/$1" >"$logs/$2.log" 2>&1
}

twice() {
  local started="systemctl show -P InvocationID corosync corosync-qdevice pacemaker haproxy" before
  play pair.yml twice "$@" && on node1 'pcs status wait 120' >/dev/null 2>&1 || return
  before=$(on node1 "$started")
  play pair.yml twice "$@" || return
  awk '/^TASK/ { task = $0; gsub(/^[^:]*: |\] \**$/, "", task) } /^changed:/ { print "changed", $2, task }' "$logs/twice.log" | sort -u
  [[ $(on node1 "$started") == "$before" ]] || { echo "the second run restarted services"; return 1; }
  on node1 'pcs quorum device status' | grep -q 'State:.*Connected' && "$lab" net curl -fsm 5 -o /dev/null http://10.77.0.100/
}

check() { # PLAYBOOK NODE…
  local name=$1 node
  shift
  if [[ $name == twice ]]; then twice "$@"; else play "tests_${name%@all}.yml" "$name" "$@"; fi
  if [[ $? == 0 ]]; then echo "ok      $stack $name"; else
    touch "$work/failed"
    echo "FAILED  $stack $name: $(grep -E '^(fatal|failed|\[ERROR)' "$logs/$name.log" | tail -1 | cut -c1-300)"
    echo "        log: $logs/$name.log"
  fi
  # The role authenticates no node if the first still has its tokens.
  for node in "$@"; do on "$node" 'pcs cluster destroy --yes; pcs qdevice destroy net --force; pcs host deauth' >/dev/null 2>&1; done
}

mkdir -p "$logs"
start_machines && prepare_controller || exit 2
single=()
for name in "$@"; do
  if [[ $name == twice || $name == *@all ]]; then check "$name" "${nodes[@]}"; else single+=("$name"); fi
done
# The node that makes a playbook's folder first runs it.
for node in "${nodes[@]}"; do
  for name in "${single[@]}"; do mkdir "$work/taken.$name" 2>/dev/null && check "$name" "$node"; done &
done
wait
[[ ! -e $work/failed ]]
