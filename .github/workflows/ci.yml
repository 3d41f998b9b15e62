# Every change and every release: all tests, and those that need a Kubernetes cluster on kind.
name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  verify:
    strategy:
      matrix:
        tests: [all, cluster]
    name: ${{ matrix.tests }} tests
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - if: matrix.tests == 'cluster'
        run: kind create cluster --wait 3m --config .github/kind.yaml
      # As root, which may install the programs that the tests need, and make networks for them.
      - run: sudo env "PATH=$PATH" "HOME=$HOME" "JAVA_HOME=$JAVA_HOME" ./verify ${{ matrix.tests == 'cluster' && '-Pcluster -DexcludedGroups=long' || '' }}
  # Pulls the default images from their registries: a key must survive a restart of all members.
  images:
    strategy:
      matrix:
        profile: [recommended, valkey]
    name: official images, ${{ matrix.profile }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - run: kind create cluster --wait 3m --config .github/kind.yaml
      - run: |
          ./redisha render --profile ${{ matrix.profile }} --set exporter.enabled=true | kubectl apply -f -
          kubectl rollout status statefulset/redis-ha-server --timeout 10m
          kubectl rollout status deployment/redis-ha-haproxy --timeout 5m
          kubectl exec redis-ha-server-0 -c redis -- redis-cli -h redis-ha-haproxy set key kept | grep -x OK
          kubectl rollout restart statefulset/redis-ha-server
          kubectl rollout status statefulset/redis-ha-server --timeout 10m
          kubectl exec redis-ha-server-0 -c redis -- redis-cli -h redis-ha-haproxy get key | grep -x kept
      - if: failure()
        run: kubectl describe pods
