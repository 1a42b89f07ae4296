# ocf:muster:postgresql is a command of the executable (internal/resource-agents/postgresql). This file only describes it, and calls it.

# parameter NAME TYPE DEFAULT SHORT LONG
parameter() {
    cat <<END
<parameter name="$1">
<longdesc lang="en">$5</longdesc>
<shortdesc lang="en">$4</shortdesc>
<content type="$2" default="$3" />
</parameter>
END
}

meta_data() {
    cat <<END
<?xml version="1.0"?>
<resource-agent name="postgresql" version="1.0">
<version>1.1</version>
<longdesc lang="en">
Runs PostgreSQL with streaming replication, as a promotable clone with notify=true. The agent sets up
the replication, brings crashed and empty nodes back, measures the lag, and holds a promotion back
while an absent node may have commits that no other has. See 'muster help database'.
</longdesc>
<shortdesc lang="en">Replicated PostgreSQL whose nodes rejoin by themselves</shortdesc>
<parameters>
$(
        parameter synchronous string true "Commits wait for a standby" \
            "With true, each commit waits until one standby has it. With when-possible, the primary goes on alone while it has no standby, and no standby takes over until it has caught up. With false, no commit waits, and a failover can lose the last ones."
        parameter version integer "" "Major version" \
            "The major version of PostgreSQL. Unless this is set, the one that Debian has given the port, or else the oldest."
        parameter bindir string "" "Folder of the programs" \
            "The folder of pg_ctl. It is found in the layouts of Debian and Red Hat."
        parameter pgdata string "" "Folder of postgresql.conf" \
            "The folder of postgresql.conf. It is found in the layouts of Debian and Red Hat."
        parameter datadir string "" "Folder of the data" \
            "The folder of the data. Unless this is set, data_directory in postgresql.conf, or else pgdata."
        parameter pghost string /var/run/postgresql "Folder of the socket" "The folder of the server's socket."
        parameter pgport integer 5432 "TCP port" "The server's TCP port."
        parameter system_user string postgres "System user" "The account that runs the server."
    )
</parameters>
<actions>
<action name="start"        timeout="60s" />
<action name="stop"         timeout="120s" />
<action name="monitor"      timeout="30s" interval="5s" depth="0" role="Promoted" />
<action name="monitor"      timeout="30s" interval="6s" depth="0" role="Unpromoted" />
<action name="promote"      timeout="600s" />
<action name="demote"       timeout="120s" />
<action name="notify"       timeout="60s" />
<action name="reload"       timeout="20s" />
<action name="validate-all" timeout="20s" depth="0" />
<action name="meta-data"    timeout="5s" />
</actions>
</resource-agent>
END
}

case $ACTION in
    meta-data) meta_data; exit $OCF_SUCCESS ;;
    start | stop | monitor | promote | demote | reload | validate-all) ;;
    notify)
        # A switch waits for each notification, so those that the agent does not need end here.
        case $OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation in
            pre-promote | pre-demote) ;;
            post-stop) [ "${OCF_RESKEY_synchronous:-}" = when-possible ] || exit $OCF_SUCCESS ;;
            *) exit $OCF_SUCCESS ;;
        esac
        ;;
    *) unimplemented "start|stop|monitor|promote|demote|notify|reload|validate-all|meta-data" ;;
esac
export HA_RSCTMP
# shellcheck disable=SC2086
exec ${MUSTER_COMMAND:-muster} postgresql-agent "$ACTION"
