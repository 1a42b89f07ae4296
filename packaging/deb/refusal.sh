# A name package that refuses to replace a running Pacemaker writes dpkg's process id here. dpkg goes on
# with the other packages after an error, and muster would then replace the originals by itself.
REFUSED=/run/muster-refused
if [ "$(cat $REFUSED 2>/dev/null)" = $PPID ]; then
    echo "$DPKG_MAINTSCRIPT_PACKAGE: not installed, because Pacemaker was running. See the first error above." >&2
    exit 1
fi
