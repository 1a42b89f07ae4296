# dpkg remembers the packages that this one replaced. Purging them would delete the configuration,
# keys and enabled units of the cluster that now runs on muster.

# From preinst to postinst, which cannot tell a return after a removal from an upgrade.
ARRIVING=/run/muster-arriving

is_known() {
    case $(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null) in "" | not-installed) return 1 ;; esac
}

# keep_conffile PACKAGE FILE: a purge passes over a diverted file. It stays in its place.
keep_conffile() {
    if is_known "$1" && [ -z "$(dpkg-divert --listpackage "$2")" ]; then
        dpkg-divert --quiet --package muster --no-rename --divert "$2.replaced" --add "$2"
    fi
}

# guard_purge PACKAGE COMMANDS: while muster is there, the package's purge does no more than these.
# dpkg has no way to call off another package's script, so it gets a line; a reinstallation drops it.
guard_purge() {
    script=$(dpkg-query --control-path "$1" postrm 2>/dev/null) || return 0
    if [ -f "$script" ] && ! grep -q /usr/sbin/muster "$script"; then
        sed -i "1a if [ \"\$1\" = purge ] && [ -e /usr/sbin/muster ]; then $2; exit 0; fi" "$script"
    fi
}

# Version 0.2.0 diverted these between its removal and its purge.
SHARED_CONFFILES="/etc/default/pacemaker /etc/logrotate.d/pacemaker"

# undivert PACKAGE FILES
undivert() {
    for file in $2; do
        if [ "$(dpkg-divert --listpackage "$file")" = "$1" ]; then
            dpkg-divert --quiet --package "$1" --no-rename --remove "$file"
        fi
    done
}

take_over() {
    undivert pacemaker-common "$SHARED_CONFFILES"
    keep_conffile corosync /etc/corosync/corosync.conf
    keep_conffile sbd /etc/default/sbd
    guard_purge corosync "update-rc.d corosync remove"
    for package in corosync-qdevice corosync-qnetd; do
        keep_conffile $package /etc/default/$package
        guard_purge $package "update-rc.d $package remove"
    done
    guard_purge pacemaker "update-rc.d pacemaker remove"
    guard_purge pacemaker-remote "update-rc.d pacemaker_remote remove"
    guard_purge pacemaker-common true
    guard_purge sbd "update-rc.d sbd remove"
    guard_purge pcs "update-rc.d pcsd remove; update-rc.d pcsd-ruby remove; deb-systemd-helper purge pcsd-ruby.service"
}

hand_back() {
    undivert muster "/etc/default/corosync-qdevice /etc/default/corosync-qnetd"
    undivert muster "/etc/corosync/corosync.conf /etc/default/sbd"
}
