#!/usr/bin/env bash
# pack-npm.sh VERSION SITE OUT packs npm/ and the built site in SITE into OUT/etcdscope-VERSION.tgz.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
out=$(cd "$3" && pwd)
package=$(mktemp -d)
trap 'rm -rf "$package"' EXIT

cp -R "$root/npm/." "$root/LICENSE" "$2/notices.txt" "$package/"
cp -R "$2" "$package/site"
# The site that embeds the simulator has its own compression and headers.
find "$package/site" \( -name '*.br' -o -name '*.gz' -o -name _headers \) -delete
cd "$package"
npm pkg set version="$1"
npm pack --silent --pack-destination "$out"
