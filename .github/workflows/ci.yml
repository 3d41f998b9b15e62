# Every change: the gate and the official images. Every release and every night: the whole suite too, with kind as its cluster.
name: CI
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      whole:
        description: Also run the whole suite
        type: boolean
        default: true
  workflow_call:
    inputs:
      whole:
        description: Also run the whole suite
        type: boolean
        required: true
permissions:
  contents: read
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
      - uses: actions/checkout@v7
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
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/java
        with: {cache: maven}
      - uses: mamba-org/setup-micromamba@v3
      - run: .github/as-root .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-of-gate
          path: target/failures/
          if-no-files-found: ignore
  parts:
    if: github.event_name == 'schedule' || inputs.whole
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      # The part contract needs files that are not in this repository.
      - id: list
        run: echo "names=$(.ci/run --parts | grep -vx contract | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"
  whole:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    name: whole suite, ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/java
        with: {cache: maven}
      - if: startsWith(matrix.part, 'cluster-')
        run: kind create cluster --wait 3m --config .github/kind.yaml
      - run: .github/as-root .ci/run ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-of-${{ matrix.part }}
          path: target/failures/
          if-no-files-found: ignore
  new-seeds:
    if: github.event_name == 'schedule'
    name: new seeds, from ${{ github.run_number }}00000
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/java
        with: {cache: maven}
      # Fails for an erased copy, a false report after ordinary events, and too many older winners or other false reports (docs/internals/copies.md).
      - run: .github/as-root ./verify -Dtest=SimulatorTest -Dsteps=5000000 "-Dseed=${GITHUB_RUN_NUMBER}00000"
      - if: ${{ !cancelled() }}
        run: .github/as-root ./verify servers -Dtest=RandomDrillTest "-Dseed=${GITHUB_RUN_NUMBER}0"
      - if: ${{ !cancelled() }}
        run: .github/as-root ./verify servers '-Dtest=PairEventsTest#*every_event' "-Dseed=${GITHUB_RUN_NUMBER}00"
      - if: ${{ !cancelled() }}
        run: .github/as-root ./verify servers '-Dtest=PairComparisonTest#a_random_story' "-Dseed=${GITHUB_RUN_NUMBER}00"
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-of-new-seeds
          path: target/failures/
          if-no-files-found: ignore
