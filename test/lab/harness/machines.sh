# For the lab's scripts, to be sourced with the package as $1: the lab's command in $lab, what a
# script needs to be run at all, and commands on nodes. Sets a trap that takes the machines down.
# Usage: . machines.sh "${1:-}" LAB_ID

skip() { echo "SKIPPED: $1"; exit 0; }
fail() { echo "FAILED: $1"; exit 1; }
deb=$1
[[ -n $deb ]] || skip "no package given (npm run package builds one)"
[[ -f $deb ]] || fail "there is no package $deb (npm run package builds one)"
lab=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../machines/lab
missing=$("$lab" needs 2>&1) || skip "$missing"
export LAB_ID=$2 LAB_QUIET=1
scratch=$(mktemp)
trap '"$lab" down >/dev/null 2>&1 || true; rm -f "$scratch"' EXIT

on() { "$lab" exec "$1" "$2"; }
# Until a command goes well on node1: until_so COMMAND [SECONDS]
until_so() {
  local _
  for _ in $(seq $((2 * ${2:-60}))); do
    if on node1 "$1" >/dev/null 2>&1; then return 0; fi
    sleep 0.5
  done
  fail "$1"
}
