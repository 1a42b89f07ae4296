#!/bin/bash
# Tries both promises of a release to an earlier one:
#   1. what a program could use of the earlier release (names, options, output, exit codes, routes) keeps working;
#   2. what the earlier release stored opens, whole, in the later one.
#
#   OLD=<dist of the earlier release> BIN=<dist of the later one> test/upgrade/promises.sh
#
# NET, PORT: the sandbox's addresses (66, 5660; pcsd takes PORT+1). KEEP=<folder>: keep all answers there.
# PARTS: some of "surface files live" (all). Needs python3 and curl. Uses a sandbox and files only.
# An answer counts as kept when the exit code is the same and standard output is the same (text), or has every
# field that it had, with the same value (JSON, XML). Standard error is for people and is not compared.
# With OLD the same as BIN, nothing may differ: that tests this script.
# Differences that are corrections stand in ACCEPTED, with the pair of versions that they are for.
# All those made since the earlier release hold.
# So do six breaks of 0.2.0, which cannot be undone without breaking the releases since.
# Exit code 0 only if nothing else differs. The last line is the figure.
set -u
: "${OLD:?the dist folder of the earlier release}" "${BIN:?the dist folder of the later release}"
OLD=$(realpath "$OLD") BIN=$(realpath "$BIN") NET=${NET:-66} PORT=${PORT:-5660} PARTS=${PARTS:-surface files live}
W=$(mktemp -d) && mkdir -p "$W"/{old,new} || exit 2
export MUSTER_SANDBOX=$W/sb TZ=UTC LC_ALL=C.UTF-8 W NET PORT
pcsd_pid=
end_pcsd() { [ -z "$pcsd_pid" ] || { kill "$pcsd_pid"; wait "$pcsd_pid"; } 2>/dev/null; pcsd_pid=; }
finish() {
  end_pcsd; "$BIN/muster" sandbox down >/dev/null 2>&1
  [ -z "${KEEP:-}" ] || { mkdir -p "$KEEP" && cp -a "$W"/. "$KEEP"; }
  rm -rf "$W"
}
trap finish EXIT
trap 'exit 2' INT TERM
dist() { if [ "$1" = old ]; then echo "$OLD"; else echo "$BIN"; fi; }
die() { echo "cannot go on: $*"; exit 2; }
has() { [[ " $PARTS " == *" $1 "* ]]; }

# versions <tab> a pattern for the command <tab> why the later answer is the right one
cat >"$W/ACCEPTED" <<'END'
0.1.0>0.2.0	^cibadmin -C -o resources$	the original's exit code
0.1.0>0.2.0	^crm_resource .* --recursive	it follows colocations, as the original does
0.1.0>0.2.0	^crm_node -p	no space at the end, as the original
0.1.0>0.2.0	^attrd_updater -n (nothing -Q|load -Q -N)	the original's exit codes
0.1.0>0.2.0	^crm_resource -r app --fail	the failure was not counted
0.1.0>0.2.0	^pcs .*resource explain	wrong reasons, and advice that had no effect
0.1.0>0.2.0	 --dry-run$	actions stood in a wrong order, and bookkeeping stood among them
0.2.0>0.3.0	^pcs .*resource explain	wrong or missing causes; plain words
0.2.0>0.3.0	^(crmadmin -S|stonith_admin --history).*xml	the XML did not fit the schema of the original
0.2.0>0.3.0	cluster.status.plaintext	the last change names its program
0.2.0>0.3.0	/capabilities	a capability was announced that never worked
0.2.0>0.3.0	^pcs node standby node1 --dry-run$	our own prose was reworded
0.1.0>0.2.0	status-full-cluster-status-plaintext	changes through pcsd were put down to root, not to the caller
0.1.0>0.2.0	^crm_resource -r app -p fake -v ''	A BREAK that later releases rely on: an empty value is refused, as by the original
0.1.0>0.2.0	^pcs resource restart app node1$	A BREAK that later releases rely on: a node is refused for a plain resource, as by the original
0.1.0>0.2.0	^pcs cluster cib \S+/folder-	A BREAK that later releases rely on: a missing folder is not created, as by the original
0.1.0>0.2.0	^SHELL=/bin/sh crm_shadow --create asked	A BREAK that later releases rely on: it opens a shell, as the original does
0.1.0>0.2.0	^for run in first second; do muster sandbox up	A BREAK that later releases rely on: a killed sandbox keeps its configuration
0.1.0>0.2.0	^muster incident replay \S+ \| grep -qE	A BREAK that later releases rely on: the text has another layout
0.3.0>0.4.0	^pcs resource explain (app|spare)$	advice says what it would move, and deletes no designed constraint
0.4.0>0.5.0	^pcs .*resource explain (app|spare|db --node node2)$	advice designs no constraint, and names the plain steps beside another obstacle
0.4.0>0.5.0	^crm_resource --list-agents ocf:muster$	the list has one more agent, postgresql
0.5.0>0.6.0	^echo scope: \| muster diff -$	an empty scope was taken for the whole cluster, which --prune would empty
0.7.0>0.8.0	^crm_resource --list-agents ocf:muster$	the list has two more agents, balancer-port and provider-address
END

# ask AGE KIND: runs each line of standard input, and keeps its answer. KIND begins the answers' names.
ask() {
  local n=0 line to
  while IFS= read -r line; do
    [[ -z $line || $line == \#* ]] && continue
    printf -v to '%s/%s/%s-%03d' "$W" "$1" "$2" $((++n))
    printf '%s\n' "$line" >"$to.cmd"
    PATH=$(dist "$1")/bin:$PATH timeout 90 bash -c "$line" >"$to.out" 2>"$to.err" </dev/null
    echo $? >"$to.rc"
  done
}
# on AGE NODE COMMAND...: as on that node of the sandbox, with the tools of that age.
on() { local age=$1 node=$2; shift 2; MUSTER_ROOT=$W/sb/$node PATH=$(dist "$age")/bin:$PATH "$@"; }
rest() { on "$1" node1 crm_resource --wait --timeout 30s >/dev/null 2>&1; }
online() {
  for _ in $(seq 120); do
    on "$1" node1 crm_mon -1 2>/dev/null | grep -q "Online: \[ $2 \]" && { rest "$1"; return 0; }
    sleep 0.5
  done
  die "the sandbox of the $1 release has not got '$2' online"
}
# must WHAT COMMAND...: one check of the second promise.
must() { local what=$1; shift; if "$@" >"$W/said" 2>&1; then echo "ok	$what"; else echo "NO	$what	$(tail -n 3 "$W/said" | tr '\n\t' '  ' | cut -c1-300)"; fi >>"$W/stored"; }

CONFIGURE='pcs property set stonith-enabled=true cluster-recheck-interval=10min
pcs stonith create fence fence_sandbox pcmk_host_list="node1 node2 node3" --force
pcs resource defaults update resource-stickiness=100
pcs resource op defaults update timeout=30s
pcs resource create ip ocf:pacemaker:Dummy fake=one passwd=first-secret op monitor interval=60s
pcs resource create app ocf:pacemaker:Dummy fake="two words" meta migration-threshold=3
pcs resource group add shop ip app
pcs resource create cache ocf:pacemaker:Dummy clone interleave=true
pcs resource create db ocf:pacemaker:Stateful promotable
pcs resource create spare ocf:pacemaker:Dummy --disabled
pcs constraint location shop prefers node1=500
pcs constraint location fence prefers node1=500
pcs constraint location db-clone rule role=Promoted score=500 "#uname eq node1"
pcs constraint location db-clone rule role=Promoted score=200 "#uname eq node2"
pcs constraint location spare rule score=-INFINITY "not_defined site"
pcs constraint order promote db-clone then shop
pcs constraint colocation add shop with cache-clone
pcs constraint order set cache-clone spare sequential=false
pcs constraint ticket add gate spare loss-policy=stop
pcs node attribute node1 site=north
pcs node utilization node1 cpu=4
pcs resource utilization app cpu=1
pcs tag create front ip app
pcs stonith level add 1 node3 fence
pcs acl role create readers read xpath /cib
pcs acl user create reader readers
pcs alert create id=note path=/bin/true options a=b
pcs alert recipient add note value=somebody id=note-r'

# ---- 1a: names, options, verbs, agents' parameters -------------------------------------------------
surface() {
  local d; d=$(dist "$1")
  {
    ls "$d/bin" | sed 's/^/name /'
    # Since 0.6.0, --help fits on one screen, and 'muster help' has the whole list. Since 0.8.0, 'muster help all' has it.
    { "$d/muster" --help; "$d/muster" help; "$d/muster" help all | sed -n '/^Own commands:/,$p'; } 2>/dev/null | sed -nE 's/^  ([a-z][a-z_-]+)  .*/command \1/p'
    for tool in $(ls "$OLD/bin"); do
      case $tool in
        muster | pcs | pcsd | pacemakerd | pacemaker-remoted | corosync) continue ;;
        corosync-*) flag=-h ;;
        *) flag=--help-all ;;
      esac
      { timeout 10 "$d/bin/$tool" $flag || timeout 10 "$d/bin/$tool" --help; } 2>&1 </dev/null |
        sed -nE 's/^\s+(-[^ ]+( -[^ ]+)*).*/\1/p' | grep -oE -- '-[A-Za-z0-9?-]+' | sed "s/^/option $tool /"
    done
    for face in sandbox incident; do "$d/muster" $face --help | sed -nE "s/^  ([a-z][a-z-]*) .*/verb $face \1/p; s/^ +(--[a-z-]+) .*/option $face \1/p"; done
    for noun in resource stonith cluster constraint property acl alert tag node config status booth qdevice host client pcsd dr quorum; do
      "$d/bin/pcs" $noun --help 2>&1 | grep -E '^    [a-z\[]' >"$W/$1/help"
      sed -E 's/^    //; s/[[<(].*//; s/ --.*//; s/ *$//; s/^(.* )?([a-z-]+) \| ([a-z-]+)$/\1\2\n\1\3/' "$W/$1/help" | sed "s/^/verb pcs $noun /"
      grep -oE -- '--[a-z_-]+' "$W/$1/help" | sed "s/^/option pcs $noun /"
    done
    "$d/bin/pcs" --version --full | tail -n 1 | tr ' ' '\n' | sed 's/^/capability /'
    for agent in $("$OLD/muster" agent list ocf | grep -oE '^ocf:[^ ]+') stonith:fence_sandbox; do
      "$d/muster" agent "$agent" meta-data 2>/dev/null | tr -d '\n' | sed 's/<parameter /\n&/g; s/<action /\n&/g' |
        sed -nE "s/^<parameter name=\"([^\"]+)\".*<content [^>]*default=\"([^\"]*)\".*/parameter $agent \1 = \2/p
          s/^<parameter name=\"([^\"]+)\".*/parameter $agent \1/p; s/^<action name=\"([^\"]+)\".*/action $agent \1/p"
    done
  } | sort -u >"$W/$1/surface"
}

# ---- 1b: changes of a CIB in a file ----------------------------------------------------------------
# Each begins with the same file. The answer is the output, and then the configuration.
file_changes() {
  sed 's|.*|cp $W/stored.xml $CIB_file; &; code=$?; cp $CIB_file $W/after; sed -n "/<configuration/,/<\\/configuration/p" $CIB_file \| grep -v last-lrm; exit $code|' <<'END'
pcs -f $CIB_file resource create new ocf:pacemaker:Dummy fake=x op monitor interval=5s meta priority=2
pcs -f $CIB_file resource create new ocf:pacemaker:Stateful promotable notify=true
pcs -f $CIB_file resource create new ocf:heartbeat:IPaddr2 ip=192.0.2.7 cidr_netmask=24 --group shop --before app
pcs -f $CIB_file resource create new ocf:muster:process command="/bin/sleep 9"
pcs -f $CIB_file resource create new ocf:pacemaker:ping host_list=192.0.2.1 clone
pcs -f $CIB_file resource create ip ocf:pacemaker:Dummy
pcs -f $CIB_file resource create new ocf:pacemaker:Dummy nothing=1
pcs -f $CIB_file resource update app fake=three op monitor interval=20s
pcs -f $CIB_file resource meta shop target-role=Stopped
pcs -f $CIB_file resource delete app
pcs -f $CIB_file resource disable front
pcs -f $CIB_file resource enable spare
pcs -f $CIB_file resource unmanage shop --monitor
pcs -f $CIB_file resource ban shop node2
pcs -f $CIB_file resource move-with-constraint shop node2
pcs -f $CIB_file resource clone spare
pcs -f $CIB_file resource unclone cache
pcs -f $CIB_file resource ungroup shop
pcs -f $CIB_file resource op add app monitor interval=77s OCF_CHECK_LEVEL=10
pcs -f $CIB_file resource bundle create box container podman image=none network control-port=3122
pcs -f $CIB_file constraint location app avoids node3
pcs -f $CIB_file constraint location app rule score=5 "date gt 2020-01-01 and site eq north"
pcs -f $CIB_file constraint colocation add spare with Promoted db-clone score=50
pcs -f $CIB_file constraint delete location-shop-node1-500
pcs -f $CIB_file property set no-quorum-policy=freeze maintenance-mode=true
pcs -f $CIB_file property set nothing=1
pcs -f $CIB_file node standby node2
pcs -f $CIB_file node maintenance --all
pcs -f $CIB_file stonith update fence pcmk_delay_max=5s
pcs -f $CIB_file stonith level clear
pcs -f $CIB_file acl enable
pcs -f $CIB_file acl permission add readers write id app
pcs -f $CIB_file alert update note meta timeout=5s
pcs -f $CIB_file tag update front remove ip
pcs -f $CIB_file cluster node add-remote far 192.0.2.9
cibadmin -C -o resources -X '<primitive id="new" class="ocf" provider="pacemaker" type="Dummy"/>'
cibadmin -C -o resources -X '<primitive id="spare" class="ocf" provider="pacemaker" type="Dummy"/>'
cibadmin -M -X '<nvpair id="app-instance_attributes-fake" value="4"/>'
cibadmin -D -X '<rsc_location id="location-shop-node1-500"/>'
cibadmin -C -o resources -X '<nonsense id="x"/>'
cibadmin -C -o resources
crm_attribute -n cluster-delay -v 70s
crm_attribute -N node2 -n site -v south
crm_attribute -N node1 -n site -D
crm_resource -r app -p fake -v five
crm_resource -r app -p fake -v ''
crm_resource -r app -m -p is-managed -v false
crm_resource -r shop -m -p priority -v 5 --recursive
crm_resource -r app -d fake
crm_resource -r shop --ban -N node1
crm_resource -r shop --move -N node3
crm_resource -r shop --clear
crm_standby -N node2 -v on
crm_ticket -t gate --grant --force
END
}

# ---- 1c: questions to a running cluster, then changes of it ----------------------------------------
questions() { cat <<'END'
pcs status
pcs status --full
pcs status xml
pcs status nodes
pcs status resources
pcs status corosync
pcs status query resource ip is-state started
pcs status query resource shop get-members
pcs status query resource spare is-state started
pcs config
pcs resource
pcs resource config
pcs resource config --output-format=json
pcs resource config --output-format=cmd
pcs resource config nothing
pcs resource defaults
pcs resource defaults config --output-format=json
pcs resource op defaults config --output-format=json
pcs resource failcount show
pcs resource relations shop
pcs resource group list
pcs resource standards
pcs resource utilization
pcs resource explain app
pcs -f $W/stored.xml resource explain db --node node2
pcs resource explain spare
pcs resource disable app --simulate
pcs resource disable app --dry-run
pcs node standby node1 --dry-run
pcs resource delete spare --dry-run
pcs constraint --full
pcs constraint config --output-format=json
pcs constraint config --output-format=cmd
pcs constraint ref shop
pcs property
pcs property config --output-format=json
pcs property config --all
pcs property defaults
pcs stonith
pcs stonith config --output-format=json
pcs stonith level
pcs stonith history
pcs node attribute
pcs node utilization
pcs tag config --output-format=json
pcs acl
pcs alert
pcs quorum
pcs quorum status
pcs cluster config --output-format=json
pcs cluster corosync
pcs cluster verify --full
pcs cluster cib scope=resources
echo scope: | muster diff -
pcs config checkpoint view 5
pcs config checkpoint diff 5 9
pcs --version
crm_mon -1
crm_mon -1rfA
crm_mon -1 --group-by-node
crm_mon -1 --brief
crm_mon -1 -c -L
crm_mon --output-as=xml --include=all
crm_resource --list
crm_resource --list-raw
crm_resource --list --output-as=xml
crm_resource -r app --locate
crm_resource -r db-clone --locate --output-as=xml
crm_resource -r app -g fake
crm_resource -r app -g nothing
crm_resource -r app -m -g migration-threshold
crm_resource -r app --query-xml
crm_resource -r shop --constraints
crm_resource -r spare --why
crm_resource -r nothing --locate
crm_resource -r app --digests -N node1 --output-as=xml
crm_resource --list-standards
crm_resource --list-agents ocf:muster
crm_resource -r app --force-check
crm_attribute -n cluster-recheck-interval -G
crm_attribute -n nothing -G
crm_attribute -n nothing -Gq -d fallback
crm_attribute -N node1 -n site -G --output-as=xml
crm_failcount -r app -G
crm_standby -G
crm_node -l
crm_node -n
crm_node -i
crm_node -q
crm_node -p
crmadmin -N
crmadmin -S node1 --output-as=xml
crm_ticket --info
crm_verify -L
crm_verify -L --output-as=xml
crm_simulate -sx $W/stored.xml
crm_simulate -LS --node-down node1
crm_simulate -LR --output-as=xml
crm_error 105
crm_error -X 105 --name
cibadmin -Q -o constraints
cibadmin -Q --xpath '//primitive[@id="ip"]'
cibadmin -Q --xpath '//nothing'
cibadmin -Q --xpath '//nvpair[@name="fake"]' --node-path
stonith_admin -L
stonith_admin -l node2
stonith_admin -Q fence
stonith_admin --history '*'
stonith_admin --history '*' --output-as=xml
corosync-quorumtool -s
corosync-quorumtool -l
corosync-cfgtool -s
corosync-cfgtool -n
corosync-cmapctl totem nodelist quorum
corosync-cmapctl -g runtime.config.totem.token
# A cause of dropped packets has a key only once it has occurred, as a repeated token does on a busy machine.
corosync-cmapctl -m stats stats.muster | grep -v '^stats.muster.dropped' | awk '{ printf "%s\"%s\": 1", NR == 1 ? "{" : ",", $1 } END { print "}" }'
corosync-cpgtool -n
muster sandbox status
muster agent ocf:pacemaker:Dummy monitor
muster agent ocf:pacemaker:Nothing monitor
muster incident replay $W/old.incident | grep -qE '^  [A-Z][a-z]{2} +[0-9]+ [0-9:.]+ node[0-9]'
muster incident replay $W/old.incident | tail -n 1 | grep -c 'scheduler runs replayed'
muster incident part | python3 -c 'import json,sys; print(json.dumps({k: type(v).__name__ for k,v in json.load(sys.stdin).items()}))'
attrd_updater -n load -U 3 --wait=cluster; attrd_updater -n load -Q
attrd_updater -n load -Q -A --output-as=xml
attrd_updater -n load -Q -N node2
attrd_updater -n nothing -Q
crm_attribute -l reboot -n load -Gq
pcs resource enable spare --wait=20
pcs resource disable app --wait=20
pcs resource enable app --wait=20
pcs resource restart app
pcs resource restart app node1
pcs resource cleanup app
pcs resource refresh app
pcs resource move shop node2
crm_resource -r shop --move -N node3 && crm_resource --wait && crm_resource -r shop -W
crm_resource -r shop --clear
crm_resource -r app --fail -N node3; crm_resource --wait; crm_failcount -r app -N node3 -G
pcs node standby node2 --wait=20
pcs node unstandby node2 --wait=20
pcs cluster cib $W/edit.xml && pcs -f $W/edit.xml resource create pushed ocf:pacemaker:Dummy --disabled && pcs cluster cib-push $W/edit.xml --config
pcs cluster cib $W/folder-$$/edit.xml
SHELL=/bin/sh crm_shadow --create asked --force <<<'echo a shell has read the next line' | grep -c 'a shell has read'; crm_shadow --delete asked --force
crm_shadow --create trial --force --batch && CIB_shadow=trial crm_attribute -n cluster-delay -v 80s && CIB_shadow=trial crm_shadow --commit trial --force; crm_attribute -n cluster-delay -Gq
crm_shadow --delete trial --force
pcs resource delete pushed
pcs property set cluster-delay=
END
}
routes() {
  local route
  for route in remote/{check_auth,status,pacemaker_node_status,get_corosync_conf,get_quorum_info,check_host,check_sbd,get_sbd_config,get_cluster_known_hosts,cluster_status_plaintext,nothing} \
    'remote/get_configs?cluster_name=sandbox' capabilities 'api/v2/task/result?task_ident=none'; do echo "call '/$route'"; done
  cat <<'END'
call /run_pcs --data-urlencode 'command=["quorum","status"]'
call /run_pcs --data-urlencode 'command=["resource","config"]'
call /api/v1/resource-unmanage/v1 -d '{"resource_or_tag_ids":["spare"]}'
call /api/v1/resource-manage/v1 -d '{"resource_or_tag_ids":["spare"]}'
call /api/v1/resource-enable/v1 -d '{"resource_or_tag_ids":["nothing"]}'
call /api/v1/resource-enable/v1 -d '{}'
call /api/v1/resource-enable/v1 -d 'no json'
call /api/v1/nothing/v1 -d '{}'
call /api/v1/node-maintenance-unmaintenance/v1 -d '{"node_names":["node2"],"maintenance":false}'
call /api/v1/node-standby-unstandby/v1 -d '{"node_names":["node2"],"standby":false}'
call /api/v1/status-full-cluster-status-plaintext/v1 -d '{}'
call /api/v2/task/run -d '{"command_name":"resource.manage","params":{"resource_or_tag_ids":["spare"]}}'
call /api/v2/task/run -d '{"command_name":"nothing.at_all","params":{}}'
call /api/v2/task/create -d '{}'
curl -sk -w '\n%{http_code}\n' https://127.$NET.0.11:$((PORT + 1))/remote/check_auth
END
}
# Prints the body; the exit code is the status less 200.
call() { local s; s=$(curl -s -o "$W/body" -w '%{http_code}' --unix-socket "$W/sb/node1/run/pcsd.socket" "http://localhost$1" "${@:2}"); cat "$W/body"; return $(((s - 200) % 256)); }
export -f call
start_pcsd() {
  MUSTER_ROOT=$W/sb/node1 PATH=$(dist "$1")/bin:$PATH PCSD_PORT=$((PORT + 1)) PCSD_BIND_ADDR=127.$NET.0.11 \
    "$(dist "$1")/bin/pcsd" >>"$W/$1/pcsd.log" 2>&1 &
  pcsd_pid=$!
  for _ in $(seq 100); do call /capabilities >/dev/null 2>&1 && return; sleep 0.2; done
  die "pcsd of the $1 release does not answer"
}
live() {
  online "$1" "node1 node2 node3"
  questions | MUSTER_ROOT=$W/sb/node1 CIB_shadow_dir=$W ask "$1" live
  rest "$1"
  start_pcsd "$1"
  routes | ask "$1" route
  end_pcsd
}
# A test script that is run twice: its nodes were switched off, and it begins again with 'up'.
second_run() {
  MUSTER_SANDBOX=$W/sb ask "$1" sandbox <<'END'
for run in first second; do muster sandbox up --nodes 1 --net $NET --port $PORT >&2 && muster sandbox exec node1 -- pcs resource create hello ocf:pacemaker:Dummy; echo $run $?; muster sandbox kill node1 >&2; done; muster sandbox down >&2
END
}
# node1 comes twice, because the others may have fenced it, and so powered it on again.
power_off() { for node in node1 node2 node3 node1; do "$(dist "$1")/muster" sandbox kill $node >/dev/null; done; }

# ---- the earlier release stores everything ---------------------------------------------------------
has surface && { surface old & surface new; wait; }
"$OLD/muster" sandbox up --net "$NET" --port "$PORT" >"$W/said" 2>&1 || die "$(cat "$W/said")"
on old node1 bash -ec "$CONFIGURE" >"$W/said" 2>&1 || die "$(cat "$W/said")"
rest old
on old node1 pcs cluster cib "$W/stored.xml"
if has live; then
  on old node1 pcs stonith fence node3 >/dev/null 2>&1
  sleep 2  # 0.2.0 shuts a node out that has booted before its fencing was confirmed.
  if [[ $("$OLD/muster" --version) == *0.2.0* ]] && grep -qs allegedly "$W/sb/node3/var/log/pacemaker/pacemaker.log"; then
    for verb in kill boot; do "$OLD/muster" sandbox $verb node3 >/dev/null; done
  fi
  online old "node1 node2 node3"
  on old node1 corosync-keygen -k "$W/sb/node1/etc/pacemaker/authkey" >/dev/null
  start_pcsd old
  call /remote/known_hosts_change --data-urlencode 'data_json={"known_hosts_add":{"node2":{"token":"t-two","dest_list":[{"addr":"127.'"$NET"'.0.12","port":2224}]}},"known_hosts_remove":[]}' >/dev/null
  end_pcsd
  on old node1 pcs config backup "$W/backup.tar.bz2" 2>/dev/null
  on old node1 env CIB_shadow_dir="$W" crm_shadow --create kept --batch --force >/dev/null
  "$OLD/muster" sandbox incident "$W/old.incident" >/dev/null
  on old node1 cibadmin -Q -o configuration >"$W/configuration.old"
  on old node1 pcs config checkpoint >"$W/checkpoints.old"
  for n in $(awk '{sub(":", "", $2); print $2}' "$W/checkpoints.old" | sed -n '2p;10p;$p'); do on old node1 pcs config checkpoint view "$n" >"$W/checkpoint-$n.view"; done
  power_off old
  cp -a "$W/sb" "$W/sb.stored"
  for node in node1 node2 node3; do "$OLD/muster" sandbox boot $node >/dev/null; done
  live old
fi
"$OLD/muster" sandbox down >/dev/null
has live && { second_run old; second_run new; }
if has files; then
  file_changes | CIB_file=$W/old/cib.xml ask old file &
  file_changes | CIB_file=$W/new/cib.xml ask new file
  wait
fi

# ---- 2: the later release opens it -----------------------------------------------------------------
settings() { grep -vE 'dc-version|last-lrm-refresh' "$@"; }
same_configuration() { on new "$1" cibadmin -Q -o configuration | settings | diff <(settings "$W/configuration.old") -; }
same_checkpoint() { on new node1 pcs config checkpoint view "$1" | diff "$W/checkpoint-$1.view" -; }
replays() { "$BIN/muster" incident replay "$W/old.incident" >"$W/new/replay"; local code=$?; tail -n 1 "$W/new/replay"; return $code; }
restores() {
  mkdir -p "$W/sb.restored"/{etc/corosync,etc/pacemaker,var/lib/pacemaker/cib,var/lib/pcsd}
  MUSTER_ROOT=$W/sb.restored "$BIN/bin/pcs" config restore --local "$W/backup.tar.bz2" &&
    CIB_file=$W/sb.restored/var/lib/pacemaker/cib/cib.xml "$BIN/bin/cibadmin" -Q -o configuration | settings | diff <(settings "$W/configuration.old") - &&
    for file in etc/corosync/corosync.conf etc/pacemaker/authkey; do cmp "$W"/sb.{stored/node1,restored}/$file || return; done
}
opens_inputs() { local input n=0; for input in $(ls -t "$W"/sb.stored/*/var/lib/pacemaker/pengine/*.zst | sed -n '1~8p'); do "$BIN/bin/crm_simulate" -Rx "$input" >/dev/null || return; n=$((n + 1)); done; [ $n -gt 0 ]; }
nothing_to_do() { ! "$BIN/bin/crm_simulate" -Rx "$W/stored.xml" | sed -n '/^Transition Summary/,$p' | grep '\*'; }
keys_stay() { for file in etc/pacemaker/authkey var/lib/pcsd/{pcsd.key,pcsd.crt,known-hosts}; do cmp "$W"/sb{.stored,}/node1/$file || return; done; }
if has live; then
  cp -a "$W/sb.stored" "$W/sb"
  for file in "$W"/checkpoint-*.view; do n=${file##*-}; must "checkpoint ${n%.view}" same_checkpoint "${n%.view}"; done
  must "list of checkpoints" diff "$W/checkpoints.old" <(on new node1 pcs config checkpoint)
  must "sandbox folder" "$BIN/muster" sandbox up
  online new "node1 node2 node3"
  for node in node1 node2 node3; do must "CIB of $node" same_configuration $node; done
  must "shadow copy" diff <(settings "$W/configuration.old") <(on new node1 env CIB_shadow_dir="$W" CIB_shadow=kept cibadmin -Q -o configuration | settings)
  live new
  must "keys, certificate, known hosts" keys_stay
  must "incident file" replays
  must "configuration backup" restores
  must "scheduler inputs" opens_inputs
  must "history of operations: nothing restarts" nothing_to_do
fi

python3 - "$W" "$("$OLD/muster" --version | awk '{print $NF}')" "$("$BIN/muster" --version | awk '{print $NF}')" <<'END'
import difflib, glob, json, os, re, sys, xml.etree.ElementTree as ET
W, versions = sys.argv[1], f"{sys.argv[2]}>{sys.argv[3]}"
read = lambda path: open(path, errors="replace").read() if os.path.exists(path) else ""
release = lambda text: [int(part) for part in text.split(">")[0].split(".")]
accepted = [row.split("\t") for row in read(f"{W}/ACCEPTED").splitlines() if release(row) >= release(versions)]
# What differs between any two runs: times, process ids, counters, and who is DC.
PASSING = [(r"\w{3} \w{3} +\d+ \d\d:\d\d:\d\d( \d{4})?", "TIME"), (r"\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d[.\d]*( ?Z| ?[+-]\d\d:?\d\d)?", "TIME"),
  (r"\b[0-9a-f]{8}-[0-9a-f-]{27}\b", "UUID"), (r"(Current DC: )\S+ \(\d\)", r"\1NODE"), (r"(Current DC: )\S+", r"\1NODE"), (r"(Ring ID: +)\S+", r"\1RING"),
  (r"(Last change: TIME).*", r"\1"), (r"(supervisor|ring|engine) \d+", r"\1 PID"), (r"\b\d+(\.\d+)? m?s\b", "DURATION"), (r"/(old|new)/cib", "/cib"),
  (r"folder-\d+", "folder"), (r"\b(db|cache):\d", r"\1:N"), (re.escape(sys.argv[2]) + "|" + re.escape(sys.argv[3]), "VERSION"), (r"\b1[78]\d{8}\b", "TIME")]
FREE = re.compile(r"time|call|epoch|num_updates|is_dc|last.rc.change|origin|client|request|transition|magic|state$|task_ident|uptime")
def plain(text):
    for pattern, word in PASSING: text = re.sub(pattern, word, text)
    return text
def fields(text):
    """Every path and value of a JSON or XML answer; None for text."""
    found = set()
    def of_json(value, path):
        if isinstance(value, dict): [of_json(v, f"{path}.{k}") for k, v in value.items()]
        elif isinstance(value, list): [of_json(v, path + "[]") for v in value]
        elif isinstance(value, str) and "\n" in value: found.update(f"{path}={line}" for line in plain(value).splitlines())
        else: found.add(path if FREE.search(path.rsplit(".")[-1]) else f"{path}={plain(json.dumps(value))}")
    def of_xml(element, path):
        path += f"/{element.tag}"
        found.add(path)
        for k, v in element.attrib.items(): found.add(f"{path}@{k}" if FREE.search(k) or element.tag == "current_dc" else f"{path}@{k}={plain(v)}")
        for child in element: of_xml(child, path)
    try: of_json(json.loads(text), "") if text.lstrip()[:1] == "{" else of_xml(ET.fromstring(text), "") if text.startswith("<pacemaker-result") else 1 / 0
    except Exception: return None
    return found
tried, broken, corrected = 0, 0, 0
def tell(what, details):
    global broken, corrected
    why = next((row[2] for row in accepted if re.search(row[1], what)), None)
    if why: corrected += 1; print(f"accepted  {what}: {why}"); return
    broken += 1
    print(f"BROKEN    {what}")
    for line in details[:int(os.environ.get("LINES_TOLD", 4))]: print("            " + line[:200])
new = set(read(f"{W}/new/surface").splitlines())
for line in read(f"{W}/old/surface").splitlines():
    tried += 1
    if line not in new: tell(line, ["is gone"])
for path in sorted(glob.glob(f"{W}/old/*.cmd")):
    tried += 1
    a, b = path[:-4], f"{W}/new/{os.path.basename(path)[:-4]}"
    what = re.sub(r"^cp \S+ \S+ |; code=.*", "", read(path).strip())[:160]
    details = [] if read(a + ".rc") == read(b + ".rc") else [f"exit code {read(a + '.rc').strip()}, now {read(b + '.rc').strip()}: {read(b + '.err').strip()[:150]}"]
    x, y = read(a + ".out"), read(b + ".out")
    if fields(x) is not None and fields(y) is not None: details += ["gone: " + f for f in sorted(fields(x) - fields(y))]
    # In a running cluster, nodes and instances are listed in the order in which they joined.
    elif "/live-" in path and sorted(plain(x).splitlines()) == sorted(plain(y).splitlines()): pass
    else: details += [l for l in difflib.unified_diff(plain(x).splitlines(), plain(y).splitlines(), lineterm="", n=0) if l[:2] not in ("--", "++", "@@")]
    if details: tell(what, details)
stored = [row.split("\t") for row in read(f"{W}/stored").splitlines()]
lost = [row for row in stored if row[0] == "NO"]
for row in lost: print(f"LOST      {row[1]}: {row[2]}")
print(f"{versions}: promise 1: {broken} of {tried} broken ({corrected} accepted); promise 2: {len(lost)} of {len(stored)} do not open whole")
sys.exit(1 if broken or lost else 0)
END
