# ocf:muster:balancer-port: a port that answers a load balancer. The text of process.sh follows this one, and runs the server.

if [ "$ACTION" = meta-data ]; then
    cat <<END
<?xml version="1.0"?>
<resource-agent name="balancer-port" version="1.0">
<version>1.1</version>
<longdesc lang="en">
Opens a TCP port that accepts connections, and answers every HTTP request with 200 and nothing else.
Place it like an address. A load balancer that asks this port on all nodes then sends the clients to
the node that serves. See 'muster help clouds'.
</longdesc>
<shortdesc lang="en">Tells a load balancer which node serves</shortdesc>
<parameters>
<parameter name="port" required="1" unique-group="port">
<longdesc lang="en">The TCP port that the balancer asks. Each service needs its own.</longdesc>
<shortdesc lang="en">TCP port</shortdesc>
<content type="integer" />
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
    exit $OCF_SUCCESS
fi
case $ACTION in start | validate-all)
    is_number "$OCF_RESKEY_port" && [ "$OCF_RESKEY_port" -ge 1 ] && [ "$OCF_RESKEY_port" -le 65535 ] ||
        fail $OCF_ERR_CONFIGURED "port must be a number from 1 to 65535, not '$OCF_RESKEY_port'"
    ;;
esac
export OCF_RESKEY_command="${MUSTER_COMMAND:-muster} balancer-port $OCF_RESKEY_port"
