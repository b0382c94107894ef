# .ci/run calls `make check`, `make test` and `make test-system`. They start the servers by
# docker-compose.test.yml, and install the other programs that the tests start.
name: integration tests

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *" # every night with the long tests

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 150 # about twice the duration of the nightly run
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          fetch-depth: 0 # a test runs the last release beside this code
      - uses: actions/setup-python@a26af69be951a213d495a4c3e4e4022e16d87065 # v5.6.0
        with:
          python-version: "3.11"
      - run: .ci/run
        env:
          FULL: ${{ github.event_name == 'schedule' && '1' || '' }}
      - if: ${{ !cancelled() && github.event_name == 'schedule' }}
        run: make services && .venv/bin/pytest --api tests/stack/test_api.py
