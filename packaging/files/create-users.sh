# The user and group that own the cluster's state, as every cluster stack names them.
# Red Hat's and SUSE's families reserve an id for them, on which shared storage and containers rely.
case " $([ ! -r /etc/os-release ] || { . /etc/os-release; echo "$ID $ID_LIKE"; }) " in
    *" rhel "* | *" fedora "*) reserved_id=189 ;;
    *" suse "* | *" sles "*) reserved_id=90 ;;
    *) reserved_id= ;;
esac
# id_option DATABASE OPTION: prints the option that asks for that id, if it is free.
id_option() {
    if [ -n "$reserved_id" ] && ! getent "$1" $reserved_id >/dev/null; then echo "$2 $reserved_id"; fi
}
if ! getent group haclient >/dev/null; then
    groupadd --system $(id_option group --gid) haclient
fi
if ! getent passwd hacluster >/dev/null; then
    useradd --system $(id_option passwd --uid) --gid haclient --home-dir /var/lib/pacemaker --no-create-home \
        --shell /usr/sbin/nologin --comment "cluster user" hacluster
fi
# The arbitrator's daemon runs without privileges.
if ! getent group coroqnetd >/dev/null; then
    groupadd --system coroqnetd
fi
if ! getent passwd coroqnetd >/dev/null; then
    useradd --system --gid coroqnetd --home-dir /etc/corosync/qnetd --no-create-home \
        --shell /usr/sbin/nologin --comment "quorum device arbitrator" coroqnetd
fi
mkdir -p /etc/corosync/qnetd /etc/corosync/qdevice/net /etc/corosync/uidgid.d /etc/muster/health-checks /etc/muster/rolling /etc/pacemaker /var/lib/corosync /var/lib/pacemaker /var/lib/pcsd \
    /var/log/cluster /var/log/corosync /var/log/pacemaker /var/log/pcsd
chmod 700 /var/lib/pcsd
# The parent is root's first, so that hacluster cannot put a link where root is about to chown.
chown root:haclient /etc/pacemaker /var/lib/pacemaker
chmod 750 /etc/pacemaker /var/lib/pacemaker
for name in cib pengine cores blackbox; do
    dir=/var/lib/pacemaker/$name
    if [ ! -L "$dir" ]; then install -d -o hacluster -g haclient -m 750 "$dir"; fi
done
# 'crm cluster init' makes SSH keys as hacluster, who cannot create this folder in a home that is root's.
if [ ! -L /var/lib/pacemaker/.ssh ]; then install -d -o hacluster -g haclient -m 700 /var/lib/pacemaker/.ssh; fi
# Members of the group write logs of their own there, but cannot replace those of others.
chown hacluster:haclient /var/log/pacemaker
chmod 1770 /var/log/pacemaker
