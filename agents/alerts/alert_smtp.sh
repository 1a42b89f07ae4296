# Mails each event to the recipient (root).
#   email_sender   who it is from (hacluster)
#   email_client   a program that takes sendmail's options (sendmail)

address() {
    case $1 in *@*) echo "$1" ;; *) echo "$1@$(uname -n)" ;; esac
}

from=$(address "${email_sender:-hacluster}")
{
    printf 'From: %s\nTo: %s\n' "$from" "$(address "${CRM_alert_recipient:-root}")"
    printf 'Subject: %s %s: %s\n\n' "$CRM_alert_timestamp" "$(crm_attribute -Gq -n cluster-name)" "$(event)"
    env | grep ^CRM_alert_ | sort
} | "${email_client:-sendmail}" -t -r "$from"
