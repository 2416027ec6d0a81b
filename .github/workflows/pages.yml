# Publishes the static site on GitHub Pages. In the repository's settings, set Pages > Source to "GitHub Actions".
# test.yml calls it after the tests have passed on main.
name: pages
on:
  workflow_call:
permissions:
  contents: read
  pages: read # for the site's URL
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
        with:
          cache: pages
      - id: pages
        uses: actions/configure-pages@v6
      - run: make dist
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
      - name: Add each release under v/VERSION/, so that an embed can pin a version
        run: |
          tags=$(gh release list --exclude-drafts --limit 1000 --json tagName --jq '.[].tagName')
          for tag in $tags; do
            archive=etcdscope-site-${tag#v}.tar.gz
            assets=$(gh release view "$tag" --json assets --jq '.assets[].name')
            grep -qxF "$archive" <<<"$assets" || continue
            gh release download "$tag" --pattern "$archive" --dir "$RUNNER_TEMP/releases"
          done
          shopt -s nullglob
          .ci/pages-site.sh dist "$RUNNER_TEMP"/releases/*.tar.gz
        env:
          GH_TOKEN: ${{ github.token }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
