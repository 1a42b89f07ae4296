# Makes this node a standby that streams. That can take hours, so it runs in the background and holds up no action of the
# cluster. It can be killed at any moment. Nothing here deletes a database: what is in the way goes into the folder $aside.

is_rejoining() {
    read -r worker 2>/dev/null <"$run/worker" && grep -qsa 'rejoin-in-background' "/proc/$worker/cmdline"
}

start_rejoining() {
    is_rejoining && return
    setsid /bin/sh "$0" rejoin-in-background </dev/null >"$run/rejoin.log" 2>&1 &
    echo $! >"$run/worker"
    # Until the new process has its name and its group, no stop would find it.
    while [ -e "/proc/$!/exe" ] && ! is_rejoining; do sleep 0.01; done
}

stop_rejoining() {
    is_rejoining || return 0
    kill -s KILL -- "-$worker" "$worker" 2>/dev/null
    while pgrep -g "$worker" -r R,S,D >/dev/null 2>&1; do sleep 0.02; done
}

# attempt WHAT COMMAND...: after a failure, the status shows the command's last error for a while.
attempt() {
    what=$1
    shift
    "$@" >"$run/output" 2>&1 && return
    set_state "failing $last_timeline $what $(tr '\r' '\n' <"$run/output" | awk '
        NF { last = $0 } /error|FATAL|PANIC/ && first == "" { first = $0 }
        END { print substr(first == "" ? last : first, 1, 200) }' | tr -cd '[:print:]' | tr '"' "'")"
    touch "$run/settled"
    sleep 3
    return 1
}

make_aside() {
    [ -d "$aside" ] || install -d -o "$owner" -m 700 "$aside"
}

# The mark is "begun" while a rewind changes the data, and then the primary's timeline until the server has caught up.
rewind_mark() {
    cat "$aside/rewind" 2>/dev/null
}

set_rewind_mark() {
    echo "$1" | as_owner dd of="$aside/rewind.new" conv=fsync status=none &&
        mv "$aside/rewind.new" "$aside/rewind" && sync "$aside" "${aside%/*}"
}

# Sets primary, a connection, and primary_lsn. Only the primary that the cluster has promoted counts.
find_primary() {
    primary=$(connection_to "$last_primary")
    answer=$(query "$primary replication=true" -c IDENTIFY_SYSTEM) || return
    # shellcheck disable=SC2086
    set -- $answer
    [ "$1 $2" = "$last_system $last_timeline" ] || { echo "$last_primary runs another database or timeline"; return 1; }
    primary_lsn=$3
    ask_primary 'select 1'
}

ask_primary() {
    query "$primary dbname=postgres" -c "$1"
}

has_room_for_copy() {
    rm -rf "$aside/copy" "$aside/outdated"
    ! mountpoint -q "$datadir" || { echo "$datadir is a mount point; put the data into a folder below it"; return 1; }
    size=$(ask_primary 'select sum(pg_database_size(oid))::bigint / 1048576 from pg_database') && make_aside || return
    free=$(df -Pm "$aside" | awk 'NR == 2 { print $4 }')
    [ "$free" -gt $((size + size / 10 + 64)) ] ||
        { echo "$size MiB are to be copied, and $free MiB are free; delete old data in $aside, or see 'muster help database'"; return 1; }
}

run_copy() {
    set_state copying 0
    as_owner "$bindir/pg_basebackup" -d "$primary" -D "$aside/copy" -w --checkpoint=fast --progress &
    copier=$!
    # The shell collects the ended child while it waits for sleep.
    ticks=0
    while [ -e "/proc/$copier" ]; do
        sleep 0.2
        [ $(((ticks += 1) % 15)) != 0 ] ||
            set_state copying "$(tail -c 200 "$run/output" | sed -n 's/.*(\([0-9]*\)%).*/\1/p' | tail -n 1)"
    done
    wait "$copier" && stop_server 60 || return
    [ "$1" != outdated ] || { mv -T "$datadir" "$aside/outdated" && rm -rf "$aside/outdated"; }
    if [ -e "$datadir" ]; then rmdir "$datadir" 2>/dev/null || mv -T "$datadir" "$aside/data-$(date -u +%Y%m%dT%H%M%SZ)" || return; fi
    rm -f "$aside/rewind"
    mv -T "$aside/copy" "$datadir" && sync "$aside" "${aside%/*}"
}

# copy_data [outdated]: the word says that the present data are a copy that has never replicated, and need not be kept.
# The old data stay in place until the copy is complete. A copy burdens the primary, so each failure lengthens the pause.
copy_data() {
    change_setting upstream ""
    [ "$(date +%s)" -ge "${next_copy:-0}" ] && attempt copy has_room_for_copy || return
    attempt copy run_copy "$1" && has_copied=yes && forget_order rejoin
    next_copy=$(($(date +%s) + ${copy_pause:=0}))
    copy_pause=$((copy_pause < 600 ? copy_pause * 2 + 10 : copy_pause))
}

# Sets fork, the position up to which this node's timeline is the primary's: the first at which their histories disagree.
find_fork() {
    theirs=''
    [ "$last_timeline" = 1 ] || theirs=$(query "$primary replication=true" -F '
' -c "TIMELINE_HISTORY $last_timeline") || return
    fork=''
    for end in $({
        cat "$(history_file "$timeline")" 2>/dev/null
        printf '%s\n' "$theirs" "$last_timeline $primary_lsn"
    } | awk '$1 ~ /^[0-9]+$/ { print $1, $2 }' | sort | uniq -u | cut -d' ' -f2); do
        end=$(lsn_number "$end")
        [ "$end" -ge "${fork:=$end}" ] || fork=$end
    done
}

# The number of commits after the fork, or "unknown".
count_own_commits() {
    { as_owner "$bindir/pg_waldump" -p "$datadir/pg_wal" -t "$timeline" -r Transaction \
        -s "$(lsn_text "$fork")" -e "$(lsn_text "$replayed")" 2>/dev/null && echo complete; } |
        awk '/desc: (COMMIT|PREPARE)/ { count++ } END { print $0 == "complete" ? count + 0 : "unknown" }'
}

keep_diverged_log() {
    kept=$aside/log-$timeline-$(lsn_text "$fork" | tr / -)
    make_aside && as_owner mkdir -p "$kept" || return
    find "$datadir/pg_wal/" -maxdepth 1 -type f | awk -F/ -v from="x$(segment_of "$fork")" -v to="x$(segment_of "$replayed")" '
        /\.history$/ || length($NF) == 24 && "x" substr($NF, 9) >= from && "x" substr($NF, 9) <= to' |
        as_owner xargs -d '\n' cp -t "$kept" && sync "$kept"/* "$kept"
}

run_rewind() {
    stop_server 600 && keep_diverged_log && set_rewind_mark begun &&
        as_owner "$bindir/pg_rewind" -D "$datadir" --source-server "$primary dbname=postgres" --no-ensure-shutdown || return
    # The replay begins at the last common checkpoint, which the primary may no longer have.
    first=$(sed -n 's/^START WAL LOCATION.*(file ........\(.*\))/\1/p' "$datadir/backup_label") &&
        ls "$datadir"/pg_wal/????????"$first" && set_rewind_mark "$last_timeline"
}

# If the rewind fails or is interrupted, its mark leads to a copy.
rewind_data() {
    [ "$(ask_primary 'select timeline_id from pg_control_checkpoint()')" = "$last_timeline" ] || return 0
    set_state rewinding
    attempt rewind run_rewind && forget_order rejoin
}

# The log ends with the beginning of a record that the old primary never completed. If that reaches into the next file,
# PostgreSQL waits for its rest, and pg_rewind sees nothing to undo. A length of zero makes it the end of the log.
cut_torn_record() {
    stop_server 600 && keep_diverged_log || return
    [ "$(lsn_number "$(control_data 'Minimum recovery ending location')")" -le "$fork" ] || return 0
    as_owner dd if=/dev/zero of="$datadir/pg_wal/$(printf %08X "$timeline")$(segment_of "$fork")" bs=1 count=4 \
        seek=$((fork % $(control_data 'Bytes per WAL segment'))) conv=notrunc,nocreat,fsync status=none
}

# Whether the primary has already removed the part of the log that this node needs next.
is_too_old() {
    [ "$(ask_primary "select min(substr(name, 9) collate \"C\") > '$(segment_of "$received")'
        from pg_ls_dir('pg_wal', false, false) name where name ~ '^[0-9A-F]{24}$'")" = t ]
}

# A server connects only once its log is known to fit. One that has diverged would acknowledge commits that it does not have.
follow_log() {
    find_fork || return
    if [ "$fork" -lt "$replayed" ]; then
        change_setting upstream ""
        if [ "$timeline" -lt "$unproven" ] || [ "$timeline" -ge "$last_timeline" ]; then
            [ "$counted" = "$fork $replayed" ] || commits=$(count_own_commits) counted="$fork $replayed"
            if [ "$commits" != 0 ] && ! is_ordered rejoin; then
                set_state diverged "$last_timeline" "$commits"
                sleep 2
                return
            fi
        fi
        rewind_data
        return
    fi
    set_state connecting
    if [ "$timeline" -lt "$last_timeline" ] && [ "$replayed" = "$fork" ] && [ "$requested" -gt "$fork" ] && [ "$cut_at" != "$fork" ]; then
        attempt repair cut_torn_record && cut_at=$fork
        return
    fi
    change_setting upstream "$last_primary"
    [ "$stalled_at" = "$last_timeline $replayed" ] || stalled_at="$last_timeline $replayed" stalls=0
    stalls=$((stalls + 1))
    if [ "$stalls" -ge 10 ] && is_too_old; then
        copy_data ${has_copied:+outdated}
    elif [ "$stalls" = 10 ]; then
        # A server that has heard of an abandoned timeline looks for no other until it starts again.
        stop_server 60
    fi
}

follow_primary() {
    touch "$run/settled"
    case $kind:$(rewind_mark) in
        starting:"$last_timeline") change_setting upstream "$last_primary" ;;
        empty:* | broken:?* | starting:?*) copy_data ;;
        broken:) ! is_ordered rejoin || copy_data ;;
        starting:) ;;
        *)
            if [ "$system" = "$last_system" ]; then
                follow_log
            elif [ "$kind" = unused ] || is_ordered rejoin; then
                copy_data
            else
                set_state foreign "$last_timeline"
                sleep 2
            fi
            ;;
    esac
}

create_database() {
    install -d -o "$owner" -m 700 "$datadir" &&
        as_owner "$bindir/initdb" -D "$datadir" --locale=C.UTF-8 --auth-local=peer --auth-host=scram-sha-256
}

# Without a primary, nobody gives promotion scores. These positions may be outdated, so before_promotion checks again.
# A standby that was streaming keeps its empty state if it can, because a change would interrupt the failover.
seek_promotion() {
    publish "$id-position" "$(position)" --private
    elect "$(positions position)"
    case $verdict in
        proven | unproven) [ -z "$(noted state)" ] || set_state electable; publish "master-$id" 1000 ;;
        create) attempt create create_database; return ;;
        other | behind) case $kind:$(noted state) in broken:* | starting:* | *:) ;; *) set_state outdated ;; esac ;;
        *)
            # At first, the other nodes may just not have noticed yet.
            [ $((rounds += 1)) -gt 10 ] || return
            [ "$kind" = broken ] || set_state "$verdict" "$last_timeline" ${needed:+"$needed"}
            ;;
    esac
    touch "$run/settled"
    sleep 1
}

rejoin() {
    until is_streaming; do
        read_record || { sleep 5; continue; }
        # The cluster forgets the attribute if its daemon restarts.
        [ $(((turns += 1) % 20)) != 0 ] || publish "$id-state" "$(noted state)"
        write_password
        if [ -e "$datadir/PG_VERSION" ] && [ "$(rewind_mark)" != begun ] && ! is_running; then attempt start start_standby; fi
        read_position
        [ "$system" = 0 ] || rm -f "$aside/rewind"
        if [ "$kind" = broken ] && is_running; then attempt query sh -c 'cat "$0"; false' "$run/refusal"; fi
        # If someone has promoted the server by hand, the monitor has to see that.
        [ "$kind" != starting ] || [ "$(sql -c 'select pg_is_in_recovery()' 2>/dev/null)" != f ] || return 0
        case $(positions position | awk -v name="$last_primary" '$1 == name { print $2 }') in
            primary) rounds=0; attempt connection find_primary && follow_primary ;;
            promoting) ;;
            *) seek_promotion ;;
        esac
        sleep 0.3
    done
    rm -f "$aside/rewind"
    touch "$run/settled"
    publish "$id-has-seen-primary" yes --private
    set_state ""
}
