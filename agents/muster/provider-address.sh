# ocf:muster:provider-address: has a program tell a provider where an address is. The text of process.sh follows this one,
# and runs the loop. No operation waits for the provider or fails with it, so its faults move, demote and fence nothing.

if [ "$ACTION" = meta-data ]; then
    cat <<END
<?xml version="1.0"?>
<resource-agent name="provider-address" version="1.0">
<version>1.1</version>
<longdesc lang="en">
Runs a program of yours on the node that has an address, so that a cloud or a hoster routes the
address there. The program is repeated until it succeeds, and three more times within seven minutes.
Its failure shows in the status, and stops nothing. See 'muster help clouds'.
</longdesc>
<shortdesc lang="en">Tells a provider which node has an address</shortdesc>
<parameters>
<parameter name="ip" required="1" unique-group="address">
<longdesc lang="en">The address that the clients use. It is the program's first argument, and the node's name is the second.</longdesc>
<shortdesc lang="en">IP address</shortdesc>
<content type="string" />
</parameter>
<parameter name="program" required="1">
<longdesc lang="en">The absolute path of the program, without arguments. It has two minutes, and must exit with 0 if the address is routed to that node already.</longdesc>
<shortdesc lang="en">Program</shortdesc>
<content type="string" />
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
if [ "$ACTION" = validate-all ]; then
    [ -n "$OCF_RESKEY_ip" ] || fail $OCF_ERR_CONFIGURED "the parameter ip is missing"
    case $OCF_RESKEY_program in /*) ;; *) fail $OCF_ERR_CONFIGURED "program must be an absolute path" ;; esac
    [ -f "$OCF_RESKEY_program" ] && [ -x "$OCF_RESKEY_program" ] ||
        fail $OCF_ERR_INSTALLED "no such program: $OCF_RESKEY_program"
fi

# A provider may carry out the former node's order after this node's, or say yes and do nothing. So a success is repeated.
# shellcheck disable=SC2016
export MUSTER_LOOP='
node=${OCF_RESKEY_CRM_meta_on_node:-$("$HA_SBIN_DIR/crm_node" -n)}
report() { [ "$1" = "$reported" ] || { "$HA_SBIN_DIR/attrd_updater" -n "$MUSTER_ATTRIBUTE" -U "$1" && reported=$1; }; }
for pause in 30 90 300 infinity; do
    retry=1
    until timeout -k 5 120 "$OCF_RESKEY_program" "$OCF_RESKEY_ip" "$node"; do
        report $?
        sleep $retry
        [ $retry -ge 16 ] || retry=$((retry * 2))
    done
    until report 0; do sleep 5; done
    sleep $pause
done'
MUSTER_ATTRIBUTE=$(instance)-exit-code
# shellcheck disable=SC2016
export HA_SBIN_DIR MUSTER_ATTRIBUTE OCF_RESKEY_command='sh -c "$MUSTER_LOOP"'
