#!/usr/bin/env bash
# lint.sh [go] [js] [types] [browsers] [workflows] [older] runs the named checks, or all, and installs their tools.
#
# The source linters check every file that is not listed in lint/older-files.txt. That list holds the files of commit
# 9bb85aa4, which predate the linters; never add to it. If one of its directories moves, say so in lint/moved.sed.
#
# Checks that compile a dependency graph of their own run only if their files differ from the commit LINT_BASE: other
# modules, other operating systems and the workflows. TIER=full runs them regardless.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
root=$PWD
golangci=github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.16.0
actionlint=github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
older=$scratch/older
sed -f .ci/lint/moved.sed .ci/lint/older-files.txt >"$older"

# The default base is where this branch left main, or the previous commit if that is HEAD.
base=${LINT_BASE:-$(git merge-base HEAD^ origin/main 2>/dev/null || true)}

# due PATH... succeeds if the paths or the linters' settings have changed, or if git cannot tell.
due() {
	[ "${TIER:-}" = full ] || ! git diff --quiet "$base" -- "$@" .ci/lint/golangci.yml 2>/dev/null ||
		[ -n "$(git ls-files --others --exclude-standard -- "$@")" ]
}

# new_files PATTERN... prints the matching files that are neither in the list nor vendored, committed or not.
new_files() {
	git ls-files --cached --others --exclude-standard -- "$@" ':!*/vendor/*' | { grep -vxFf "$older" || true; } |
		while read -r file; do if [ -f "$file" ]; then echo "$file"; fi; done
}

# go_tool PACKAGE@VERSION prints the path of the program, building it on first use.
go_tool() {
	local dir=$root/.cache/tools/${1##*/} name=${1##*/}
	[ -x "$dir/${name%@*}" ] || GOBIN=$dir go install "$1" >&2 || return
	echo "$dir/${name%@*}"
}

npm_tools() {
	cmp -s .ci/lint/package-lock.json .ci/lint/node_modules/.installed && return
	(cd .ci/lint && npm ci --no-fund --no-audit --ignore-scripts && cp package-lock.json node_modules/.installed)
}

# module_of DIR prints the directory of the Go module that contains DIR.
module_of() {
	if [ -f "$1/go.mod" ]; then echo "$1"; else module_of "$(dirname "$1")"; fi
}

# compiled GOOS GOARCH DIR prints the files of a package, tests included, that are compiled for that platform.
compiled() {
	local tags
	tags=$(sed -n 's/.*build-tags: \[\(.*\)\]/\1/p' .ci/lint/golangci.yml | tr -d ' ')
	(cd "$3" && GOOS=$1 GOARCH=$2 go list -e -find -tags "$tags" \
		-f '{{join .GoFiles " "}} {{join .TestGoFiles " "}} {{join .XTestGoFiles " "}}' .) |
		tr -s ' ' '\n' | sed "/^$/d; s|^|$3/|"
}

# plan_go prints "GOOS GOARCH MODULE FLAG PACKAGE" for each package with a new file and each platform to lint it on:
# this machine's, and any other that compiles additional files of the package.
plan_go() {
	local dir module platform files flag host
	host=$(go env GOHOSTOS GOHOSTARCH | xargs)
	for dir in $(new_files '*.go' | xargs -r -n1 dirname | sort -u); do
		module=$(module_of "$dir")
		if [ "$module" != . ] && ! due "$module"; then
			printf '%s\n' "$dir"/*.go >>"$scratch/covered"
			continue
		fi
		for platform in "$host" "js wasm" "linux amd64" "darwin arm64" "windows amd64"; do
			printf '%s\n' "$dir"/*.go | grep -vxFf "$scratch/covered" >/dev/null || break
			# shellcheck disable=SC2086 # two words
			files=$(compiled $platform "$dir" | grep -vxFf "$scratch/covered") || continue
			echo "$files" >>"$scratch/covered"
			# shellcheck disable=SC2086 # several files
			[ "$platform" = "$host" ] || [ "$platform" = "js wasm" ] || due $files || continue
			# Shared code that only the browser's files call looks unused everywhere else.
			flag=--enable=unused
			if [ "$platform" != "js wasm" ] && compgen -G "$dir/*_js.go" >/dev/null; then flag=--disable=unused; fi
			echo "$platform $module $flag $root/$dir"
		done
	done
}

# The adapter for etcd 3.7 needs its own module file. The linter cannot use -modfile, so it gets a copy of the module.
lint_etcd37() {
	local copy=build/lint-etcd37
	echo test/oracle/release/etcd37.go >>"$scratch/covered"
	due test/oracle/release test/oracle/etcd37.mod || return 0
	echo "golangci-lint: test/oracle/release with etcd37.mod"
	rm -rf $copy && mkdir -p $copy && cp -R test/oracle/release $copy/ &&
		cp test/oracle/etcd37.mod $copy/go.mod && cp test/oracle/etcd37.sum $copy/go.sum &&
		(cd $copy && "$1" run -c "$scratch/golangci.yml" --build-tags etcd37 ./release)
}

# goflags GOOS MODULE prints the flags with which that code has already been compiled, so that Go's cache has it.
goflags() {
	if [ "$1 $2" = "js ." ]; then
		echo "-trimpath $(sed -n "s/^[^#].*/'-gcflags=&'/p" wasm/build.txt | tr '\n' ' ')"
	else
		go env GOFLAGS
	fi
}

check_go() {
	local tool flags os arch module flag dir packages status=0
	tool=$(go_tool "$golangci")
	{ cat .ci/lint/golangci.yml; sed 's/\./\\./g; s/.*/      - ^&$/' "$older"; } >"$scratch/golangci.yml"
	: >"$scratch/covered"
	plan_go >"$scratch/plan"
	lint_etcd37 "$tool" || status=1
	if new_files '*.go' | grep -vxFf "$scratch/covered"; then
		echo "no build includes the files above: add their build tag to .ci/lint/golangci.yml"
		status=1
	fi
	while read -r os arch module flag; do
		echo "golangci-lint: module $module for $os/$arch"
		packages=()
		while read -r _ _ _ _ dir; do packages+=("$dir"); done < <(grep -F "$os $arch $module $flag " "$scratch/plan")
		flags=$(goflags "$os" "$module")
		(cd "$module" && GOOS=$os GOARCH=$arch GOFLAGS=$flags GOGC=400 GOMEMLIMIT=4GiB \
			"$tool" run -c "$scratch/golangci.yml" "$flag" "${packages[@]}") || status=1
	done < <(cut -d' ' -f1-4 "$scratch/plan" | sort -u)
	return $status
}

check_js() {
	npm_tools
	new_files '*.js' '*.mjs' '*.cjs' |
		xargs -r .ci/lint/node_modules/.bin/eslint --max-warnings 0 -c .ci/lint/eslint.config.mjs
}

# tsc also reports on older files that a new file imports; those reports are dropped.
check_types() {
	local files config=.ci/lint/node_modules/tsconfig.json
	npm_tools
	files=$(new_files '*.js' '*.mjs' '*.cjs' '*.ts' ':!test/' ':!*/testdata/*' ':!*.test.*' | sed 's|.*|"../../../&"|')
	echo "{\"extends\": \"../tsconfig.json\", \"files\": [$(paste -sd, - <<<"$files")]}" >"$config"
	.ci/lint/node_modules/.bin/tsc -p "$config" --pretty false >"$scratch/tsc" && return
	[ -s "$scratch/tsc" ]
	awk -F'(' 'NR == FNR { older[$0]; next } /^[^ ]/ { skip = $1 in older } !skip { print; bad = 1 } END { exit bad }' \
		"$older" "$scratch/tsc"
}

check_browsers() {
	npm_tools
	node .ci/lint/browsers.mjs
}

check_workflows() {
	local tool
	due .github || return 0
	tool=$(go_tool "$actionlint")
	"$tool"
}

check_older() {
	if git ls-tree -r --name-only 9bb85aa4 | grep -vxFf - .ci/lint/older-files.txt; then
		echo "older-files.txt may only list files of commit 9bb85aa4, which does not have the files above"
		return 1
	fi
}

[ $# -gt 0 ] || set -- go js types browsers workflows older
failed=()
for check in "$@"; do
	[ "$(type -t "check_$check")" = function ] ||
		{ echo "usage: $0 [go] [js] [types] [browsers] [workflows] [older]" >&2; exit 2; }
	echo "lint: $check"
	# Not `check || ...`: that would turn off set -e inside the check.
	set +e
	(set -e; "check_$check")
	[ $? -eq 0 ] || failed+=("$check")
	set -e
done
[ ${#failed[@]} -eq 0 ] || { echo "lint failed: ${failed[*]}"; exit 1; }
