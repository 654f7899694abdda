name: Test

on:
  push:
    branches: [main]
  pull_request:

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

      # tests/install.sh takes from conda-forge what Ubuntu has no package for.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none

      # Some tests mount disks and create network namespaces.
      - name: Build and test as root
        run: sudo --preserve-env=CI,DOTNET_ROOT env "PATH=$PATH" .ci/run

      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results
          path: artifacts/test-results
