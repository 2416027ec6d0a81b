# Turns a version tag into a draft release with everything that make release builds. Publishing the draft publishes its
# npm package. npm needs no token, but the package must list release.yml as its trusted publisher, with "npm publish"
# as an allowed action. npm only offers that for a package that exists, so publish the first version by hand.
name: release
on:
  push:
    tags: ['v*']
  release:
    types: [published]
permissions:
  contents: read
jobs:
  checks:
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the compatibility checks read the history
      - uses: ./.github/actions/setup
        with:
          cache: checks
      - name: Check that the tag matches the version
        run: |
          version=$(go run ./cmd/etcdscope version)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but the program's version is $version."
            exit 1
          fi
      - name: Check that the changelog has this version
        run: .ci/release-notes.sh "${GITHUB_REF_NAME#v}" <CHANGELOG.md
      - run: .ci/run
  test-full:
    if: github.event_name == 'push'
    uses: ./.github/workflows/stages.yml
    with:
      list: stages
      seed: '1'
  release:
    needs: [checks, test-full]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # GoReleaser reads the history
      # This job has no cache, so nothing that another job wrote can end up in a release.
      - uses: ./.github/actions/setup
      - uses: goreleaser/goreleaser-action@v7
        with:
          version: '~> v2'
          install-only: true
      - run: make release
      - run: |
          .ci/release-notes.sh "${GITHUB_REF_NAME#v}" <CHANGELOG.md >"$RUNNER_TEMP/notes.md"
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
      id-token: write # for trusted publishing, which also adds a provenance statement
    steps:
      # Trusted publishing needs npm 11.5.1 or newer, which comes with Node.
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - run: |
          package=etcdscope-${GITHUB_REF_NAME#v}.tgz
          gh release download "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --pattern "$package"
          npm publish "./$package" --access public --tag "$NPM_TAG"
        env:
          GH_TOKEN: ${{ github.token }}
          NPM_TAG: ${{ github.event.release.prerelease && 'next' || 'latest' }}
