#!/bin/sh
# Checks outage.pml with spin: it holds with all rules, and fails without any one of them.
set -eu
model=$(cd "$(dirname "$0")" && pwd)/outage.pml
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

while read -r nodes changes outages crashes partitions without; do
    spin -DNODES="$nodes" -DCHANGES="$changes" -DOUTAGES="$outages" -DCRASHES="$crashes" -DPARTITIONS="$partitions" \
        -DWITHOUT="${without:-0}" -a "$model"
    gcc -O1 -w -DSAFETY -o pan pan.c
    ./pan -m1000000 -w26 >result
    if [ -n "$without" ]; then
        grep -q 'assertion violated' result
    else
        grep -q 'errors: 0' result && ! grep -qE 'too small|not completed' result
    fi || { cat result; exit 1; }
    echo "$nodes $changes $outages $crashes $partitions ${without:-all rules}: $(grep -m 1 -E 'violated|states, stored' result)"
done <<END
2 2 1 0 0 WAIT_FOR_SENDS
2 2 1 0 0 YIELD_TO_DATABASE
2 2 1 0 0 POLL_ON_RETURN
2 2 1 1 0 JOURNAL_FIRST
2 2 1 0 1 OVERLAP_IS_UNKNOWN
2 3 2 0 0
3 2 2 0 0
2 2 2 1 1
3 2 1 1 0
3 2 1 0 1
END
