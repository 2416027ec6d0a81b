#!/usr/bin/env bash
# beside.sh "TARGETS" TARGET: makes TARGETS at a lower priority while TARGET is made. Browsers and real etcd servers
# wait most of their time; what computes uses it. The output of TARGETS comes at the end, whole.
#
# At nice 5 a process gets a quarter of a core that other work wants. At 19 it would get a fiftieth, and a test
# would time out.
set -uo pipefail
log=$(mktemp)
trap 'rm -f "$log"' EXIT
# shellcheck disable=SC2086 # several targets
nice -n 5 make --no-print-directory $1 >"$log" 2>&1 &
make --no-print-directory "$2"
first=$?
wait $!
second=$?
cat "$log"
[ $first -eq 0 ] && [ $second -eq 0 ]
