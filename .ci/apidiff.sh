#!/usr/bin/env bash
# Fails if the exported Go API has changed incompatibly since the latest baseline, which includes the earlier ones.
# TIER=full compares it with each of them, and in the js/wasm build too.
# Packages under internal/ are not part of the promise: see docs/compatibility.md.
set -euo pipefail
cd "$(dirname "$0")/.."

baselines=(a45cf07ff2ea2be94c2036b4623e7342a130dfa6)
targets=("$(go env GOHOSTOS)/$(go env GOHOSTARCH)")
if [ "${TIER:-}" = full ]; then
	baselines+=(f3611e960131a48a03320b35a44734c29f5880ab)
	baselines+=(e9c03cfa9f7879d0652a1a628d3801c0e76048d2 9bb85aa413a5da42f9d1f793770ca4902b69fe12)
	targets+=(js/wasm)
fi
tool=golang.org/x/exp/cmd/apidiff@v0.0.0-20261211212107-2c960c75c82f
module=$(go list -m)
cache=$PWD/.cache/apidiff/${tool##*@}-$(go env GOVERSION)

for baseline in "${baselines[@]}"; do
	if ! git cat-file -e "$baseline^{commit}" 2>/dev/null; then
		echo "apidiff: the baseline commit ${baseline:0:8} is not in this clone, which is probably shallow." >&2
		echo "Run 'git fetch --unshallow', or set 'fetch-depth: 0' for actions/checkout." >&2
		exit 1
	fi
done

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$cache"
[ -x "$cache/apidiff" ] || GOBIN=$cache go install "$tool"

status=0
for target in "${targets[@]}"; do
	export GOOS=${target%/*} GOARCH=${target#*/}
	"$cache/apidiff" -m -w "$work/new.api" "$module"
	for baseline in "${baselines[@]}"; do
		old=$cache/$baseline-$GOOS-$GOARCH.api
		if [ ! -f "$old" ]; then
			mkdir -p "$work/$baseline"
			git archive "$baseline" | tar -x -C "$work/$baseline"
			# The baseline is compiled only for its types, so it need not be optimized.
			(cd "$work/$baseline" && GOFLAGS="${GOFLAGS:-} '-gcflags=./...=-N -l -dwarf=false'" \
				"$cache/apidiff" -m -w "$work/old.api" "$module")
			mv "$work/old.api" "$old"
		fi
		"$cache/apidiff" -m -incompatible "$old" "$work/new.api" >"$work/report" 2>"$work/log" ||
			{ cat "$work/log" >&2; exit 1; }
		# Version numbers are constants whose purpose is to change. test/compat guards the model's.
		if grep -Ev '^(Ignoring internal package |- \./core/version\.(Current|Model): value changed )' "$work/report"; then
			echo "apidiff: these changes break the $target API of ${baseline:0:8}. Keep the old names, and add new ones." >&2
			status=1
		fi
	done
done
exit $status
