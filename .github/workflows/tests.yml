# One job for each tier of tests and each shard of the long tier (docs/internals/building.md), and a start on other systems.
name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      tiers:
        description: Tiers, separated by blanks
        type: string
        required: true

permissions:
  contents: read

# A new push to a pull request cancels its earlier run.
concurrency:
  group: tests-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  plan:
    runs-on: ubuntu-24.04
    outputs:
      tiers: ${{ steps.list.outputs.tiers }}
    steps:
      - &checkout
        uses: actions/checkout@v6
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          tiers=$(for tier in $TIERS; do
            if [ "$tier" = long ]; then .ci/run --shards | sed 's/^/long:/' || exit; else echo "$tier"; fi
          done | jq --raw-input --null-input --compact-output '[inputs]')
          echo "tiers=$tiers" >>"$GITHUB_OUTPUT"
        env:
          TIERS: ${{ inputs.tiers || 'core compat faults e2e' }}

  tier:
    needs: plan
    name: ${{ matrix.tier }}
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    strategy:
      fail-fast: false
      matrix:
        tier: ${{ fromJSON(needs.plan.outputs.tiers) }}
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
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: JAVA_17_HOME=$JAVA_HOME_17_X64 JAVA_25_HOME=$JAVA_HOME_25_X64 .ci/in-debian "$TIER"
        env:
          TIER: ${{ matrix.tier }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          # A name may not have the colon of a shard.
          name: logs-${{ strategy.job-index }}
          path: |
            .roster/ci
            **/target/*-reports
          include-hidden-files: true
          retention-days: 14

  start:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - *checkout
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/start-twice
        shell: bash
