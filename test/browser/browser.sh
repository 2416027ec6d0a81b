#!/usr/bin/env bash
# browser.sh chromium|firefox|webkit prints that browser's path, and installs Debian's if there is none and we may.
# CHROMIUM=/path, FIREFOX=/path or WEBKIT=/path chooses one. For WebKit, the path is that of its driver.
set -euo pipefail

case "${1:-}" in
chromium)
	title=Chromium package=chromium
	names=("${CHROMIUM:-}" chromium chromium-browser google-chrome-stable google-chrome
		"/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"
		"/Applications/Chromium.app/Contents/MacOS/Chromium")
	help='The browser tests need Chromium (or Chrome), version 120 or newer. Install one:
  Debian:  sudo apt-get update && sudo apt-get install chromium
  Ubuntu:  sudo snap install chromium
  Fedora:  sudo dnf install chromium
  macOS:   brew install --cask chromium
or name it: CHROMIUM=/path/to/chrome make test-browser'
	;;
firefox)
	title=Firefox package=firefox-esr
	names=("${FIREFOX:-}" firefox-esr firefox /Applications/Firefox.app/Contents/MacOS/firefox)
	help='These tests need Firefox, version 140 or newer. Install it, or name it: FIREFOX=/path make test-firefox'
	;;
webkit)
	title=WebKitGTK package='webkit2gtk-driver xvfb'
	names=("${WEBKIT:-}" WebKitWebDriver)
	command -v Xvfb >/dev/null || missing=Xvfb
	help='These tests need WebKitGTK and a virtual display, so they run only on Linux:
  Debian, Ubuntu:  sudo apt-get install webkit2gtk-driver xvfb'
	;;
*)
	echo "usage: $0 chromium|firefox|webkit" >&2
	exit 2
	;;
esac

find_browser() {
	local name
	for name in "${names[@]}"; do
		if [ -n "$name" ] && command -v "$name"; then return 0; fi
	done
	return 1
}

[ -z "${missing:-}" ] && find_browser && exit 0

if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
	echo "no $title found: installing Debian's" >&2
	export DEBIAN_FRONTEND=noninteractive
	# shellcheck disable=SC2086 # several packages
	{ apt-get update && apt-get install -y --no-install-recommends $package fonts-dejavu-core; } >&2
	find_browser && exit 0
fi

echo "$help" >&2
exit 1
