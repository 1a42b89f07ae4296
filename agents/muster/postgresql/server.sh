# The server on this node: its paths, its settings, its processes.

ROLE=muster_replication
COROSYNC_FOLDER=$MUSTER_ROOT/etc/corosync

# Sets bindir, pgdata and datadir. Of several versions, Debian gives the port to the one in use. Otherwise the oldest
# counts, so that installing a newer one changes nothing.
find_paths() {
    bindir=$OCF_RESKEY_bindir pgdata=$OCF_RESKEY_pgdata datadir=$OCF_RESKEY_datadir
    on_port=$(grep -ls "^port *= *$pgport\\b" /etc/postgresql/*/main/postgresql.conf | cut -d/ -f4)
    for major in ${OCF_RESKEY_version:-$on_port $(seq 13 40)}; do
        if [ -d "/etc/postgresql/$major/main" ] || [ "/usr/lib/postgresql/$major/bin" = "$bindir" ]; then
            : "${bindir:=/usr/lib/postgresql/$major/bin}" "${pgdata:=/etc/postgresql/$major/main}"
        elif [ -x "/usr/pgsql-$major/bin/postgres" ]; then
            : "${bindir:=/usr/pgsql-$major/bin}" "${pgdata:=/var/lib/pgsql/$major/data}"
        fi
    done
    : "${bindir:=/usr/bin}" "${pgdata:=/var/lib/pgsql/data}"
    : "${datadir:=$(sed -n "s/^ *data_directory *= *'\([^']*\)'.*/\1/p" "$pgdata/postgresql.conf" 2>/dev/null)}"
    datadir=$(readlink -m "${datadir:-$pgdata}")
}

as_owner() {
    setpriv --reuid "$owner" --regid "$owner_group" --init-groups "$@"
}

# query CONNECTION [OPTION]...: prints the fields with blanks between them.
query() {
    connection=$1
    shift
    as_owner "$bindir/psql" -XqAtw -F ' ' -v ON_ERROR_STOP=1 -d "$connection" "$@"
}

sql() {
    query "$local_server" "$@"
}

control_data() {
    "$bindir/pg_controldata" "$datadir" | sed -n "s/^$1: *//p"
}

# A position in the write-ahead log, such as 0/3000148, as a number.
lsn_number() {
    echo $(((0x${1%/*} << 32) + 0x${1#*/}))
}

lsn_text() {
    printf '%X/%X\n' $(($1 >> 32)) $(($1 & 0xffffffff))
}

# The name of the file with this position, without the timeline.
segment_of() {
    printf '%08X%08X\n' $(($1 >> 32)) $((($1 & 0xffffffff) / $(control_data 'Bytes per WAL segment')))
}

history_file() {
    printf '%s/pg_wal/%08X.history\n' "$datadir" "$1"
}

newest_history() {
    for file in "$datadir"/pg_wal/????????.history; do :; done
    file=${file##*/}
    case $file in '?'*) echo 1 ;; *) echo $((0x${file%.*})) ;; esac
}

# The value of one of our notes about the running instance; empty if there is none.
noted() {
    [ ! -e "$run/$1" ] || cat "$run/$1"
}

# How to reach a node's server, over each link of the cluster in turn, and only if it is a primary.
connection_to() {
    hosts=$(awk -v wanted="$1" '
        $1 ~ /^ring[0-9]_addr:/ { found = found "," $2 }
        $1 == "name:" { name = $2 }
        /}/ { if (name == wanted) print substr(found, 2); found = name = "" }' "$COROSYNC_FOLDER/corosync.conf")
    echo "host=${hosts:-$1} port=$pgport user=$ROLE passfile=$run/passfile target_session_attrs=read-write" \
        "options=-cdefault_transaction_read_only=off connect_timeout=3 keepalives_idle=2 keepalives_interval=1 tcp_user_timeout=5000"
}

# Every node derives the same password from the cluster's key. It passes only through pipes and this file.
write_password() {
    [ -s "$run/passfile" ] && [ ! "$COROSYNC_FOLDER/authkey" -nt "$run/passfile" ] && return
    { echo "$ROLE"; cat "$COROSYNC_FOLDER/authkey"; } | sha256sum | sed "s/ .*//; s/^/*:*:*:$ROLE:/" |
        install -o "$owner" -m 600 /dev/stdin "$run/passfile"
    rm -f "$run/role-exists"
}

# The value of synchronous_standby_names for a list of nodes.
standby_names() {
    [ "$synchronous" = false ] || echo "ANY 1 (\"$1\")" | sed 's/,/","/g'
}

# The server starts with this file. The administrator's postgresql.conf overrides what stands before it.
write_settings() {
    upstream=$(noted upstream) standbys=$(noted standbys)
    # Without an upstream, the server still has to try: that shows that it has read all of its own log.
    source="host=$run/no-primary-yet"
    [ -z "$upstream" ] || source=$(connection_to "$upstream")
    {
        echo "# The cluster writes this file. Put your settings into $pgdata/postgresql.conf."
        printf '%s\n' "listen_addresses = '*'" "wal_keep_size = 1GB" "wal_retrieve_retry_interval = 200ms" "logging_collector = on"
        case $pgdata in /etc/postgresql/*)
            printf '%s\n' "log_directory = '/var/log/postgresql'" "log_rotation_age = 0" "log_rotation_size = 0" \
                "log_filename = 'postgresql-$(echo "${pgdata#/etc/postgresql/}" | tr / -).log'" ;;
        esac
        printf '%s\n' "include '$pgdata/postgresql.conf'" "port = $pgport" "hot_standby = on" "wal_log_hints = on" \
            "recovery_target_timeline = 'latest'" "primary_slot_name = ''" \
            "primary_conninfo = '$source application_name=$node'" \
            "synchronous_standby_names = '$(standby_names "${standbys:-$node}")'"
        noted limits
        # Debian's folder for these two versions is made by the unit, which does not run.
        case $(cat "$datadir/PG_VERSION" 2>/dev/null) in 13 | 14) echo "stats_temp_directory = 'pg_stat_tmp'" ;; esac
    } >"$run/settings.$$" && mv "$run/settings.$$" "$run/postgresql.conf"
}

# change_setting upstream|standbys VALUE
change_setting() {
    [ "$(noted "$1")" != "$2" ] || return 0
    echo "$2" >"$run/$1"
    write_settings || return
    ! is_running || kill -s HUP "$postmaster"
}

# Sets postmaster. After a boot, the number in the file can belong to any process.
is_running() {
    read -r postmaster 2>/dev/null <"$datadir/postmaster.pid" && [ "/proc/$postmaster/cwd" -ef "$datadir" ]
}

# Also those that have outlived the postmaster.
server_processes() {
    for process in $(pgrep -x -u "$owner" 'postgres|postmaster' 2>/dev/null); do
        [ ! "/proc/$process/cwd" -ef "$datadir" ] || echo "$process"
    done
}

configured() {
    as_owner "$bindir/postgres" -C "$1" -D "$pgdata" -c config_file="$run/postgresql.conf"
}

# A standby cannot start with lower limits than its primary had, and a copy does not include Debian's /etc/postgresql.
raise_limits() {
    rm -f "$run/limits"
    write_settings
    "$bindir/pg_controldata" "$datadir" | sed -n 's/_xact/_transaction/; s/^\(max_[a-z_]*\) setting: */\1 /p' | while read -r name least; do
        [ "$(configured "$name")" -ge "$least" ] || echo "$name = $least"
    done >"$run/limits"
    write_settings
}

# The primary repeats this, because an administrator may replace pg_hba.conf at any time.
admit_role() {
    ! grep -qs "^host.* $ROLE " "$(noted rules)" || return 0
    as_owner sed -i --follow-symlinks "1i host replication,postgres $ROLE samenet scram-sha-256" "$(noted rules)"
    ! is_running || kill -s HUP "$postmaster"
}

# Once the server has opened its log file, pg_ctl only refers to that.
print_last_error() {
    # shellcheck disable=SC2012
    file=$(ls -t "/var/log/postgresql/postgresql-$(echo "${pgdata#/etc/postgresql/}" | tr / -).log" "$datadir"/log/* 2>/dev/null | head -n 1)
    [ -z "$file" ] || as_owner tail -n 50 "$file" | grep -v 'the database system is\|the primary server\|terminating' |
        grep -o '\(FATAL\|PANIC\):.*' | tail -n 1
}

# A primary that has crashed starts as a standby too: it then replays its log, and adds nothing to it.
# Returns after a few seconds, even if the replay goes on.
start_standby() {
    raise_limits
    configured hba_file >"$run/rules" || return
    admit_role
    # That file overrides ours, and pg_basebackup -R writes into it.
    ! grep -qs '^primary_' "$datadir/postgresql.auto.conf" || as_owner sed -i 's/^primary_/#&/' "$datadir/postgresql.auto.conf"
    # A promotion that did not happen can have left these; see skip_timelines.
    while grep -qsx "$UNUSED_TIMELINE" "$(history_file "$(newest_history)")"; do
        rm "$(history_file "$(newest_history)")" || return
    done
    as_owner touch "$datadir/standby.signal" || return
    as_owner "$bindir/pg_ctl" -D "$pgdata" -o "-c config_file=$run/postgresql.conf" -s -t 3 start >&2
    is_running || { print_last_error; return 1; }
}

# stop_server SECONDS: in order if that takes no longer, and else by force.
stop_server() {
    ! is_running || as_owner "$bindir/pg_ctl" -D "$datadir" -s -m fast -t "$1" stop ||
        as_owner "$bindir/pg_ctl" -D "$datadir" -s -m immediate -t 10 stop
    for _ in $(seq 100); do
        left=$(server_processes)
        [ -n "$left" ] || return 0
        # shellcheck disable=SC2086
        kill -s KILL $left 2>/dev/null
        sleep 0.1
    done
    return 1
}

# A server that asks for a part of the log that does not exist calls that streaming too.
is_streaming() {
    [ "$(sql -c 'select status from pg_stat_wal_receiver where receive_start_lsn <= pg_last_wal_replay_lsn()' 2>/dev/null)" = streaming ]
}
