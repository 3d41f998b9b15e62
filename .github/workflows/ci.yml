# Every change: the official images and the three suites, that of the cluster on kind. Every release and every night: the long scenarios too.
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
        required: true
permissions:
  contents: read
env:
  LONG: ${{ github.event_name == 'schedule' || inputs.long == true }}
defaults:
  run:
    shell: bash
jobs:
  # First, since nothing else tries the default images.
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
      - uses: ./.github/java
        with: {cache: maven}
      - name: The registries have the images
        run: |
          ./redisha render --profile ${{ matrix.profile }} -f .github/official-images.yaml | sed -n 's/^ *image: //p' | sort -u |
            xargs -t -I '{}' skopeo inspect --raw --retry-times 5 'docker://{}' >/dev/null
      - run: kind create cluster --wait 3m --config .github/kind.yaml
      - run: .github/official-images ${{ matrix.profile }}
      - if: failure()
        run: |
          for namespace in plain standby protected; do
            kubectl -n "$namespace" describe pods
            kubectl -n "$namespace" logs -l release --all-containers --prefix --tail=200 --ignore-errors
          done
  quick:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/java
        with: {cache: maven}
      - run: ./verify
  servers:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {part: scripts, skip: others, without: cluster}
          - {part: programs, skip: pod, without: '!servers'}
          - {part: slow, skip: pod, without: servers}
    name: servers, ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/java
        with: {cache: maven}
      - if: env.LONG == 'false'
        run: .github/verify-as-root servers -Dskip.${{ matrix.skip }} '-DexcludedGroups=long,${{ matrix.without }}' -Dcases=some "-Drotation=$(git rev-parse 'HEAD^{tree}')"
      - if: env.LONG == 'true'
        run: .github/verify-as-root servers -Dskip.${{ matrix.skip }} '-DexcludedGroups=${{ matrix.without }}' -Dhandover.every=true -Dmove.every=true
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-of-servers-${{ matrix.part }}
          path: target/failures/
          if-no-files-found: ignore
  new-seeds:
    if: github.event_name == 'schedule'
    name: new seeds, from ${{ github.run_number }}00000
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/java
        with: {cache: maven}
      # Fails for an erased copy, a false report after ordinary events, and too many older winners or other false reports (docs/internals/copies.md).
      - run: .github/verify-as-root -Dtest=SimulatorTest -Dsteps=5000000 "-Dseed=${GITHUB_RUN_NUMBER}00000"
      - if: ${{ !cancelled() }}
        run: .github/verify-as-root servers -Dtest=RandomDrillTest "-Dseed=${GITHUB_RUN_NUMBER}0"
      - if: ${{ !cancelled() }}
        run: .github/verify-as-root servers '-Dtest=PairEventsTest#*every_event' "-Dseed=${GITHUB_RUN_NUMBER}00"
      - if: ${{ !cancelled() }}
        run: .github/verify-as-root servers '-Dtest=PairComparisonTest#a_random_story' "-Dseed=${GITHUB_RUN_NUMBER}00"
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-of-new-seeds
          path: target/failures/
          if-no-files-found: ignore
  cluster:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/java
        with: {cache: maven}
      - run: kind create cluster --wait 3m --config .github/kind.yaml
      - if: env.LONG == 'false'
        run: .github/verify-as-root cluster -DexcludedGroups=long
      - if: env.LONG == 'true'
        run: .github/verify-as-root cluster
