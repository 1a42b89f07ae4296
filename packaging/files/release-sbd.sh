# A removed sbd leaves our units requiring it, and they would not start.
for unit in corosync pacemaker pacemaker_remote; do
    for link in /etc/systemd/system/$unit.service.requires/sbd*.service; do
        if [ -L "$link" ] && [ ! -e "$link" ]; then
            rm "$link"
            echo "muster: $unit.service no longer requires sbd; see /usr/share/doc/muster/packages.md"
        fi
    done
done
