name: CI

# Pull requests run strangers' code. So this workflow gets no secret, and its token can only read.
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    if: github.event_name != 'schedule' && github.ref_type != 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
      # The tests start real nodes, which needs root. Ubuntu has no package of Chromium's headless shell, and the runner has Chrome.
      - run: sudo env "PATH=$PATH" ARPEGGIO_CHROMIUM=/usr/bin/google-chrome .ci/run

  # The full run: every night, and for the tag of a release, which is published only if every shard has passed.
  full:
    if: github.event_name == 'schedule' || github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
      - run: sudo env "PATH=$PATH" ARPEGGIO_CHROMIUM=/usr/bin/google-chrome .ci/run --full "--shard=$SHARD"
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}

  # Warns of a change in Celery, kombu or redis-py before it is released. Only at night, so that it blocks no change.
  prereleases:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
      - run: sudo env "PATH=$PATH" ARPEGGIO_CHROMIUM=/usr/bin/google-chrome ARPEGGIO_TEST_PRERELEASES=1 .ci/run --full "--shard=$SHARD"
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
