#!/usr/bin/env bash
# `muster rolling` with reboots and under faults, and `muster node restore`, while a client uses the service.
# Usage: test/lab/administration/rolling.sh PACKAGE.deb [pair | faults | restore | guards | upgrade OLD.deb]
set -euo pipefail
if (($# == 1)); then
  for part in pair faults restore guards; do "$0" "$1" $part; done
  exit
fi
# shellcheck source=test/lab/harness/machines.sh
. "$(dirname "$0")/../harness/machines.sh" "${1:-}" "${LAB_ID:-rolling}"
export LAB_DEB=${3:-$deb}
examples=$(dirname "$0")/../../../packaging/docs/examples
address=${LAB_NET:-10.77}.0.100 state=${LAB_DIR:-/var/tmp/ha-lab}/run/$LAB_ID
root=$("$lab" rootfs postgres resource-agents postgresql python3 haproxy bzip2 curl)
echo 'systemctl -q disable postgresql; echo hacluster:lab | chpasswd' >"$scratch"
LAB_SETUP=$scratch "$lab" up postgres 3
"$lab" reboots off
trap 'kill $(jobs -p) 2>/dev/null || true; "$lab" down; rm -f "$scratch"' EXIT

everywhere() { for node in $nodes; do on "$node" "$1"; done; }
script() { everywhere "printf '#!/bin/sh\n%s\n' '$1' >/etc/muster/rolling/patch; chmod 755 /etc/muster/rolling/patch"; }
fenced() { awk '$2 == "reboot" || $2 == "off" { print $3 }' "$state/fence.log" | sort -u | xargs; }
boots() { everywhere 'cat /proc/sys/kernel/random/boot_id'; }
is_off() { ! "$lab" leader "$1" >/dev/null; }
power_on() { "$lab" kill "$1"; "$lab" boot "$1"; }
within() { local end=$((SECONDS + $1)); shift; until "$@" >/dev/null 2>&1; do ((SECONDS < end)) || fail "$*"; sleep 1; done; }
says() { # says CODE PATTERN NODE COMMAND
  local code=0
  on "$3" "$4" >"$scratch" 2>&1 || code=$?
  cat "$scratch"
  if ((code != $1)) || ! grep -Eq "$2" "$scratch"; then fail "$4: exit code $code, expected $1 and '$2'"; fi
}
cluster() { # cluster NODES [OPTION]
  nodes=$1
  on node1 "set -e; pcs host auth node1 node2 node3 -u hacluster -p lab; pcs cluster setup c $nodes --start --wait ${2:-}
    pcs property set load-threshold=0%; pcs stonith create fence fence_lab pcmk_host_list='$nodes'
    pcs resource defaults update resource-stickiness=1000" >"$scratch" 2>&1 || fail "$(<"$scratch")"
}
web() {
  on node1 "set -e; pcs resource create address ocf:heartbeat:IPaddr2 ip=$address cidr_netmask=24 --disabled
    pcs resource create proxy systemd:haproxy --disabled; pcs resource group add web address proxy
    pcs constraint location web prefers node1=50; pcs resource enable address proxy; crm_resource --wait"
}
served() { "$lab" net timeout 2 bash -c "</dev/tcp/$address/80"; }
arbitrator() {
  on node3 'pcs qdevice setup model net --enable --start'
  on node1 'pcs quorum device add model net host=node3 algorithm=ffsplit'
}
wipe() {
  "$lab" kill "$1"
  umount "$state/$1/root"
  rm -rf "${state:?}/$1/upper" "${state:?}/$1/work"
  "$lab" boot "$1"
}
sql() { "$lab" net env PGCONNECT_TIMEOUT=2 timeout 20 chroot "$root" /usr/lib/postgresql/17/bin/psql "host=$address user=postgres sslmode=disable tcp_user_timeout=2000" -qAtc "$1"; }
postgres() {
  everywhere "printf '%s\n' \"listen_addresses = '*'\" 'wal_keep_size = 256MB' 'shared_buffers = 16MB' 'wal_receiver_timeout = 5s' 'ssl = off' \
      \"cluster_name = '\$(uname -n)'\" >/etc/postgresql/17/main/conf.d/lab.conf
    printf '%s trust\n' 'local all all' 'host all,replication all samenet' >/etc/postgresql/17/main/pg_hba.conf"
  on node1 'pg_ctlcluster 17 main start; psql -qU postgres -c "create user replicator replication; create table written (n int)"'
  for node in ${nodes#node1}; do
    on "$node" 'rm -r /var/lib/postgresql/17/main; runuser -u postgres -- pg_basebackup -N -c fast -h node1 -U replicator -D /var/lib/postgresql/17/main'
  done
  sed "/^  pdu:/,/^$/d; s/192.0.2.54/$address/; s/node_list: .*/node_list: $nodes/" "$examples/database.yaml" | on node1 'cat >/root/database.yaml'
  on node1 'pg_ctlcluster 17 main stop; muster apply --yes /root/database.yaml >/dev/null'
  for node in $nodes; do
    sed "s/192.0.2.54/$address/" "$examples/rejoin-postgres" | on "$node" 'cat >/etc/muster/rolling/patch; chmod 755 /etc/muster/rolling/patch'
  done
  within 180 sql 'select 1'
  for node in $nodes; do on node1 "muster node can-stop $node --wait 120"; done
}
start_writing() {
  for ((n = 1; ; n++)); do
    if primary=$(sql "insert into written values ($n) returning current_setting('cluster_name')" 2>/dev/null); then echo "$n $EPOCHREALTIME $primary"; fi
    sleep 0.2
  done >"$state/written" &
  client=$!
}
judge_writes() { # judge_writes LEAST_MOVES
  local count lost moves
  count=$(wc -l <"$state/written")
  within 60 awk "END { exit NR <= $count }" "$state/written"
  kill $client
  lost=$(comm -23 <(cut -d' ' -f1 "$state/written" | sort) <(sql 'select n from written' | sort) | wc -l)
  moves=$(($(cut -d' ' -f3 "$state/written" | uniq | wc -l) - 1))
  echo "$(wc -l <"$state/written") writes, $lost lost, $moves moves; pauses above 2 s:$(awk 'NR > 1 && $2 - t > 2 { printf " %.1f", $2 - t } { t = $2 }' "$state/written")"
  ((lost == 0 && moves >= $1 && moves <= 2)) || fail "writes were lost, or the primary moved $moves times"
}
reboot_under_writes() {
  local before
  before=$(boots)
  start_writing
  # A container that reboots only ends, so this loop stands in for the firmware.
  while sleep 1; do for node in $nodes; do if is_off "$node"; then power_on "$node"; fi; done; done &
  on node1 'muster rolling reboot --run patch --yes --wait 180' || true
  within 900 on node1 'muster rolling status; test $? -le 1'
  says 0 'has finished' node1 'muster rolling status'
  judge_writes 1
  [[ -z $(fenced) ]] || fail "fenced: $(fenced)"
  [[ -z $(boots | grep -Fx "$before") ]] || fail "a node was not rebooted"
  on node1 'muster diff /root/database.yaml && ! muster export --with-state | grep rolling'
}

case $2 in
pair)
  cluster 'node1 node2'
  arbitrator
  postgres
  reboot_under_writes
  ;;
faults)
  cluster 'node1 node2 node3' --enable
  postgres
  start_writing
  says 2 'does not exist' node1 'muster rolling reboot --run missing --yes'
  script 'exit 100'
  says 1 'failed on node2: exit code 100' node1 'muster rolling reboot --run patch --yes --wait 30'
  says 2 'another run' node3 'muster rolling restart --yes'
  script 'touch /lab/patching; sleep 25'
  on node2 'sed -i /sleep/d /etc/muster/rolling/patch'
  says 1 'node2 has not returned' node1 'muster rolling resume'
  power_on node2
  before=$(boots | sed 2d)
  { within 180 test -e "$state/fence/patching"; "$lab" kill node2; } &
  says 1 'node2 (has left|was fenced)' node1 'muster rolling resume'
  nodes='node1 node3'
  [[ $(boots) == "$before" ]] || fail "a further node was taken down"
  within 60 sql 'select 1'
  says 0 'node3, now online$' node1 'muster rolling cancel'
  says 1 'no quorum' node1 'crm_resource --wait --timeout 120s; muster node can-stop node3 --wait 5'
  power_on node2
  on node1 'muster node can-stop node3 --wait 120 --save /root/health'
  says 0 'has finished' node1 'muster rolling restart node3 --yes'
  on node1 'muster node recovered /root/health --wait 60'
  judge_writes 0
  ;;
restore)
  cluster 'node1 node2' --enable
  arbitrator
  web
  on node1 'pcs node attribute node2 rack=7; pcs config backup /lab/saved'
  "$lab" kill node2
  until_so 'crm_mon -1 | grep -q "OFFLINE:.*node2"'
  wipe node2
  says 1 'pcs host auth node2' node1 'muster node restore node2'
  says 0 'node2 is restored' node1 '{ sleep 3; echo lab; } | script -qec "muster node restore node2 --start" /dev/null'
  within 30 on node2 'pcs quorum status | grep -Eq "Total votes: +3"'
  says 0 'rack=7' node2 'pcs pcsd status && pcs node attribute'
  "$lab" kill node1
  wipe node2
  wipe node1
  on node1 'set -e; pcs host auth node1 node2 -u hacluster -p lab; pcs config restore /lab/saved.tar.bz2
    pcs cluster enable --all; pcs cluster start --all --wait; pcs pcsd status node3'
  for pair in node1:node2 node2:node1; do
    if is_off "${pair#*:}"; then power_on "${pair#*:}"; fi
    on "${pair%:*}" "muster node can-stop ${pair%:*} --wait 90"
    "$lab" kill "${pair%:*}"
    within 90 on "${pair#*:}" "crm_mon -1 | grep -q OFFLINE"
    within 90 served
    echo "the restored pair has survived the loss of ${pair%:*}"
  done
  ;;
guards)
  cluster 'node1 node2'
  web
  on node1 'pcs resource create broken ocf:pacemaker:Dummy passwd=hidden-word op monitor interval=1s on-fail=stop --disabled
    pcs constraint location broken prefers node2; pcs resource enable broken; crm_resource --wait'
  everywhere 'useradd viewer; echo viewer:lab | chpasswd'
  on node1 'muster access add-reader viewer'
  token=$(on node1 "curl -sk https://node1:2224/remote/auth -d username=viewer -d password=lab")
  get="curl -sk --oauth2-bearer $token -w '%{http_code}' https://node1:2224"
  for path in / /metrics /api/v1/{cluster,export,timeline,resources/broken/explain}; do
    answer=$(on node1 "$get$path")
    [[ $answer == *200 && $answer != *hidden-word* ]] || fail "a reader gets from $path: $answer"
  done
  says 0 '403$' node1 "$get/api/v1/cib"
  says 1 'Error' node1 'runuser -u viewer -- pcs resource config'
  for closing in --lock '--unlock --expiredate 1'; do says 0 '401$' node1 "usermod $closing viewer; sleep 6; $get/api/v1/cluster"; done
  says 0 'node1: 1 revoked' node2 'muster access list && muster access revoke viewer'
  # A node that is added and not started is not fenced when another joins.
  on node2 'cp /etc/corosync/corosync.conf /root'
  on node1 'pcs cluster node add node3 && pcs cluster stop node2 --force && pcs cluster start node2 --wait'
  says 0 'OFFLINE: . node3' node1 'timeout 30 crm_resource --wait; crm_mon -1'
  on node1 'pcs cluster start node3 --wait; pcs resource move broken node2; crm_resource --wait'
  # A cleanup reaches a failure on a node that is off.
  on node2 'rm /run/Dummy-broken.state; sleep 3; crm_resource --wait; pcs cluster stop'
  says 0 'broken.*Stopped' node1 'crm_resource --wait; crm_mon -1r'
  says 0 'broken.*Started' node1 'pcs resource cleanup broken; sleep 1; crm_resource --wait; crm_mon -1r'
  # A node with an outdated file leaves, and is restored.
  on node2 'cp /root/corosync.conf /etc/corosync; systemctl start --no-block pacemaker'
  within 30 on node2 'journalctl -u corosync | grep "muster node restore node2"'
  says 0 'node2 is restored' node1 'muster node restore node2 --start'
  on node2 "pcs cluster stop; head -c 256 /dev/urandom >/etc/corosync/authkey; pcs cluster start"
  within 30 on node2 "journalctl -u corosync | grep \"has another key\""
  says 0 'node2 is restored' node1 'muster node restore node2 --start'
  [[ -z $(fenced) ]] || fail "fenced: $(fenced)"
  ;;
upgrade)
  cluster 'node1 node2 node3' --enable
  web
  cp "$deb" "$state/fence/new.deb"
  upgrade() { on "$1" 'set -e; pcs node standby --wait; dpkg -i --force-unsafe-io /lab/new.deb; pcs cluster stop; pcs cluster start --wait; pcs node unstandby'; }
  upgrade node2
  on node2 'pcs constraint location web prefers node2=40'
  for pair in node1:node2 node2:node1; do
    "$lab" kill "${pair%:*}"
    within 90 on "${pair#*:}" "crm_mon -1 | grep -q OFFLINE"
    within 90 served
    says 0 "${pair#*:}" node3 'crm_resource -r address --locate'
    power_on "${pair%:*}"
    until_so 'pcs status nodes | grep -q "Online: node1 node2 node3"'
  done
  upgrade node3
  upgrade node1
  served
  on node1 'muster check >/root/check; ! grep daemon-outdated /root/check'
  ;;
*) fail "there is no part '$2'" ;;
esac
echo "rolling.sh $2: passed"
