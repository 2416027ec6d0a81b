# Republishes the site when a release is published. A release event runs on the tag, but the site is built from main,
# and by default only main may deploy to the github-pages environment, so this starts test.yml there, which calls
# pages.yml if the tests pass.
name: pages-release
on:
  release:
    types: [published]
permissions:
  actions: write
jobs:
  republish:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - run: gh workflow run test.yml --ref main --repo "$GITHUB_REPOSITORY"
        env:
          GH_TOKEN: ${{ github.token }}
