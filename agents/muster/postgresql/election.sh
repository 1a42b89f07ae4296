# Which node may be promoted?
#
# Each acknowledged commit is on the last primary and, in the mode sync, on two of the holders. So the nodes present have
# them all if the last primary is among them, or if at most one holder is not. Of these nodes, the one with the newest
# timeline and the longest log has them all. That needs timelines that only grow, which skip_timelines ensures.

UNUSED_TIMELINE='# This timeline is not an ancestor, or is unknown here.'
# PostgreSQL's own objects have lower numbers.
FIRST_USER_OID=16384

# Sets system, timeline, received, replayed, requested and kind:
#   used, unused  the server has read all of its log; in an unused database nothing was ever created
#   starting      it has not yet
#   broken        it does not run, or refuses our questions
#   empty         the node has no database
read_position() {
    system=0 timeline=0 received=0 replayed=0 kind=empty
    [ -e "$datadir/PG_VERSION" ] || return 0
    kind=broken
    is_running || return 0
    kind=starting
    as_owner "$bindir/pg_isready" -q -d "$local_server" || return 0
    answer=$(query "$local_server replication=database" -c "
        select pg_last_wal_replay_lsn(), pg_last_wal_receive_lsn(), case when greatest((select max(oid) from pg_database), (select max(oid) from pg_roles),
            (select max(oid) from pg_class)) < $FIRST_USER_OID then 'unused' else 'used' end
        where pg_is_in_recovery() and pg_last_wal_receive_lsn() is not null" -c IDENTIFY_SYSTEM 2>"$run/refusal") || kind=broken
    # shellcheck disable=SC2086
    set -- $answer
    [ $# = 7 ] || return 0
    replayed=$(lsn_number "$1") requested=$(lsn_number "$2") kind=$3 system=$4 timeline=$5 received=$(lsn_number "$6")
}

position() {
    echo "$last_timeline $kind $system $timeline $received $(newest_history)"
}

# Prints "NODE KIND SYSTEM TIMELINE LSN NEWEST_HISTORY" for the positions that were read after the last promotion.
positions() {
    published "$id-$1" | sed -n "s/^\([^ ]*\) $last_timeline /\1 /p" | sort
}

# The database system that the cluster begins with: the only one in use, or else the first. Fails if several are in use.
first_system() {
    echo "$1" | awk '
        $2 == "used" && !seen[$3]++ { count++; used = $3 }
        $2 == "unused" && unused == "" { unused = $3 }
        END { print count ? used : unused; exit count > 1 }'
}

# count_positions POSITIONS SYSTEM: sets voters, best (those with the most data), best_timeline, newest, answers and primary_is.
count_positions() {
    voters='' best='' best_timeline=0 best_lsn=0 newest=$last_timeline answers=0 primary_is=absent
    while read -r its_name its_kind its_system its_timeline its_lsn its_history; do
        case $its_kind in used | unused | empty) answers=$((answers + 1)) ;; esac
        [ "$its_name" != "$last_primary" ] || primary_is=$its_kind
        [ -n "$2" ] && [ "$its_system" = "$2" ] || continue
        voters=$voters,$its_name
        case $its_name:$its_timeline in
            "$last_primary:$last_timeline") primary_is=complete ;;
            "$last_primary":*) primary_is=unpromoted ;;
        esac
        [ "$its_history" -le "$newest" ] || newest=$its_history
        if [ "$its_timeline $its_lsn" = "$best_timeline $best_lsn" ]; then
            best=$best,$its_name
        elif [ $((its_timeline > best_timeline || its_timeline == best_timeline && its_lsn > best_lsn)) = 1 ]; then
            best=$its_name best_timeline=$its_timeline best_lsn=$its_lsn
        fi
    done <<END
$1
END
}

# A primary that shuts down in order and leaves tells the others where its log ends.
has_last_checkpoint() {
    ended=$(positions ended | sed -n '1s/.* //p')
    [ -n "$ended" ] && [ "$best_timeline" = "$last_timeline" ] && [ "$best_lsn" -gt "$ended" ]
}

# weigh POSITIONS: sets verdict, and what count_positions sets.
#   proven    the nodes in best have every acknowledged commit
#   unproven  one of them is to be promoted although that is not certain
#   waiting   one of the nodes in needed has to return; if that is empty, all nodes have to answer
#   several   the nodes have different databases
#   missing   none has the recorded one. Their disks may just not be mounted, so an empty database must not take its place.
weigh() {
    verdict=waiting needed=''
    chosen=${last_system:-$(first_system "$1")} || verdict=several
    count_positions "$1" "$chosen"
    for holder in $(echo "$holders" | tr , ' '); do
        is_in "$holder" "$voters" || needed=${needed:+$needed,}$holder
    done
    if [ "$verdict" = several ]; then
        :
    elif [ -z "$last_system" ] || [ "$best_timeline" -gt "$last_timeline" ]; then
        # There is no record, or it is from an old copy of the configuration.
        needed=''
        [ "$answers" -lt "${OCF_RESKEY_CRM_meta_clone_max:-1}" ] || verdict=unproven
    elif [ -z "$best" ] && [ "$answers" -ge "${OCF_RESKEY_CRM_meta_clone_max:-1}" ]; then
        verdict=missing
    elif [ "$primary_is" = complete ] && { [ -z "$needed" ] || is_record_current; }; then
        verdict=proven
    elif [ "$mode" = sync ]; then
        case $needed in *,* | "$holders") ;; *) verdict=proven ;; esac
    elif [ "$primary_is" = unpromoted ] && { [ -z "$needed" ] || is_record_current; }; then
        verdict=unproven
    elif is_in "$last_primary" "$voters"; then
        :
    elif has_last_checkpoint; then
        verdict=proven
    else
        # Asynchronous replication accepts the loss of a few seconds, but only from a standby that saw its primary go.
        needed=$last_primary
        [ "$primary_is" != starting ] || return 0
        for witness in $(published "$id-lag" | awk '$2 == "in-sync" { print $1 }'); do
            ! is_in "$witness" "$voters" || verdict=unproven
        done
    fi
}

# elect POSITIONS: the same for this node, with three more verdicts.
#   behind  the nodes wait, and this one has less data than another, or none
#   other   one of the nodes in best is to be promoted
#   create  no node has a database, and this one is to create it
elect() {
    weigh "$1"
    if [ "$primary_is" = unpromoted ]; then
        # Its promotion has failed, perhaps on a full disk. So the others go first if they can do without it.
        weigh "$(echo "$1" | awk -v name="$last_primary" '$1 != name')"
        [ "$verdict" != waiting ] || weigh "$1"
    fi
    case $verdict in
        waiting | several | missing)
            # The status offers the order for a node that waits, so only those with the most data do.
            if [ "$verdict" = waiting ] && [ -n "$best$last_system" ] && ! is_in "$node" "$best"; then
                verdict=behind
                return
            fi
            is_ordered promote || return 0
            [ "$kind" != empty ] || [ -n "$best" ] || { verdict=create; return; }
            [ "$system" != 0 ] || return 0
            count_positions "$1" "$system"
            verdict=unproven
            ;;
    esac
    if [ -z "$best" ] && [ "${1%% *}" = "$node" ]; then
        verdict=create
    elif ! is_in "$node" "$best"; then
        verdict=other
    fi
}

# Prints the positions of the nodes in the list, once all have published theirs or five seconds have passed.
collect_votes() {
    deadline=$(($(date +%s) + 5))
    while :; do
        votes=$(positions vote | awk -v list=",$1," 'index(list, "," $1 ",")')
        [ "$(list_of "$(echo "$votes" | cut -d' ' -f1)")" != "$1" ] && [ "$(date +%s)" -le "$deadline" ] || break
        sleep 0.05
    done
    echo "$votes"
}

will_stop() {
    case " $OCF_RESKEY_CRM_meta_notify_stop_uname " in *" $1 "*) ;; *) return 1 ;; esac
}

is_switch() {
    demoted=${OCF_RESKEY_CRM_meta_notify_demote_uname%% *}
    [ -n "$demoted" ] && ! will_stop "$demoted"
}

# Every instance runs this when no primary is left, so no position can grow any more. If the cluster has chosen the wrong
# node, that changes the promotion scores, and the cluster chooses again before any promotion has failed.
before_promotion() {
    rm -f "$run/elected" "$run"/paf/*
    candidate=${OCF_RESKEY_CRM_meta_notify_promote_uname%% *}
    read_position
    # PAF checks that a switch has delivered the whole log. In a failover it would only wait for a checkpoint.
    [ "$candidate" != "$node" ] || [ "$system" = 0 ] || ! is_switch || paf notify &
    notifying=$!
    read_record || return
    publish "$id-vote" "$(position)" --private
    if [ "$candidate" != "$node" ]; then
        [ -z "$(noted upstream)" ] || change_setting upstream "$candidate"
        return
    fi
    active=$OCF_RESKEY_CRM_meta_notify_start_uname
    for each in $OCF_RESKEY_CRM_meta_notify_active_uname; do
        will_stop "$each" || active="$active $each"
    done
    active=$(list_of "$active" "$node")
    votes=$(collect_votes "$active")
    elect "$votes"
    case $verdict in
        proven) holders=$(list_of "$holders" "$voters") ;;
        unproven) unproven=$((newest + 1)) mode=async holders=$active ;;
        *)
            publish "master-$id" $NEVER --wait=cluster
            [ "$verdict" != other ] || [ -z "$best" ] || publish "master-$id" 1000 --node "${best%%,*}"
            start_rejoining
            wait "$notifying"
            return
            ;;
    esac
    [ "$synchronous" = true ] || mode=async
    wait "$notifying"
    # PAF compares the positions once more. Its own are too low after a restart, and it would wait for a node that has none.
    list_of "$voters" | tr -d '\n' | tr , ' ' >"$run/paf/nodes.$node"
    echo "$votes" | while read -r its_name _ _ its_timeline its_lsn _; do
        printf '%s#%s' "$its_timeline" "$its_lsn" >"$run/paf/lsn_location.$its_name"
    done
    printf '%s\n' "$recorded" "$system $((newest + 1)) $node $unproven $mode $holders" >"$run/elected"
}

# PostgreSQL takes the first timeline that has no history file. An absent node may have begun that one just before it crashed.
skip_timelines() {
    each=$(($1 - 1))
    while [ "$each" -gt 1 ] && [ "$each" -gt $(($1 - 100)) ]; do
        file=$(history_file "$each") each=$((each - 1))
        [ -e "$file" ] || echo "$UNUSED_TIMELINE" | as_owner dd of="$file" conv=fsync status=none || return
    done
}

postgresql_promote() {
    [ -e "$run/promoted" ] && is_running && return $OCF_SUCCESS
    { read -r before && read -r last_system last_timeline last_primary unproven mode holders; } 2>/dev/null <"$run/elected" ||
        fail $OCF_ERR_GENERIC "this node is not known to have every commit"
    rm "$run/elected"
    stop_rejoining
    publish "master-$id" 1001 &
    publish "$id-position" "$last_timeline promoting" --private &
    recorded=$before
    { skip_timelines "$last_timeline" && change_setting standbys "$holders" && save_record; } ||
        fail $OCF_ERR_GENERIC "cannot record the promotion"
    rm -f "$run/positions" "$run/role-exists"
    PGCTLTIMEOUT=$((half_of_timeout * 2)) paf promote || return $OCF_ERR_GENERIC
    touch "$run/promoted"
}
