name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
          cache: npm
      - uses: actions/cache@v4
        if: runner.os != 'Windows'
        with:
          path: .cache/vscode-server
          key: vscode-server-${{ runner.os }}-${{ runner.arch }}-${{ hashFiles('scripts/vscode/ensure-vscode-server.mjs') }}
      - name: Test
        if: github.event_name != 'schedule' || runner.os != 'Linux'
        shell: bash
        run: bash .ci/run
      - name: Soak test
        if: github.event_name == 'schedule' && runner.os == 'Linux'
        run: npm run test:soak
