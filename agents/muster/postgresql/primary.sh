# What the primary does at each monitor: it lets the standbys in, measures their lag, and records which of them hold commits.

MEBIBYTE=1048576

# The role may replicate, and read the files for pg_rewind. psql sends only a hash of the password.
create_role() {
    [ ! -e "$run/role-exists" ] || return 0
    sed 's/.*://p' "$run/passfile" | as_owner setsid -w "$bindir/psql" -Xq -v ON_ERROR_STOP=1 -d "$local_server" -c "
        set synchronous_commit = local; set password_encryption = 'scram-sha-256'; set default_transaction_read_only = off" -c "
        do \$\$ begin
            if to_regrole('$ROLE') is null then create role $ROLE login replication in role pg_read_all_stats; end if;
        end \$\$;
        grant connect on database postgres to $ROLE;
        grant execute on function pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text),
            pg_read_binary_file(text, bigint, bigint, boolean) to $ROLE" -c "\\password $ROLE" 2>"$run/role-error" ||
        { cat "$run/role-error" >&2; return 1; }
    touch "$run/role-exists"
}

STANDBYS="pg_stat_replication where usename = '$ROLE' and application_name <> 'pg_basebackup' and flush_lsn is not null"

# Prints "NODE in-sync|behind BYTES" for each standby. One is in sync if it has all that the primary had at the last monitor,
# and has replayed what it had twelve monitors ago.
# The bytes are rounded down to mebibytes, because each new value makes the cluster plan again.
measure_lag() {
    sql -c "select application_name, case when state = 'streaming' and
            flush_lsn >= coalesce(nullif('$(noted positions | tail -n 1)', '')::pg_lsn, pg_current_wal_flush_lsn() - $MEBIBYTE)
            and replay_lsn >= coalesce(nullif('$(noted positions | sed -n '1h; 12{g;p}')', ''), '0/0')::pg_lsn
            then 'in-sync' else 'behind' end,
        greatest(0, div(pg_current_wal_flush_lsn() - flush_lsn, $MEBIBYTE) * $MEBIBYTE) from $STANDBYS"
}

# Whether one of the nodes in the list gets all present commits within a second, while only these nodes can acknowledge any.
has_all_commits() {
    mark=''
    for _ in 1 2 3 4 5; do
        : "${mark:=$(sql -c "select pg_current_wal_flush_lsn() where current_setting('synchronous_standby_names') = '$(standby_names "$1")'")}"
        sleep 0.2
        [ -z "$mark" ] || [ -z "$(sql -c "select 1 from $STANDBYS and sync_state = 'quorum' and flush_lsn >= '$mark'")" ] || return 0
    done
    return 1
}

# A node becomes a holder before it can acknowledge a commit, and remains one until another has all that it acknowledged.
# So a node that is away, or is being copied, soon holds back no failover.
update_holders() {
    connected=$(list_of "$node" "$(echo "$lags" | cut -d' ' -f1)")
    holders=$(list_of "$holders" "$connected")
    [ "$commits_wait" = t ] || mode=async
    save_record || return
    wanted=$holders
    case $lags in *" in-sync "*) wanted=$connected ;; esac
    change_setting standbys "$wanted" || return
    if [ "$commits_wait" = t ] && [ -n "$lags" ] && [ "$mode $holders" != "sync $wanted" ] && has_all_commits "$wanted"; then
        mode=sync holders=$wanted
        save_record
    fi
}

# publish_changed NAME VALUE NODE PUBLISHED
publish_changed() {
    echo "$4" | grep -qxF "$3 $2" || publish "$1" "$2" --node "$3"
}

# PAF has said which standbys may be promoted. Among these, one that is in sync goes first.
publish_scores() {
    scores=$(published "master-$id") known=$(published "$id-lag")
    publish_changed "master-$id" 1001 "$node" "$scores"
    # Right after a promotion, the standbys may just not have connected yet.
    if [ "$commits_wait" = t ] && [ -z "$lags" ] && [ -n "$earlier" ]; then own=commits-wait; else own=primary; fi
    publish_changed "$id-lag" "$own" "$node" "$known"
    for each in $(noted paf/members); do
        [ "$each" != "$node" ] || continue
        lag=$(echo "$lags" | awk -v name="$each" '$1 == name { print $2, $3; exit }')
        case $(noted "paf/score.$each"):$lag in
            -* | :* | *:) score=$NEVER ;;
            *:in-sync*) score=1000 ;;
            *) score=900 ;;
        esac
        publish_changed "master-$id" "$score" "$each" "$scores"
        publish_changed "$id-lag" "${lag:-disconnected}" "$each" "$known"
    done
}

lead() {
    if [ ! -e "$run/positions" ]; then
        # pg_rewind sees a new timeline only after a checkpoint.
        sql -c checkpoint >/dev/null 2>&1 &
        forget_order promote &
        publish "$id-has-seen-primary" yes --private &
    fi
    create_role
    admit_role
    set_state ""
    lags=$(measure_lag) && read_record || return
    # ALTER SYSTEM can override our settings.
    # shellcheck disable=SC2046
    set -- $(sql -c "select system_identifier, substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8), pg_current_wal_flush_lsn(),
            setting <> '' and sourcefile = '$run/postgresql.conf' and current_setting('synchronous_commit') in ('on', 'remote_apply')
        from pg_control_system(), pg_settings where name = 'synchronous_standby_names'")
    [ $# -ge 3 ] || return
    earlier=$(noted positions | tail -n 11)
    # shellcheck disable=SC2086
    printf '%s\n' $earlier "$3" >"$run/positions"
    commits_wait=$4
    if [ "$last_system $last_timeline $last_primary" != "$1 $((0x$2)) $node" ]; then
        # An old copy of the configuration was loaded, so nothing is known of earlier promotions.
        last_system=$1 last_timeline=$((0x$2)) last_primary=$node unproven=$((0x$2)) mode=async holders=$(noted standbys)
    fi
    publish "$id-position" "$last_timeline primary" --private
    update_holders && publish_scores
}

# After this, the shutdown has little to write, and does not wait for a standby that is gone or far behind.
before_demotion() {
    sql -c checkpoint -c "select pg_terminate_backend(pid) from pg_stat_replication
        where application_name <> '${OCF_RESKEY_CRM_meta_notify_promote_uname%% *}'
        and (flush_lsn < (select max(flush_lsn) from $STANDBYS) - 16 * $MEBIBYTE
            or usename = '$ROLE' and application_name <> all (string_to_array('$OCF_RESKEY_CRM_meta_notify_active_uname', ' ')))" >/dev/null
}
