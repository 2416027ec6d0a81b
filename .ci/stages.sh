#!/usr/bin/env bash
# stages.sh TARGET... makes each target, even if an earlier one has failed, and ends with their results and times.
set -uo pipefail
summary=()
status=0
for stage in "$@"; do
	echo "=== make $stage"
	began=$SECONDS
	result=passed
	if ! make --no-print-directory "$stage"; then
		result=FAILED
		status=1
	fi
	summary+=("$(printf '%-18s %s %5d s' "$stage" $result $((SECONDS - began)))")
done
printf '%s\n' "${summary[@]}"
exit $status
