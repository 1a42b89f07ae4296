# For the programs beside it. They test the packages that 'packaging/build --native' has made.
set -euo pipefail
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
top=$(readlink -f "$here/../../..")
dist=$(realpath -m "${MUSTER_DIST:-$top/dist}")
PATH=$top/node_modules/.bin:$PATH
# shellcheck source=test/lab/harness/machines.sh
. "$here/../harness/machines.sh" "$(echo "$dist"/packages/muster_*.deb)" "${LAB_ID:-${0##*/}}"
unset LAB_DEB
work=$(mktemp -d /var/tmp/muster-platforms.XXXXXX)
trap '"$lab" down >/dev/null 2>&1 || true; rm -rf "$scratch" "$work"' EXIT

AGENTS="adduser resource-agents haproxy curl python3"

# use_debian SUITE: each release has its own folder of roots.
use_debian() { export LAB_SUITE=$1 LAB_DIR=${LAB_DIR:-/var/tmp/ha-lab}-$1; }

# check WHAT COMMAND...: ends the program with the command's output if the command fails.
check() {
  if ("${@:2}") >"$scratch" 2>&1; then echo "ok      $1"; else tail -n 40 "$scratch"; fail "$1"; fi
}

# must NODE LINES: fails at the first line that fails.
must() { on "$1" "set -ex; cd; export DEBIAN_FRONTEND=noninteractive; not() { ! \"\$@\"; }; $2" </dev/null; }
