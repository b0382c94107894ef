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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0 # a test lets the code of a release write its data
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version-file: .python-version
      - run: .ci/run
