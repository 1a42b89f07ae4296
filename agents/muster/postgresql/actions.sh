# The actions that the cluster calls.

postgresql_validate() {
    [ -f "$PAF" ] || fail $OCF_ERR_INSTALLED "PAF is not installed; its package is resource-agents-paf"
    { grep -q /crm_master "$PAF" && grep -q /attrd_updater "$PAF"; } ||
        fail $OCF_ERR_INSTALLED "this version of PAF is not supported; install PAF 2.3"
    [ -x "$bindir/pg_ctl" ] || fail $OCF_ERR_INSTALLED "PostgreSQL 13 or later is not installed in $bindir; install it, or set bindir and pgdata"
    [ -s "$COROSYNC_FOLDER/authkey" ] || fail $OCF_ERR_INSTALLED "the cluster has no key; create one with 'pcs cluster authkey corosync'"
    for program in perl pgrep setpriv; do
        command -v $program >/dev/null || fail $OCF_ERR_INSTALLED "no such program: $program"
    done
    is_number "$pgport" || fail $OCF_ERR_CONFIGURED "pgport is not a number: $pgport"
}

# What an instance must not claim while its server does not run.
withdraw() {
    publish "master-$id" "" &
    publish "$id-lag" disconnected &
    publish "$id-position" "" --private &
    publish "$id-vote" "" --private &
    publish "$id-ended" "" --private &
    wait
}

# The instance counts as started while it rejoins. So a full disk or a long copy is no failure that someone has to clean up.
postgresql_start() {
    case $OCF_RESKEY_CRM_meta_notify in
        true | yes | on | y | 1) ;;
        *) fail $OCF_ERR_CONFIGURED "the resource has to be a promotable clone with notify=true" ;;
    esac
    [ -e "$run/paths" ] && { is_rejoining || is_running; } && return $OCF_SUCCESS
    stop_server 30 || fail $OCF_ERR_GENERIC "PostgreSQL runs outside the cluster, and cannot be stopped"
    rm -rf "$run"
    make_folder "$run/paf"
    printf '%s\n' "$bindir" "$pgdata" "$datadir" >"$run/paths" || fail $OCF_ERR_GENERIC "cannot write into $run"
    # PAF's own scores are permanent, so a cluster that has changed over from it still has them.
    "$HA_SBIN_DIR/crm_attribute" --node "$node" --name "master-$id" --delete --quiet >/dev/null
    withdraw
    set_state starting
    start_rejoining
    for _ in $(seq 50); do
        [ ! -e "$run/settled" ] || break
        sleep 0.1
    done
}

postgresql_stop() {
    stop_rejoining
    stop_server "$half_of_timeout" || fail $OCF_ERR_GENERIC "PostgreSQL's processes cannot be killed"
    [ -d "$run" ] || return $OCF_SUCCESS
    set_state ""
    withdraw
    publish "$id-lag" ""
    rm -rf "$run"
}

postgresql_monitor() {
    if [ ! -e "$run/paths" ]; then
        is_running || return $OCF_NOT_RUNNING
        fail $OCF_ERR_GENERIC "PostgreSQL was started outside the cluster; disable its unit"
    fi
    is_rejoining && return $OCF_SUCCESS
    is_running || fail $OCF_NOT_RUNNING "PostgreSQL has ended by itself"
    write_password
    paf monitor
    case $? in
        "$OCF_SUCCESS") is_streaming || start_rejoining; return $OCF_SUCCESS ;;
        "$OCF_RUNNING_PROMOTED") [ ! -e "$run/promoted" ] || lead; return $OCF_RUNNING_PROMOTED ;;
        # PAF's other codes would keep the instance from this node until a cleanup.
        *) return $OCF_ERR_GENERIC ;;
    esac
}

# PAF cannot demote a primary that has crashed, or one whose standby does not let it shut down.
postgresql_demote() {
    [ -d "$run" ] || { stop_server 30; return; }
    rm -f "$run/promoted"
    publish "$id-position" "" --private &
    # Its log fits that of the next primary, which must have all of it.
    candidate=${OCF_RESKEY_CRM_meta_notify_promote_uname%% *}
    echo "${candidate:-$node}" >"$run/upstream"
    write_settings
    if is_running && paf demote "$half_of_timeout"; then
        wait
        # This node will not vote. What it tells a standby lasts only while that runs, and so cannot miss a later promotion.
        if will_stop "$node" && read_record && [ "$last_primary $mode" = "$node async" ]; then
            ended=$(lsn_number "$(control_data 'Latest checkpoint location')")
            for each in $OCF_RESKEY_CRM_meta_notify_active_uname; do
                publish "$id-ended" "$last_timeline $ended" --private --node "$each"
            done
        fi
        return $OCF_SUCCESS
    fi
    stop_server 5 || fail $OCF_ERR_GENERIC "PostgreSQL's processes cannot be killed"
    withdraw
    change_setting upstream ""
    set_state starting
    start_rejoining
}

case $ACTION:$OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation in
    meta-data:*) meta_data; exit $OCF_SUCCESS ;;
    notify:pre-promote | notify:pre-demote) ;;
    notify:*) exit $OCF_SUCCESS ;;
esac

id=$(instance)
run=$HA_RSCTMP/postgresql-$id
[ "$ACTION:$OCF_RESKEY_CRM_meta_notify_operation" != notify:demote ] || [ -e "$run/promoted" ] || exit $OCF_SUCCESS
node=${OCF_RESKEY_CRM_meta_on_node:-$("$HA_SBIN_DIR/crm_node" --name 2>/dev/null)}
owner=${OCF_RESKEY_system_user:-postgres}
half_of_timeout=$((${OCF_RESKEY_CRM_meta_timeout:-120000} / 2000))
pgport=${OCF_RESKEY_pgport:-5432}
local_server="host=${OCF_RESKEY_pghost:-/var/run/postgresql} port=$pgport dbname=postgres"
case $OCF_RESKEY_synchronous in false | no | off | n | 0) synchronous=false ;; *) synchronous=true ;; esac
IFS=: read -r _ _ _ owner_group _ HOME _ <<END
$(getent passwd "$owner")
END
export HOME LC_ALL=C
umask 022
cd /
# A running instance keeps its paths, whatever is installed meanwhile.
if [ "$ACTION" = validate-all ] || ! { read -r bindir && read -r pgdata && read -r datadir; } 2>/dev/null <"$run/paths"; then find_paths; fi
# It is on the same file system, so that whole databases can be renamed into it.
aside=$datadir.muster

case $ACTION:$OCF_RESKEY_CRM_meta_notify_operation in
    start:*) postgresql_validate && postgresql_start ;;
    stop:*) postgresql_stop ;;
    monitor:*) postgresql_monitor ;;
    promote:*) postgresql_promote ;;
    demote:*) postgresql_demote ;;
    notify:promote) before_promotion; exit $OCF_SUCCESS ;;
    notify:demote) before_demotion; exit $OCF_SUCCESS ;;
    rejoin-in-background:*) rejoin ;;
    validate-all:*) postgresql_validate ;;
    *) unimplemented "start|stop|monitor|promote|demote|notify|validate-all|meta-data" ;;
esac
