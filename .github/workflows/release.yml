# Turns a version tag into a draft release with everything that make release builds.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # GoReleaser and the compatibility checks read the history
      - uses: ./.github/actions/setup
      - name: Check that the tag matches the version
        run: |
          version=$(go run ./cmd/etcdscope version)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but the program's version is $version."
            exit 1
          fi
      - run: .ci/run
      - uses: goreleaser/goreleaser-action@v7
        with:
          version: '~> v2'
          install-only: true
      - run: make release
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file CHANGELOG.md build/release/*
        env:
          GH_TOKEN: ${{ github.token }}
