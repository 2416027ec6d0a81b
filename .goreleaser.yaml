# `make release` runs GoReleaser with this file, after it has put the site into internal/publish/bundle/site.
version: 2
project_name: etcdscope
dist: build/goreleaser

builds:
  - main: ./cmd/etcdscope
    env: [CGO_ENABLED=0]
    goos: [linux, darwin, windows]
    goarch: [amd64, arm64]
    flags: [-trimpath]
    ldflags: [-s -w]
    mod_timestamp: '{{ .CommitTimestamp }}'

archives:
  - name_template: 'etcdscope-{{ .Version }}-{{ .Os }}-{{ .Arch }}'
    formats: [tar.gz]
    format_overrides:
      - goos: windows
        formats: [zip]
    files:
      - README.md
      - LICENSE
      - src: build/notices.txt # written by .ci/release.sh
        strip_parent: true

checksum:
  name_template: checksums.txt
  extra_files:
    - glob: build/release/*

# The version comes from the source, and the release workflow does the publishing.
snapshot:
  version_template: '{{ .Env.VERSION }}'
