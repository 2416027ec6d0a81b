#!/usr/bin/env bash
# release-notes.sh VERSION <CHANGELOG.md prints the section of that version without its heading, and fails if there is
# none. The heading is "## VERSION", optionally followed by a comma or a space and more text.
set -euo pipefail
notes=$(awk -v version="$1" '
	/^## / { split($0, words, /[ ,\r]+/); inside = words[2] "" == version ""; next }
	inside && (started || NF) { started = 1; print }')
if [ -z "$notes" ]; then
	echo "The changelog has no notes for version $1. Add them under the heading \"## $1\"." >&2
	exit 1
fi
printf '%s\n' "$notes"
