#!/usr/bin/env bash
# need-node.sh VERSION fails unless that version of Node, or a newer one, is installed.
set -euo pipefail
installed=$(node --version 2>/dev/null) || installed=
if [ -z "$installed" ] || ! printf '%s\n' "$1" "${installed#v}" | sort -C -t. -k1,1n -k2,2n; then
	echo "This target needs Node $1 or newer (found: ${installed:-none}). Get it from https://nodejs.org." >&2
	exit 1
fi
