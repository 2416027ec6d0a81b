# Runs the targets of .ci/run and the size alarm side by side on every push and pull request.
name: test
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  make:
    strategy:
      fail-fast: false
      matrix:
        target: [test, lint, test-full, size]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the compatibility checks read earlier commits
      - uses: ./.github/actions/setup
      - run: make ${{ matrix.target }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-${{ matrix.target }}
          path: build/_artifacts
          if-no-files-found: ignore
  vulnerabilities:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/setup
      # This is not part of make lint because it needs the online vulnerability database.
      - run: go run golang.org/x/vuln/cmd/govulncheck@v1.9.0 ./...
