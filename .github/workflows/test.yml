name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          # The version counts the commits, and the upgrade tests build earlier releases.
          fetch-depth: 0
          persist-credentials: false

      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json

      - uses: actions/setup-node@v4
        with:
          node-version: 26

      # tests/install.sh takes Go and ruff from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none

      # Some tests mount disks and trace processes.
      - name: Run the gate as root
        run: sudo --preserve-env=CI,DOTNET_ROOT env "PATH=$PATH" .ci/run

      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results
          path: artifacts/test-results

  # Without root. On Windows and macOS, the gate has only the tests that need nothing but the SDK.
  test-elsewhere:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: ubuntu-24.04-arm, build: ./build.sh }
          - { runner: windows-2025, build: ./build.cmd }
          - { runner: macos-15, build: ./build.sh }
    name: test (${{ matrix.runner }})
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false

      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json

      - run: ${{ matrix.build }} test --gate

      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results-${{ matrix.runner }}
          path: artifacts/test-results

  archive:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runtime: linux-x64, runner: ubuntu-24.04, build: ./build.sh }
          - { runtime: linux-arm64, runner: ubuntu-24.04-arm, build: ./build.sh }
          - { runtime: win-x64, runner: windows-2025, build: ./build.cmd }
          - { runtime: osx-arm64, runner: macos-15, build: ./build.sh }
    name: archive (${{ matrix.runtime }})
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false

      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json

      - run: ${{ matrix.build }} pack --runtime ${{ matrix.runtime }}

      - name: Smoke test
        run: dotnet run -c Release --project tests/KvSmoke -- artifacts/standalone-${{ matrix.runtime }}
