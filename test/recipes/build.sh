#!/usr/bin/env bash
# build.sh [TOOL…] builds the sites of these recipes, or the heavy ones, into build/recipes/, with tools installed
# there, too: those from conda-forge in one environment, those from npm each beside its site.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
sources=$PWD/test/recipes out=$PWD/build/recipes
mkdir -p "$out"

# conda runs a program of the environment, which is made when there is none.
conda() {
	if [ ! -e "$out/tools/bin/$1" ]; then
		command -v micromamba >/dev/null || { echo "needs micromamba: https://mamba.readthedocs.io"; exit 1; }
		micromamba create -q -y -p "$out/tools" -c conda-forge --override-channels \
			hugo=0.162.1 mdbook=0.5.2 mkdocs-material=9.7.6
	fi
	"$out/tools/bin/$1" "${@:2}"
}

# walkthrough TOOL prints a page with the snippet that the Embed dialog gives for that tool.
walkthrough() {
	printf '# A walkthrough\n\n'
	(cd "$sources" && go run . "$1")
}

[ $# -gt 0 ] || set -- hugo mdbook mkdocs readme vitepress docusaurus
for tool in "$@"; do
	echo "recipe: $tool"
	mkdir -p "$out/$tool"
	cp -R "test/recipes/$tool/." "$out/$tool"
	cd "$out/$tool"
	case $tool in
	mdbook) cp "$sources/awkward.md" src ;;
	mkdocs | docusaurus) cp "$sources/awkward.md" docs ;;
	vitepress) cp "$sources/awkward.md" . ;;
	hugo)
		printf '%s\n' --- 'title: Awkward' --- '{{< etcd-scope view="console" >}}' "$(cat "$sources/awkward.etcd")" \
			'{{< /etcd-scope >}}' >content/awkward.md
		mkdir -p layouts/_default && cp layouts/index.html layouts/_default/single.html
		;;
	esac
	case $tool in
	mdbook) walkthrough "$tool" >src/walkthrough.md ;;
	mkdocs | docusaurus) walkthrough "$tool" >docs/walkthrough.md ;;
	vitepress | readme) walkthrough "$tool" >walkthrough.md ;;
	hugo) walkthrough "$tool" >content/walkthrough.md ;;
	esac
	case $tool in
	mkdocs) cp "$sources"/tutorial*.md docs ;;
	vitepress) cp "$sources"/tutorial*.md . ;;
	docusaurus)
		cp "$sources"/tutorial-next.md docs
		sed 's/^```bash$/& showLineNumbers/' "$sources/tutorial.md" >docs/tutorial.md
		;;
	hugo)
		cp "$sources"/tutorial-next.md content
		sed 's|tutorial-next.md|/tutorial-next/|' "$sources/tutorial.md" >content/tutorial.md
		;;
	esac
	case $tool in
	hugo) conda hugo --quiet --minify --destination site ;;
	mdbook) conda mdbook build --dest-dir site ;;
	mkdocs) NO_MKDOCS_2_WARNING=1 conda mkdocs build --quiet --site-dir site ;;
	readme)
		mkdir -p site && cp still.svg site
		conda python3 -m markdown -f site/walkthrough.html walkthrough.md
		conda python3 -m markdown -f site/index.html README.md ;;
	*)
		npm ci --prefer-offline --no-fund --no-audit --loglevel=error
		npm run --if-present build
		;;
	esac
	cd - >/dev/null
done
