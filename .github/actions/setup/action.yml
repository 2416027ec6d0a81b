name: Set up the tools
description: Installs Go and Node, and lets Chromium use its sandbox.
inputs:
  go-version:
    description: The version of Go. The default is the one in go.mod.
    default: ''
runs:
  using: composite
  steps:
    - uses: actions/setup-go@v6
      with:
        go-version: ${{ inputs.go-version }}
        go-version-file: ${{ inputs.go-version == '' && 'go.mod' || '' }}
        cache-dependency-path: '**/go.sum'
    # This is the oldest version that CONTRIBUTING.md allows.
    - uses: actions/setup-node@v6
      with:
        node-version: 20
    # Ubuntu 24.04 denies Chromium the user namespaces that its sandbox needs. See
    # https://chromium.googlesource.com/chromium/src/+/main/docs/security/apparmor-userns-restrictions.md
    - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      shell: bash
