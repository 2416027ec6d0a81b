# Turns a version tag into a draft release with everything that make release builds. Publishing the draft publishes its
# npm package, which needs the repository secret NPM_TOKEN.
name: release
on:
  push:
    tags: ['v*']
  release:
    types: [published]
permissions:
  contents: write
jobs:
  release:
    if: github.event_name == 'push'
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
      - run: .ci/release-notes.sh "${GITHUB_REF_NAME#v}" <CHANGELOG.md >"$RUNNER_TEMP/notes.md"
      - run: sudo test/browser/browser.sh webkit
      - run: .ci/run
      - uses: goreleaser/goreleaser-action@v7
        with:
          version: '~> v2'
          install-only: true
      - run: make release
      - run: |
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file "$RUNNER_TEMP/notes.md" build/release/*
        env:
          GH_TOKEN: ${{ github.token }}
  # An npm version can never be replaced, so this waits until someone has reviewed the draft.
  npm:
    if: github.event_name == 'release'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      id-token: write # for the provenance statement
    steps:
      - uses: actions/setup-node@v6
        with:
          node-version: 20
      - run: |
          package=etcdscope-${GITHUB_REF_NAME#v}.tgz
          gh release download "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --pattern "$package"
          registry=$(npm config get registry)
          npm config set "${registry#https:}:_authToken" "$NPM_TOKEN"
          npm publish "./$package" --provenance --access public --tag "$NPM_TAG"
        env:
          GH_TOKEN: ${{ github.token }}
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
          NPM_TAG: ${{ github.event.release.prerelease && 'next' || 'latest' }}
