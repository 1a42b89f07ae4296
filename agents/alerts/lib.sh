#!/bin/sh
# A sample alert agent of muster. Copy it to the same place on every node, where hacluster may run it:
#   pcs alert create id=NAME path=FILE options OPTION=VALUE
#   pcs alert recipient add NAME value=RECIPIENT

[ "$CRM_alert_kind $CRM_alert_desc" != "resource Cancelled" ] || exit 0

need_recipient() {
    [ -z "$CRM_alert_recipient" ] || return 0
    echo "$0: add $1 as this alert's recipient" >&2
    exit 1
}

# The event in one line, in the form that filters written for Pacemaker's samples look for.
event() {
    case $CRM_alert_kind in
        node) printf "Node '%s' is now '%s'" "$CRM_alert_node" "$CRM_alert_desc" ;;
        fencing) printf 'Fencing %s' "$CRM_alert_desc" ;;
        attribute)
            printf "Attribute '%s' on node '%s' was updated to '%s'" \
                "$CRM_alert_attribute_name" "$CRM_alert_node" "$CRM_alert_attribute_value"
            ;;
        resource)
            interval=${CRM_alert_interval#0} wanted=${CRM_alert_target_rc#0}
            printf "Resource operation '%s' for '%s' on '%s': %s" "$CRM_alert_task${interval:+ ($interval)}" \
                "$CRM_alert_rsc" "$CRM_alert_node" "$CRM_alert_desc${wanted:+ (target: $wanted)}"
            ;;
        *) printf 'Unhandled %s alert' "$CRM_alert_kind" ;;
    esac | tr '\r\n' '  '
}

