#!/usr/bin/env bash
# release.sh VERSION packs dist/ into everything that a release publishes, in build/release/.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
export VERSION=$1
out=build/release

PATH=$PATH:$PWD/.cache/goreleaser/bin
if ! command -v goreleaser >/dev/null; then
	command -v micromamba >/dev/null ||
		{ echo "make release needs GoReleaser 2.11 or newer: https://goreleaser.com/install/" >&2; exit 1; }
	micromamba create --yes --quiet --prefix "$PWD/.cache/goreleaser" --channel conda-forge 'goreleaser>=2.11'
fi

scratch=$(mktemp -d)
trap 'rm -rf "$scratch" internal/publish/bundle/site/*' EXIT
rm -rf "$out" internal/publish/bundle/site/*
mkdir -p "$out"

cp -R dist "$scratch/site"
cp README.md LICENSE "$scratch/site/"
tar --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$(git log -1 --format=%ct)" --mode=go=rX \
	-czf "$out/etcdscope-site-$VERSION.tar.gz" -C "$scratch/site" .

.ci/pack-npm.sh "$VERSION" dist "$out"

go run ./internal/publish/build/mknotices >build/notices.txt
cp -R dist/. internal/publish/bundle/site/
goreleaser release --snapshot --clean --parallelism 2 --timeout 2h
cp build/goreleaser/{*.tar.gz,*.zip,checksums.txt} "$out/"
ls -l "$out"
