# Once a week: does redisha still fit the newest version of DandyDeveloper's redis-ha chart?
name: Upstream
on:
  schedule:
    - cron: '41 4 * * 1'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/java
        with: {cache: maven}
      - run: helm pull redis-ha --repo https://dandydeveloper.github.io/charts --untar --untardir "$RUNNER_TEMP"
      - run: .ci/upstream "$RUNNER_TEMP/redis-ha"
