# Runs the targets of .ci/run side by side on every push and pull request, and make test with both versions of Go.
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
        target: [test, lint, test-full]
        go: ['1.26']
        include:
          - target: test
            go: '1.27'
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the compatibility checks read earlier commits
      - uses: ./.github/actions/setup
        with:
          go-version: ${{ matrix.go }}
      - if: matrix.target == 'test-full'
        run: sudo test/browser/browser.sh webkit
      - run: make ${{ matrix.target }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-${{ matrix.target }}-go${{ matrix.go }}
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
