# Checks every push and pull request. On main, it publishes the site once the tests have passed.
name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch: # pages-release.yml uses this, too
permissions:
  contents: read
# Runs on main take turns, so that a slow one cannot replace the site of a later commit.
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the compatibility checks read earlier commits
      - uses: ./.github/actions/setup
        with:
          cache: checks
      - name: Run .ci/run
        run: |
          # A first push, a force push and a manual run have no base commit in the history.
          git cat-file -e "$LINT_BASE^{commit}" 2>/dev/null || unset LINT_BASE
          .ci/run
        env:
          LINT_BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots
          path: build/_artifacts
          if-no-files-found: ignore
  autocrlf:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      # The checkout has to work with the setting that is usual on Windows.
      - run: git config --global core.autocrlf true
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
        with:
          cache: autocrlf
      - run: make test
  vulnerabilities:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
        with:
          cache: vulnerabilities
      # This is not part of make lint because it needs the online vulnerability database.
      - run: go run golang.org/x/vuln/cmd/govulncheck@v1.11.0 ./...
  pages:
    if: github.ref == 'refs/heads/main'
    needs: [checks, autocrlf]
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/pages.yml
