#!/usr/bin/env bash
# pages-site.sh SITE [ARCHIVE...] prepares the built site in SITE for GitHub Pages, and unpacks each release's
# etcdscope-site-VERSION.tar.gz into SITE/v/VERSION/.
#
# Other sites' embeds load those copies, so no release is ever left out. Each loses only files that an embed never asks
# for, and the script fails rather than publish more than Pages allows.
set -euo pipefail
site=$1
shift

limit_mb=1000
fail_mb=950
warn_mb=750

# Pages compresses its responses itself, and never serves these copies in place of a file.
remove_compressed_copies() {
	find "$1" -type f \( -name '*.br' -o -name '*.gz' \) | while IFS= read -r copy; do
		if [ -f "${copy%.*}" ]; then rm "$copy"; fi
	done
}

# A release is built without the site's address, so no crawler can find its link previews.
remove_link_previews() {
	{ grep -rhoE --include='*.html' '"og:image" content="\{home\}[A-Za-z0-9/_-]+\.png' "$1" || true; } |
		while IFS= read -r tag; do rm -f "$1/${tag#*\}}"; done
}

# Without their saved pictures, the guide's figures and the lessons wait for the engine.
remove_saved_pictures() {
	local section
	for section in guide docs lessons drills; do
		if [ -d "$1/$section" ]; then find "$1/$section" -name '*previews.json' -delete; fi
	done
}

megabytes() {
	find "$1" -type f -exec wc -c {} + | awk '$2 != "total" { bytes += $1 } END { printf "%d", bytes / 1e6 }'
}

for archive in "$@"; do
	version=${archive##*etcdscope-site-}
	copy=$site/v/${version%.tar.gz}
	mkdir -p "$copy"
	tar -xzf "$archive" -C "$copy"
	remove_link_previews "$copy"
	remove_saved_pictures "$copy"
done
remove_compressed_copies "$site"

size=$(megabytes "$site")
summary="The site takes $size MB with its releases, and GitHub Pages allows $limit_mb MB."
advice="Embeds depend on every copy under v/, so don't remove one. See Pinning a version in docs/hosting.md."
if [ "$size" -gt $fail_mb ]; then
	echo "::error::$summary Nothing was published. $advice"
	exit 1
elif [ "$size" -gt $warn_mb ]; then
	echo "::warning::$summary Publishing fails above $fail_mb MB. $advice"
else
	echo "$summary"
fi
