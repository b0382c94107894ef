# Runs the long tests every night. Each part of `make test FULL=1` is a job of its own.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  part:
    runs-on: ubuntu-24.04
    timeout-minutes: 75 # a part takes about half an hour at most, after its downloads
    strategy:
      fail-fast: false
      matrix:
        part:
          [writing, reading, apis, federation, access, browser, formats, tools, stack, chaos, clients,
           compose]
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          fetch-depth: 0 # a test lets the code of a release write its data
      - uses: actions/setup-python@a26af69be951a213d495a4c3e4e4022e16d87065 # v5.6.0
        with:
          python-version-file: .python-version
      - if: matrix.part == 'compose' # without an engine, the part would be skipped
        run: docker info && docker compose version
      - run: make test FULL=1 PART=${{ matrix.part }}

  api:
    name: the API's tests over the network
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
      - uses: actions/setup-python@a26af69be951a213d495a4c3e4e4022e16d87065 # v5.6.0
        with:
          python-version-file: .python-version
      - run: make .venv/dev services
      - run: .venv/bin/pytest --api tests/stack/test_api.py
