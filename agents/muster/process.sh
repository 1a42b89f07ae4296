# ocf:muster:process: runs any program in the foreground and watches its process and its TCP port.

meta_data() {
    cat <<END
<?xml version="1.0"?>
<resource-agent name="process" version="1.0">
<version>1.1</version>
<longdesc lang="en">
Runs a program that stays in the foreground, as a process group of its own, and watches it: the
process must live and, where a port is given, listen on it. A start is complete when it listens. A
stop asks the group to end with a signal, then the program's other descendants, and kills what is left
before its time runs out. A program that puts itself into the background cannot be found or stopped.
</longdesc>
<shortdesc lang="en">Runs a program and watches its process and port</shortdesc>
<parameters>
<parameter name="command" required="1" unique-group="command">
<longdesc lang="en">The program with its arguments, as one would type it in a shell.</longdesc>
<shortdesc lang="en">Command line</shortdesc>
<content type="string" />
</parameter>
<parameter name="address">
<longdesc lang="en">IPv4 address on which the program listens; empty for any.</longdesc>
<shortdesc lang="en">Address it listens on</shortdesc>
<content type="string" default="" />
</parameter>
<parameter name="port">
<longdesc lang="en">TCP port on which the program listens; empty if it listens on none.</longdesc>
<shortdesc lang="en">TCP port it listens on</shortdesc>
<content type="integer" default="" />
</parameter>
<parameter name="directory">
<longdesc lang="en">Folder in which the program runs.</longdesc>
<shortdesc lang="en">Working directory</shortdesc>
<content type="string" default="/" />
</parameter>
<parameter name="user">
<longdesc lang="en">User as whom the program runs, with that user's groups and home folder. It must exist on every node.</longdesc>
<shortdesc lang="en">User</shortdesc>
<content type="string" default="root" />
</parameter>
<parameter name="logfile">
<longdesc lang="en">File to which its output is appended. Unless this is set, muster keeps the latest output for 'muster logs'.</longdesc>
<shortdesc lang="en">Log file</shortdesc>
<content type="string" default="/dev/null" />
</parameter>
<parameter name="stop_signal">
<longdesc lang="en">Name of the signal that asks the program to end.</longdesc>
<shortdesc lang="en">Stop signal</shortdesc>
<content type="string" default="TERM" />
</parameter>
</parameters>
<actions>
<action name="start"        timeout="20s" />
<action name="stop"         timeout="20s" />
<action name="monitor"      timeout="20s" interval="10s" depth="0"/>
<action name="validate-all" timeout="20s" depth="0" />
<action name="meta-data"    timeout="5s" />
</actions>
</resource-agent>
END
}

# When a process started, in ticks since boot: tells it from a later one with the same number.
started_at() {
    read -r stat 2>/dev/null <"/proc/$1/stat" || return 1
    # shellcheck disable=SC2086
    set -- ${stat##*) }
    case $1 in Z | X) return 1 ;; esac
    echo "${20}"
}

alive() {
    [ -f "$pidfile" ] || return 1
    read -r pid since <"$pidfile" || return 1
    [ -n "$since" ] && [ "$(started_at "$pid")" = "$since" ]
}

# any_process GROUP SESSION: patterns. The long end tells the fields from a process's name, which is free text.
any_process() {
    grep -qs ") [^ZX] [0-9]* $1 $2 [^)]\{40,\}\$" /proc/[0-9]*/stat
}

# The program, or workers that have outlived it in its session.
anything_left() {
    alive && return 0
    [ -f "$pidfile" ] && is_number "$pid" || return 1
    # Another process has its number now, so the session has ended too.
    started_at "$pid" >/dev/null && return 1
    any_process '[0-9]*' "$pid"
}

# The other process groups in its session, and those of all descendants: su begins another session.
other_groups() {
    anything_left || return 0
    cat /proc/[0-9]*/stat 2>/dev/null | awk -v leader="$pid" '
        { id = $1; sub(/.*\) /, "") }
        NF > 20 { parent[id] = $2; group[id] = $3; if ($4 == leader) ours[id] }
        END {
            do {
                grown = 0
                for (id in parent) if (!(id in ours) && (parent[id] in ours)) { ours[id]; grown = 1 }
            } while (grown)
            for (id in ours) if (group[id] != leader && !told[group[id]]++) print group[id]
        }'
}

signal_groups() {
    for group in $groups; do kill -s "$1" -- "-$group" 2>/dev/null; done
}

anything_in_groups() {
    anything_left && return 0
    for group in $groups; do
        any_process "$group" '[0-9]*' && return 0
    done
    return 1
}

# The kernel's list of listening sockets: no connection is made, nothing is written in logs.
listens() {
    [ -n "$OCF_RESKEY_port" ] || return 0
    port=$(printf '%04X' "$OCF_RESKEY_port")
    address='[0-9A-F]*'
    case $OCF_RESKEY_address in
        *.*.*.*)
            old=$IFS
            IFS=.
            # shellcheck disable=SC2086
            set -- $OCF_RESKEY_address
            IFS=$old
            # Java listens on an IPv4 address as on ::ffff:ADDRESS.
            address="\\(\\(0*FFFF0000\\)\\?$(printf '%02X%02X%02X%02X' "$4" "$3" "$2" "$1")\\|0*\\)"
            ;;
    esac
    grep -qs "^ *[0-9]*: $address:$port [0-9A-F]*:[0-9A-F]* 0A " /proc/net/tcp /proc/net/tcp6
}

# Notes the size and age of the output. 'muster logs' dates the lines by these marks.
mark_output() {
    marks=$(tail -n 999 "$kept.marks")
    printf '%s\n' "$marks" "$(stat -L -c '%s %.3Y' "$1") $(date +%s.%3N)" >"$kept.marks"
} 2>/dev/null

# Cuts our own file from over 4 MiB to its last lines. In place, because the program has it open.
trim_output() {
    [ "$(stat -c %s "$kept.log")" -gt 4194304 ] || return 0
    last=$(tail -c 262144 "$kept.log" | sed 1d)
    true >"$kept.log"
    printf '%s\n' "$last" >>"$kept.log"
    rm -f "$kept.marks"
} 2>/dev/null

# Sets output. A disk that is full or read-only must not keep the program from starting.
open_output() {
    (umask 022; mkdir -p -m 700 "${kept%/*}")
    output=$OCF_RESKEY_logfile
    if [ -z "$output" ]; then
        output=$kept.log
        trim_output
        # The folder keeps others out. A program that changes its user can still open /dev/stderr.
        { [ "$(stat -f -c %a "${kept%/*}")" -gt 0 ] && (umask 044; true >>"$output"); } || output=/dev/null
    fi
    mark_output "$output"
} 2>/dev/null

# Replaces the shell with the program. Unlike su, setpriv keeps no process of its own between them.
run_program() {
    export MUSTER_PROGRAM="$pidfile"
    set -- sh -c "exec $OCF_RESKEY_command"
    if [ -n "$account" ]; then
        IFS=: read -r USER _ uid gid _ HOME _ <<END
$account
END
        export USER HOME LOGNAME="$USER"
        [ "$uid" = "$(id -u)" ] || set -- setpriv --reuid "$uid" --regid "$gid" --init-groups "$@"
    fi
    # shellcheck disable=SC2086
    exec $heeding setsid "$@"
}

process_start() {
    alive && listens && return $OCF_SUCCESS
    if ! alive; then
        make_folder "$HA_RSCTMP"
        cd "${OCF_RESKEY_directory:-/}" ||
            fail $OCF_ERR_INSTALLED "no such folder: $OCF_RESKEY_directory"
        open_output
        # A shell has its background jobs ignore these signals. Older coreutils cannot undo that.
        heeding="env --default-signal=INT,QUIT"
        $heeding true 2>/dev/null || heeding=
        run_program </dev/null >>"$output" 2>&1 &
        pid=$!
        if ! { echo "$pid $(started_at $pid)" >"$pidfile.new" && mv "$pidfile.new" "$pidfile"; }; then
            # No stop would find it, and the cluster would start a second one elsewhere.
            kill -s KILL -- "$pid" "-$pid" 2>/dev/null
            wait "$pid"
            fail $OCF_ERR_GENERIC "cannot write $pidfile"
        fi
    fi
    # Without a port to wait for: a program that cannot run at all has ended by then.
    [ -n "$OCF_RESKEY_port" ] || sleep 0.2
    while alive; do
        listens && return $OCF_SUCCESS
        sleep 0.05
    done
    anything_left || rm -f "$pidfile"
    ending=
    # Only its parent learns how it ended.
    if [ "$pid" = "$!" ]; then
        wait "$pid"
        ending=", with exit code $?"
    fi
    fail $OCF_ERR_GENERIC "the program ended while it was starting$ending: $OCF_RESKEY_command"
}

# Sets now, in milliseconds since boot. The 1 keeps the hundredths from being read as octal.
read_clock() {
    read -r now _ </proc/uptime
    now=$((${now%.*} * 1000 + (1${now#*.} - 100) * 10))
}

# wait_while CHECK: until $deadline at most. By the clock, since a check is slow among many processes.
wait_while() {
    while "$1"; do
        read_clock
        [ "$now" -lt "$deadline" ] || return 1
        sleep 0.1
    done
}

process_stop() {
    read_clock
    # A quarter of the time allowed is kept for the kill.
    deadline=$((now + ${OCF_RESKEY_CRM_meta_timeout:-20000} * 3 / 4))
    if anything_left; then
        signal=${OCF_RESKEY_stop_signal:-TERM}
        # Now, while they can be found by their parents.
        groups=$(other_groups)
        kill -s "${signal#SIG}" -- "-$pid"
        # A database ends such children itself, in its own order.
        wait_while alive && signal_groups "${signal#SIG}"
        if ! wait_while anything_in_groups; then
            groups="$groups $(other_groups)"
            anything_left && groups="$pid $groups"
            signal_groups KILL
        fi
        read_clock
        deadline=$((now + 5000))
        wait_while anything_in_groups || fail $OCF_ERR_GENERIC "process $pid could not be killed"
    fi
    rm -f "$pidfile"
}

process_monitor() {
    if [ -z "$OCF_RESKEY_logfile" ] && [ "$kept.log" -nt "$kept.marks" ]; then
        trim_output
        mark_output "$kept.log"
    fi
    if ! alive; then
        # After a probe that says "not running", no stop comes before the next start.
        anything_left && fail $OCF_ERR_GENERIC "the process ended by itself, but its child processes are still running"
        # A process that has left both the program's session and its parent still has its environment.
        [ -n "$MUSTER_SEEK_LEFTOVERS" ] && grep -qsxzF "MUSTER_PROGRAM=$pidfile" /proc/[0-9]*/environ &&
            fail $OCF_ERR_GENERIC "the program is stopped, but has left a process"
        [ -f "$pidfile" ] && [ "$OCF_RESKEY_CRM_meta_interval" -gt 0 ] &&
            reason "the process ended by itself"
        return $OCF_NOT_RUNNING
    fi
    listens && return $OCF_SUCCESS
    fail $OCF_ERR_GENERIC "process $pid does not listen on ${OCF_RESKEY_address:-any}:$OCF_RESKEY_port"
}

process_validate() {
    [ -n "$OCF_RESKEY_command" ] || fail $OCF_ERR_CONFIGURED "the parameter command is missing"
    [ -z "$OCF_RESKEY_port" ] || is_number "$OCF_RESKEY_port" ||
        fail $OCF_ERR_CONFIGURED "port is not a number: $OCF_RESKEY_port"
    account=
    [ -z "$OCF_RESKEY_user" ] || account=$(getent passwd -- "$OCF_RESKEY_user") ||
        fail $OCF_ERR_INSTALLED "no such user: $OCF_RESKEY_user"
    program=${OCF_RESKEY_command%% *}
    (cd "${OCF_RESKEY_directory:-/}" 2>/dev/null; command -v "$program" >/dev/null) ||
        fail $OCF_ERR_INSTALLED "no such program: $program"
}

if [ "$ACTION" = meta-data ]; then
    meta_data
    exit $OCF_SUCCESS
fi
pidfile=$HA_RSCTMP/process-$(instance).pid
kept=$MUSTER_ROOT/var/log/muster/$(instance)

case $ACTION in
    start) process_validate && process_start ;;
    stop) process_stop ;;
    monitor) process_monitor ;;
    validate-all) process_validate ;;
    *) unimplemented "start|stop|monitor|validate-all|meta-data" ;;
esac
