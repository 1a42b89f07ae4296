# ocf:pacemaker:controld: the daemon of the lock manager DLM, which GFS2, OCFS2 and lvmlockd need.

meta_data() {
    cat <<END
<?xml version="1.0"?>
<resource-agent name="controld" version="3.0.0">
<version>1.1</version>
<longdesc lang="en">
Runs dlm_controld, the daemon of the kernel's lock manager DLM. Shared file systems and shared volume groups
need it on every node that uses them, so make it a clone.
</longdesc>
<shortdesc lang="en">Lock manager for shared file systems</shortdesc>
<parameters>
<parameter name="args">
<longdesc lang="en">Options for the daemon. With the default, it leaves the fencing of nodes that it has never seen to the cluster.</longdesc>
<shortdesc lang="en">Options</shortdesc>
<content type="string" default="-s 0"/>
</parameter>
<parameter name="daemon" unique-group="daemon">
<longdesc lang="en">The program to run.</longdesc>
<shortdesc lang="en">Program</shortdesc>
<content type="string" default="dlm_controld"/>
</parameter>
<parameter name="allow_stonith_disabled">
<longdesc lang="en">Start even if the cluster property stonith-enabled is false. After the loss of a node, all locks then wait for ever.</longdesc>
<shortdesc lang="en">Start without fencing</shortdesc>
<content type="string" default="false"/>
</parameter>
<parameter name="allow_fencing_disabled">
<longdesc lang="en">The same as allow_stonith_disabled, under its name since Pacemaker 3.0.2.</longdesc>
<shortdesc lang="en">Start without fencing</shortdesc>
<content type="string" default="false"/>
</parameter>
</parameters>
<actions>
<action name="start" timeout="90s"/>
<action name="stop" timeout="100s"/>
<action name="monitor" timeout="20s" interval="10s" depth="0" start-delay="0s"/>
<action name="meta-data" timeout="5s"/>
<action name="validate-all" timeout="30s" depth="0"/>
</actions>
</resource-agent>
END
}

CONFIGFS=$MUSTER_ROOT/sys/kernel/config
LOCKSPACES=$MUSTER_ROOT/sys/kernel/dlm
PID_FILE=$HA_VARRUN/dlm_controld/dlm_controld.pid

is_true() {
    case $1 in [Tt][Rr][Uu][Ee] | [Yy][Ee][Ss] | [Oo][Nn] | [Yy] | 1) ;; *) return 1 ;; esac
}

# property NAME DEFAULT
property() {
    "$HA_SBIN_DIR/crm_attribute" --type crm_config --name "$1" --query --quiet --default "$2"
}

# Sets $pid. The file outlasts a daemon that was killed, and its number may be another process's by now.
is_running() {
    pid=$(cat "$PID_FILE" 2>/dev/null)
    is_number "$pid" || return 1
    case $(cat "/proc/$pid/stat" 2>/dev/null) in
        "$pid ($(printf '%.15s' "${daemon##*/}")) "[!Z]*) ;;
        *) return 1 ;;
    esac
}

# Only a reboot ends a lockspace whose daemon is gone, and the other nodes wait for its locks until then.
fence_for_abandoned_locks() {
    [ -n "$(ls "$LOCKSPACES" 2>/dev/null)" ] || return 0
    reason "The kernel has DLM lockspaces that no working $daemon controls: this node must be fenced"
    "$HA_SBIN_DIR/stonith_admin" --reboot "$("$HA_SBIN_DIR/crm_node" -n)" --tag controld
    exit $OCF_ERR_GENERIC
}

controld_monitor() {
    if ! is_running; then
        fence_for_abandoned_locks
        return $OCF_NOT_RUNNING
    fi
    dlm_tool status -v 2>/dev/null | grep -q 'stateful_merge_wait=1' || return $OCF_SUCCESS
    fence_for_abandoned_locks
    fail $OCF_ERR_GENERIC "$daemon waits for an administrator, because the cluster was split and has merged without fencing"
}

check_programs() {
    command -v "$daemon" >/dev/null || fail $OCF_ERR_INSTALLED "$daemon is not installed (package dlm-controld or dlm)"
    grep -qs dlm-fence "$(command -v dlm_stonith)" || grep -Eqs '^(fence_all|device) ' "$MUSTER_ROOT/etc/dlm/dlm.conf" ||
        fail $OCF_ERR_INSTALLED "$daemon could not fence, because muster's dlm_stonith is missing; see 'muster help shared-file-systems'"
}

load_kernel_part() {
    [ -d "$CONFIGFS/dlm" ] && return
    [ -d /sys/module/dlm ] || modprobe dlm || fail $OCF_ERR_INSTALLED "The kernel has no module dlm"
    [ -d "$CONFIGFS/dlm" ] || mount -t configfs configfs "$CONFIGFS" || fail $OCF_ERR_INSTALLED "Cannot mount $CONFIGFS"
}

# The daemon has told the kernel the addresses of the nodes.
is_ready() {
    is_running && [ -n "$(cat "$CONFIGFS"/dlm/cluster/comms/*/addr_list 2>/dev/null)" ]
}

controld_start() {
    controld_monitor && return
    check_programs
    is_true "$OCF_RESKEY_allow_stonith_disabled" || is_true "${OCF_RESKEY_allow_fencing_disabled:-}" ||
        is_true "$(property stonith-enabled true)" ||
        fail $OCF_ERR_CONFIGURED "DLM needs fencing, but the cluster property stonith-enabled is false"
    [ "$(property no-quorum-policy stop)" = freeze ] ||
        echo "A node without quorum cannot unmount a shared file system: set no-quorum-policy=freeze" >&2
    load_kernel_part
    make_folder "$HA_VARRUN/cluster"
    # shellcheck disable=SC2086 # Several options.
    "$daemon" ${OCF_RESKEY_args--s 0} || fail $OCF_ERR_GENERIC "$daemon did not start"
    # It writes its number only after it has gone into the background.
    absent=0
    until is_ready; do
        is_running || absent=$((absent + 1))
        [ $absent -le 10 ] || fail $OCF_ERR_GENERIC "$daemon has ended; see the system log"
        sleep 1
    done
}

# The daemon ignores the signal while a lockspace is in use. The stop then times out.
controld_stop() {
    while is_running; do
        kill -TERM "$pid"
        sleep 1
    done
    fence_for_abandoned_locks
}

controld_validate() {
    ! is_true "$OCF_RESKEY_CRM_meta_globally_unique" ||
        fail $OCF_ERR_CONFIGURED "A node runs only one $daemon: do not set globally-unique"
    [ "$OCF_CHECK_LEVEL" != 10 ] || check_programs
}

daemon=${OCF_RESKEY_daemon:-dlm_controld}

case $ACTION in
    meta-data) meta_data ;;
    start) controld_validate && controld_start ;;
    stop) controld_stop ;;
    monitor) controld_monitor ;;
    validate-all) controld_validate ;;
    *) unimplemented "start|stop|monitor|validate-all|meta-data" ;;
esac
