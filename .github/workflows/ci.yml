name: ci
on:
  pull_request:
  push:
    branches: [main]
  # Before a release.
  workflow_call:

permissions:
  contents: read

# The runners are named by version, because privileged tests depend on the kernel, cgroups and AppArmor of the host.
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # The tests build the last release.
          fetch-depth: 0
          persist-credentials: false

      # The newest that .ci/run tests, with its npm and its headers.
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: echo "NEWEST_PREFIX=$(dirname "$(dirname "$(command -v node)")")" >>"$GITHUB_ENV"

      # The oldest that the packages accept.
      - uses: actions/setup-node@v7
        with:
          node-version: "18.19"

      - name: Get the libstdc++ of RHEL 9
        run: docker run --rm almalinux:9 cat /usr/lib64/libstdc++.so.6 >"$RUNNER_TEMP/libstdc++.so.6"

      # Some tests run the demo without root. Ubuntu's restriction applies inside a privileged container too.
      - name: Allow user namespaces without root
        run: sudo sysctl --ignore --write kernel.apparmor_restrict_unprivileged_userns=0

      # The tests install Debian packages, create network namespaces and boot systemd.
      - name: Run .ci/run on Debian 12
        run: |
          docker run --rm --privileged --init --volume "$PWD:/src" --workdir /src \
            --volume "$(command -v node):/opt/oldest/node:ro" --env OLDEST_NODE=/opt/oldest/node \
            --volume "$NEWEST_PREFIX:/opt/newest:ro" --env NEWEST_NODE=/opt/newest/bin/node \
            --volume "$RUNNER_TEMP/libstdc++.so.6:/opt/oldest/libstdc++.so.6:ro" \
            --env OLDEST_LIBSTDCXX=/opt/oldest/libstdc++.so.6 \
            --env DEBIAN=bookworm --env CI node:22-bookworm sh -ec '
              git config --global --add safe.directory "*"
              bash .ci/run'

  # Each has its own compiler, corosync, Node.js, Prometheus and Alertmanager.
  debian:
    strategy:
      fail-fast: false
      matrix:
        release: [trixie, testing]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    # Debian testing changes daily, which must not hold up a release.
    continue-on-error: ${{ matrix.release == 'testing' && github.ref_type == 'tag' }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Allow user namespaces without root
        run: sudo sysctl --ignore --write kernel.apparmor_restrict_unprivileged_userns=0
      - name: Run the tests on Debian ${{ matrix.release }}
        run: |
          docker run --rm --privileged --init --volume "$PWD:/src" --workdir /src --env TEST_STRICT=1 \
            node:22-bookworm npm run test:debian ${{ matrix.release }}

  # The newest LTS of Node.js, which no Debian has yet. docs/platforms.md names it.
  node-lts:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Allow user namespaces without root
        run: sudo sysctl --ignore --write kernel.apparmor_restrict_unprivileged_userns=0
      - name: Run the tests with Node.js 26
        run: |
          docker run --rm --privileged --init --volume "$PWD:/src" --workdir /src --env TEST_STRICT=1 \
            node:26-bookworm sh -ec '
              git config --global --add safe.directory "*"
              npm run test:platform'

  image:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build --tag votequorum-exporter .
      - run: docker run --rm votequorum-exporter --version
