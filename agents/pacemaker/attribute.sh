# ocf:pacemaker:attribute: a node attribute that says where this resource runs.

meta_data() {
    cat <<END
<?xml version="1.0"?>
<resource-agent name="attribute" version="3.0.0">
<version>1.1</version>
<longdesc lang="en">
Gives a node attribute one value while the resource is started, and another once it has stopped.
Rules can then depend on where it runs.
</longdesc>
<shortdesc lang="en">Sets a node attribute where it runs</shortdesc>
<parameters>
<parameter name="state" unique-group="state">
<longdesc lang="en">File that exists while the resource is started.</longdesc>
<shortdesc lang="en">State file</shortdesc>
<content type="string" default="$HA_VARRUN/opa-$OCF_RESOURCE_INSTANCE.state"/>
</parameter>
<parameter name="name" unique-group="name">
<longdesc lang="en">The node attribute to set.</longdesc>
<shortdesc lang="en">Attribute</shortdesc>
<content type="string" default="opa-$OCF_RESOURCE_INSTANCE"/>
</parameter>
<parameter name="active_value">
<longdesc lang="en">What a start sets.</longdesc>
<shortdesc lang="en">Value when started</shortdesc>
<content type="string" default="1"/>
</parameter>
<parameter name="inactive_value">
<longdesc lang="en">What a stop sets.</longdesc>
<shortdesc lang="en">Value when stopped</shortdesc>
<content type="string" default="0"/>
</parameter>
</parameters>
<actions>
<action name="start" timeout="20s"/>
<action name="stop" timeout="20s"/>
<action name="monitor" timeout="20s" interval="10s" depth="0"/>
<action name="reload" timeout="20s"/>
<action name="migrate_to" timeout="20s"/>
<action name="migrate_from" timeout="20s"/>
<action name="validate-all" timeout="20s" depth="0"/>
<action name="meta-data" timeout="5s"/>
</actions>
</resource-agent>
END
}

publish() {
    "$HA_SBIN_DIR/attrd_updater" -n "$name" -U "$1" || fail $OCF_ERR_GENERIC "cannot set $name"
}

published() {
    "$HA_SBIN_DIR/attrd_updater" -n "$name" -Q 2>/dev/null | sed -n 's/^.* value="\(.*\)"$/\1/p'
}

attribute_monitor() {
    value=$(published)
    if [ -f "$state" ]; then
        [ "$value" = "$active" ] || fail $OCF_ERR_GENERIC "$name is '$value', not '$active'"
    else
        [ "${value:-$inactive}" = "$inactive" ] || fail $OCF_ERR_GENERIC "$name is '$value', not '$inactive'"
        return $OCF_NOT_RUNNING
    fi
}

: "${OCF_RESOURCE_INSTANCE:=RESOURCENAME}"
state=${OCF_RESKEY_state:-$HA_VARRUN/opa-$(instance).state}
name=${OCF_RESKEY_name:-opa-$OCF_RESOURCE_INSTANCE}
active=${OCF_RESKEY_active_value-1}
inactive=${OCF_RESKEY_inactive_value-0}

case $ACTION in
    meta-data) meta_data ;;
    start | reload | migrate_from) publish "$active" && mark_started "$state" ;;
    stop | migrate_to)
        if [ -f "$state" ] || [ -n "$(published)" ]; then publish "$inactive"; fi
        rm -f "$state"
        ;;
    monitor) attribute_monitor ;;
    validate-all)
        [ "$active" != "$inactive" ] || fail $OCF_ERR_CONFIGURED "active_value and inactive_value have to differ"
        ;;
    *) unimplemented "start|stop|monitor|reload|migrate_to|migrate_from|validate-all|meta-data" ;;
esac
