# Pacemaker's libraries, which booth and dlm need, keep pacemaker-schemas installed. So this package cannot own
# the schemas' paths, and fills in only those that are missing.
for schema in /usr/share/muster/schemas/*.rng; do
    [ ! -f "$schema" ] || [ -e "/usr/share/pacemaker/${schema##*/}" ] || ln -sf "$schema" /usr/share/pacemaker/
done
