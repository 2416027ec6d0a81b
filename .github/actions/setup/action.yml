name: Set up the tools
description: Installs Go and Node, and lets Chromium use its sandbox.
runs:
  using: composite
  steps:
    - uses: actions/setup-go@v6
      with:
        go-version-file: go.mod
        cache-dependency-path: '**/go.sum'
    # miniflare, which runs the Cloudflare worker in tests, needs Node 22.
    - uses: actions/setup-node@v6
      with:
        node-version: 22
    # Ubuntu 24.04 denies Chromium the user namespaces that its sandbox needs. See
    # https://chromium.googlesource.com/chromium/src/+/main/docs/security/apparmor-userns-restrictions.md
    - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      shell: bash
