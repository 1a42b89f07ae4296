#!/bin/sh
# The agent of all of the hurried administrator's resources. It keeps their state in the folder that world.ts reads,
# and notes there what happens. Under the name mysql it behaves like that agent, and otherwise like VirtualDomain.
world=@WORLD@
name=${OCF_RESOURCE_INSTANCE%%:*} node=$OCF_RESKEY_CRM_meta_on_node
state=$world/$node.$name

note() { echo "$1 $name ${2:-$node}" >>"$world/events"; }
fail() { note failed; echo "ocf-exit-reason:$2" >&2; exit "$1"; }
# The guest's definition is missing on this node.
unfit() { [ "$name" = vm ] && [ -f "$world/unfit.$node" ]; }

# publish NAME VALUE: sets a node attribute, but only when it changes.
publish() {
  [ "$(cat "$state.$1" 2>/dev/null)" = "$2" ] && return
  crm_attribute -N "$node" -l reboot -n "$1" -v "$2" && echo "$2" >"$state.$1"
}

# A broken replica keeps its promotion score. Without a primary, only a node with the newest data has one.
replicate() {
  [ "$name" = db ] || return 0
  if [ "$(cat "$state")" = promoted ]; then publish master-db 3601; publish readable 1; return; fi
  if [ -f "$world/broken.$node" ]; then publish readable 0
  elif [ -f "$world/primary" ]; then
    [ -f "$state.follows" ] || { touch "$state.follows" "$world/current.$node"; note synced; }
    publish readable 1
  fi
  if [ -f "$world/primary" ] || [ -f "$world/current.$node" ]; then publish master-db 1; else publish master-db -INFINITY; fi
}

case $1 in
  meta-data)
    echo '<resource-agent name="hurried"><version>1.1</version><parameters/><actions>'
    for action in start stop promote demote notify reload migrate_to migrate_from validate-all; do
      echo "<action name=\"$action\" timeout=\"120s\"/>"
    done
    echo '<action name="monitor" timeout="120s" interval="5s"/></actions></resource-agent>' ;;
  validate-all) if unfit; then echo "ocf-exit-reason:no definition" >&2; exit 5; fi ;;
  monitor)
    [ -f "$state" ] || exit 7
    replicate
    if [ "$(cat "$state")" = promoted ]; then exit 8; fi ;;
  start)
    unfit && fail 5 "no definition"
    sleep 0.3
    [ -f "$state" ] || { echo started >"$state"; note started; }
    replicate ;;
  stop)
    unfit && exit 0
    [ -f "$state" ] && note stopped
    [ "$name" = db ] && [ -f "$world/primary" ] && rm -f "$world/current.$node"
    rm -f "$state" "$state".*; sleep 0.3 ;;
  promote)
    sleep 0.3
    for other in node1 node2 node3; do [ -f "$world/$other.db" ] || rm -f "$world/current.$other"; done
    echo promoted >"$state"; note promoted; touch "$world/primary" "$world/current.$node"; replicate ;;
  demote) rm -f "$world/primary" "$state.follows"; echo started >"$state"; note demoted; replicate ;;
  migrate_to)
    [ -f "$world/closed" ] && fail 1 "connection refused"
    sleep 0.3; mv "$state" "$world/$OCF_RESKEY_CRM_meta_migrate_target.$name"
    note migrated "$OCF_RESKEY_CRM_meta_migrate_target" ;;
  migrate_from) if unfit; then fail 5 "no definition"; fi ;;
  reload) note reloaded ;;
esac
exit 0
