# One job for each tier of tests (docs/internals/building.md).
name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      tiers:
        description: Arguments of .ci/run, as a JSON list
        type: string
        required: true

permissions:
  contents: read

# A new push to a pull request cancels its earlier run.
concurrency:
  group: tests-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  tier:
    name: ${{ matrix.tier }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.tier == 'long' && 350 || 60 }}
    strategy:
      fail-fast: false
      matrix:
        tier: ${{ fromJSON(inputs.tiers || '["core", "compat", "faults", "e2e"]') }}
    steps:
      - uses: actions/checkout@v6
        with:
          # Tests build the released versions from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: |
            17
            25
          cache: maven
      - run: JAVA_17_HOME=$JAVA_HOME_17_X64 JAVA_25_HOME=$JAVA_HOME_25_X64 .ci/in-debian "$TIER"
        env:
          TIER: ${{ matrix.tier }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-${{ matrix.tier }}
          path: |
            .roster/ci
            **/target/*-reports
          include-hidden-files: true
          retention-days: 14
