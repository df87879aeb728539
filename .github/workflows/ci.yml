name: ci
on:
  pull_request:
  push:
    branches: [main]
  # Before a release.
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          # The tests build earlier releases.
          fetch-depth: 0
          persist-credentials: false

      # The oldest that the packages accept.
      - uses: actions/setup-node@v4
        with:
          node-version: "18.19"

      # The tests install Debian packages, create network namespaces and boot systemd.
      - name: Run .ci/run on Debian 12
        run: |
          docker run --rm --privileged --init --volume "$PWD:/src" --workdir /src \
            --volume "$(command -v node):/opt/oldest/node:ro" --env OLDEST_NODE=/opt/oldest/node \
            --env DEBIAN=bookworm --env CI node:22-bookworm sh -ec '
              git config --global --add safe.directory "*"
              bash .ci/run'

  image:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: docker build --tag votequorum-exporter .
      - run: docker run --rm votequorum-exporter --version
