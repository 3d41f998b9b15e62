# Every change: the three suites, that of the cluster on kind, and the official images. Every night and before a release: the long scenarios too.
name: CI
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      long:
        description: Also run the long scenarios
        type: boolean
        default: true
  workflow_call:
    inputs:
      long:
        description: Also run the long scenarios
        type: boolean
        default: false
permissions:
  contents: read
env:
  LONG: ${{ github.event_name == 'schedule' || inputs.long == true }}
defaults:
  run:
    shell: bash
jobs:
  quick:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - run: ./verify
  servers:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      # As root, which may install the programs that the tests need, and make networks for them.
      - run: sudo env "PATH=$PATH" "HOME=$HOME" "JAVA_HOME=$JAVA_HOME" ./verify servers "-Dhandover.every=$LONG" "-Dmove.every=$LONG"
      - if: failure()
        run: sudo chown -R "$USER" target
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-of-servers
          path: target/failures/
          if-no-files-found: ignore
  new-seeds:
    if: github.event_name == 'schedule'
    name: new seeds, from ${{ github.run_number }}00000
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      # Fails for an erased copy, a false report after ordinary events, and too many older winners or other false reports (docs/internals/copies.md).
      - run: ./verify -Dtest=SimulatorTest -Dsteps=5000000 "-Dseed=${GITHUB_RUN_NUMBER}00000"
      - if: ${{ !cancelled() }}
        run: sudo env "PATH=$PATH" "HOME=$HOME" "JAVA_HOME=$JAVA_HOME" ./verify servers -Dtest=RandomDrillTest "-Dseed=${GITHUB_RUN_NUMBER}0"
  cluster:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - run: kind create cluster --wait 3m --config .github/kind.yaml
      - name: The cluster suite
        run: |
          options=(-DexcludedGroups=long)
          if [[ $LONG == true ]]; then
            options=()
          fi
          sudo env "PATH=$PATH" "HOME=$HOME" "JAVA_HOME=$JAVA_HOME" ./verify cluster "${options[@]}"
  images:
    strategy:
      fail-fast: false
      matrix:
        profile: [recommended, valkey]
    name: official images, ${{ matrix.profile }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - run: kind create cluster --wait 3m --config .github/kind.yaml
      - run: .github/official-images ${{ matrix.profile }}
      - if: failure()
        run: |
          for namespace in plain protected; do
            kubectl -n "$namespace" describe pods
            kubectl -n "$namespace" logs -l release --all-containers --prefix --tail=200 --ignore-errors
          done
