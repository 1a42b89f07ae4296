# What the nodes tell each other and the status: node attributes, and the record of the last promotion.

NEVER=-INFINITY

# publish NAME VALUE [OPTION]...: a node attribute that lasts until the node leaves. An empty value deletes it.
publish() {
    attribute=$1 value=$2
    shift 2
    if [ -n "$value" ]; then set -- --update="$value" "$@"; else set -- --delete "$@"; fi
    "$HA_SBIN_DIR/attrd_updater" --name "$attribute" "$@"
}

# Prints "NODE VALUE" for each node that has the attribute.
published() {
    "$HA_SBIN_DIR/attrd_updater" --name "$1" --query --all 2>/dev/null |
        sed -n 's/^name="[^"]*" host="\([^"]*\)" value="\(..*\)"$/\1 \2/p'
}

# What keeps this node from replicating. internal/forecast/postgresql.ts reads these words.
set_state() {
    [ "$(noted state)" != "$*" ] || return 0
    publish "$id-state" "$*" && echo "$*" >"$run/state"
}

# is_ordered rejoin|promote: the administrator's order names a timeline, so that it does not outlast its occasion.
is_ordered() {
    [ "$("$HA_SBIN_DIR/crm_attribute" --node "$node" --name "$id-$1" --query --quiet 2>/dev/null)" = "$last_timeline" ]
}

forget_order() {
    "$HA_SBIN_DIR/crm_attribute" --node "$node" --name "$id-$1" --delete --quiet >/dev/null
}

# The record is a cluster property, so it outlasts a power cut. Only the primary, or the node that becomes it, writes it.
#   last_system    the identifier of the database system; empty before the first promotion
#   last_timeline  the timeline that the last promotion began, or was about to begin
#   last_primary   the node of that promotion
#   unproven       the last timeline that may have begun without all acknowledged commits
#   mode           sync if each acknowledged commit is on two of the holders, and else async
#   holders        a list of nodes
record() {
    "$HA_SBIN_DIR/crm_attribute" --type crm_config --set-name muster-postgresql --name "$id-last-promotion" --quiet "$@"
}

read_record() {
    # Exit code 105 says that there is none.
    recorded=$(record --query 2>/dev/null) || [ $? = 105 ] || return
    read -r last_system last_timeline last_primary unproven mode holders <<END
$recorded
END
    : "${last_timeline:=0}"
}

# Half of the nodes can have quorum through an arbitrator. After a boot, they may not know of a promotion in the other half.
is_record_current() {
    [ -z "$(published "$id-has-seen-primary")" ] || return 0
    [ $((2 * $("$HA_SBIN_DIR/crm_node" --partition | wc -w))) -gt "$(grep -c '^[[:space:]]*ring0_addr:' "$COROSYNC_FOLDER/corosync.conf")" ]
}

save_record() {
    set -- "$last_system $last_timeline $last_primary $unproven $mode $holders"
    [ "$1" = "$recorded" ] || { record --update "$1" && recorded=$1; }
}

# Lists of nodes are sorted, and have commas.
list_of() {
    echo "$*" | tr -s ', ' '\n' | sed '/^$/d' | sort -u | paste -sd, -
}

is_in() {
    case ,$2, in *,"$1",*) ;; *) return 1 ;; esac
}
