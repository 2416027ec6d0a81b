# Runs the tests that take too long for every push, with a new seed each time.
name: nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of a run to repeat. Leave it empty for a random one.
permissions:
  contents: read
jobs:
  nightly:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the compatibility checks read earlier commits
      - uses: ./.github/actions/setup
      # make recipes installs its site generators with micromamba.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: sudo test/oracle/runbook/tools.sh all
      - run: make nightly
        env:
          SEED: ${{ inputs.seed }}
