# .ci/run calls `make check`, `make test`, `make test APP=all` and `make test-system`. They start
# the servers by docker-compose.test.yml, and install the other programs that the tests start.
# nightly.yml runs the long tests.
name: integration tests

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 110 # .ci/run takes about 55 minutes on two cores
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          fetch-depth: 0 # a test lets the code of a release write its data
      - uses: actions/setup-python@a26af69be951a213d495a4c3e4e4022e16d87065 # v5.6.0
        with:
          python-version-file: .python-version
      - run: .ci/run
