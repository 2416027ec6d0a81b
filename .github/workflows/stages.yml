# Runs the Makefile's stages side by side, all with the same seed. nightly.yml and release.yml call it.
name: stages
on:
  workflow_call:
    inputs:
      list:
        description: The make target that prints the names of the stages.
        type: string
        required: true
      seed:
        description: The seed of the randomized tests. The default is a random one.
        type: string
        default: ''
permissions:
  contents: read
jobs:
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      stages: ${{ steps.plan.outputs.stages }}
      seed: ${{ steps.plan.outputs.seed }}
    steps:
      - uses: actions/checkout@v7
      - id: plan
        run: |
          names=$(make -s "$LIST")
          stages=$(jq -cn --arg names "$names" '[$names | scan("\\S+")]')
          seed=${CHOSEN_SEED:-$((RANDOM * 32768 + RANDOM + 1))}
          echo "stages=$stages" >>"$GITHUB_OUTPUT"
          echo "seed=$seed" >>"$GITHUB_OUTPUT"
          echo "To repeat a stage, run: make STAGE SEED=$seed" >>"$GITHUB_STEP_SUMMARY"
        env:
          LIST: ${{ inputs.list }}
          CHOSEN_SEED: ${{ inputs.seed }}
  stage:
    name: make ${{ matrix.stage }} SEED=${{ needs.plan.outputs.seed }}
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.plan.outputs.stages) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the compatibility checks read earlier commits
      - uses: ./.github/actions/setup
        with:
          cache: ${{ matrix.stage }}
      - if: endsWith(matrix.stage, '-browsers')
        run: |
          sudo test/browser/browser.sh webkit
          sudo test/browser/browser.sh firefox
      - if: matrix.stage == 'full-runbook' || matrix.stage == 'full-faults'
        run: sudo test/oracle/runbook/tools.sh all
      - if: matrix.stage == 'full-faults'
        run: sudo test/oracle/runbook/tools.sh programs
      - if: matrix.stage == 'full-recipes'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: make "$STAGE" SEED="$SEED"
        env:
          STAGE: ${{ matrix.stage }}
          SEED: ${{ needs.plan.outputs.seed }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-${{ matrix.stage }}
          path: build/_artifacts
          if-no-files-found: ignore
