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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0 # a test lets the code of a release write its data
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - if: matrix.part == 'compose' # without an engine, the part would be skipped
        run: docker info && docker compose version
      - run: make test FULL=1 PART=${{ matrix.part }}

  api:
    name: the API's tests over the network
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version-file: .python-version
      - run: make .venv/dev services
      - run: .venv/bin/pytest --api tests/stack/test_api.py
