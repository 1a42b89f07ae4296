# Appends a line for each event to the recipient, a file.
#   debug_exec_order=true   adds the event's number, and when it was written

need_recipient "a file"
when=$CRM_alert_timestamp
if [ "$debug_exec_order" = true ]; then
    when=$(printf '%04d.  %s (%s)' "$CRM_alert_node_sequence" "$when" "$(date +%T.%6N)")
fi
printf '%s\n' "${when:+$when: }$(event)" >>"$CRM_alert_recipient"
