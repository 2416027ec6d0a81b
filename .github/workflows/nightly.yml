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
    uses: ./.github/workflows/stages.yml
    with:
      list: nightly-stages
      seed: ${{ inputs.seed || '' }}
