# Sends each event to the recipient, a host, as a trap of PACEMAKER-MIB. No MIB file is needed here.
#   trap_binary (/usr/bin/snmptrap), trap_version (2c), trap_community (public), trap_options
#   trap_node_states, trap_fencing_tasks, trap_resource_tasks   which to send, with commas (all)
#   trap_monitor_success=true               also monitors that found all well
#   trap_add_hires_timestamp_oid=false      without hrSystemDate
#   trap_ignore_string, trap_ignore_int32   for fields that the event lacks (n/a, 2147483647)
#   trap_snmp_persistent_dir                where snmptrap keeps its state

PACEMAKER=.1.3.6.1.4.1.32723
FIELD=$PACEMAKER.1
SYSTEM_DATE=.1.3.6.1.2.1.25.1.2

# Ends the agent unless the list $2 has the word $1.
only() {
    echo "${2:-all}" | tr ', ' '\n\n' | grep -qixF -e all -e "$1" || exit 0
}

# The eight bytes of a DateAndTime.
date_bytes() {
    # shellcheck disable=SC2046
    printf '%04x%02x%02x%02x%02x%02x%02x' \
        $(date -d "@$CRM_alert_timestamp_epoch" '+%Y %-m %-d %-H %-M %-S') \
        "$(expr "${CRM_alert_timestamp_usec:-0}" / 100000)"
}

need_recipient "an SNMP manager"
case $CRM_alert_kind in
    node) only "$CRM_alert_desc" "$trap_node_states" ;;
    fencing) only "$CRM_alert_task" "$trap_fencing_tasks" ;;
    resource) only "$CRM_alert_task" "$trap_resource_tasks" ;;
esac
[ "$CRM_alert_task $CRM_alert_rc ${trap_monitor_success:-false}" != "monitor $CRM_alert_target_rc false" ] || exit 0

text=${trap_ignore_string-n/a} number=${trap_ignore_int32:-2147483647}
set -- "$CRM_alert_recipient" "" $PACEMAKER.2.1 \
    $FIELD.1 s "${CRM_alert_node-$text}" $FIELD.2 s "${CRM_alert_rsc-$text}" \
    $FIELD.3 s "${CRM_alert_task-$text}" $FIELD.4 s "${CRM_alert_desc-$text}" \
    $FIELD.5 i "${CRM_alert_status:-$number}" $FIELD.6 i "${CRM_alert_rc:-$number}" \
    $FIELD.7 i "${CRM_alert_target_rc:-$number}" \
    $FIELD.8 s "${CRM_alert_attribute_name-$text}" $FIELD.9 s "${CRM_alert_attribute_value-$text}"
[ "${trap_add_hires_timestamp_oid:-true}" != true ] || set -- "$@" $SYSTEM_DATE x "$(date_bytes)"
[ "$trap_version" = 3 ] || set -- -c "${trap_community:-public}" "$@"

export SNMP_PERSISTENT_DIR="${SNMP_PERSISTENT_DIR:-${trap_snmp_persistent_dir:-/var/lib/pacemaker/snmp}}"
# shellcheck disable=SC2086
exec "${trap_binary:-/usr/bin/snmptrap}" -v "${trap_version:-2c}" $trap_options "$@"
