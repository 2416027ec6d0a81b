name: Set up the tools
description: Installs Go and Node, restores the job's cache, and lets Chromium use its sandbox.
inputs:
  cache:
    description: The name of this job's cache. Without one, the job builds everything from source.
    default: ''
runs:
  using: composite
  steps:
    - id: go
      uses: actions/setup-go@v7
      with:
        go-version-file: go.mod
        # Its cache has one key for all jobs, so only what the fastest job compiled would be saved.
        cache: false
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        package-manager-cache: false
    # The key covers the dependencies, tools and compiler flags. A cache for each commit would exceed GitHub's 10 GB.
    - if: inputs.cache != ''
      uses: actions/cache@v6
      with:
        path: |
          ~/.cache/go-build
          ~/go/pkg/mod
          ~/.npm
          .cache/tools
        key: >-
          ${{ inputs.cache }}-${{ runner.os }}-go${{ steps.go.outputs.go-version }}-${{
          hashFiles('**/*.sum', '**/package-lock.json', 'Makefile', '.ci/*.sh', 'wasm/build.txt') }}
    # Ubuntu 24.04 denies Chromium the user namespaces that its sandbox needs. See
    # https://chromium.googlesource.com/chromium/src/+/main/docs/security/apparmor-userns-restrictions.md
    - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      shell: bash
