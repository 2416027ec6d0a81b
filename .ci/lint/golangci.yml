# lint.sh appends the files in older-files.txt to the last list, so keep that list at the end.
version: "2"
run:
  relative-path-mode: gitroot
  allow-parallel-runners: true
  build-tags: [install, axe, full, node, measure, monkey, programs, recipes, runbook]
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
linters:
  default: standard
  exclusions:
    generated: strict
    paths:
