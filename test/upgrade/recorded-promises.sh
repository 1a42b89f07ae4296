#!/usr/bin/env bash
# Runs promises.sh of MUSTER_SHARED for any earlier release. That script lists the accepted corrections for each
# pair of consecutive releases, and those made since the earlier release all hold for this comparison.
# Usage: OLD=DIST BIN=DIST test/upgrade/recorded-promises.sh
set -euo pipefail
version() { "$1/muster" --version | awk '{ print $NF }'; }
script=$(awk -F '\t' -v OFS='\t' -v old="$(version "$OLD")" -v new="$(version "$BIN")" '
  NF == 3 && $1 ~ /^[0-9.]+>[0-9.]+$/ { split($1, pair, ">"); if (pair[1] "" >= old "") $1 = old ">" new }
  { print }' "$MUSTER_SHARED/conformance/promises/promises.sh")
exec bash -c "$script"
