# More seeds, designs and mutants than CI has time for, once a week. To run a shard by hand: .ci/run mutants:1/4
name: Thorough
on:
  workflow_dispatch:
  schedule:
    - cron: '20 2 * * 6'
permissions:
  contents: read
jobs:
  shard:
    strategy:
      fail-fast: false
      matrix:
        stage: ['mutants:1/4', 'mutants:2/4', 'mutants:3/4', 'mutants:4/4', races, seeds,
          'mechanical:1/4', 'mechanical:2/4', 'mechanical:3/4', 'mechanical:4/4',
          'soak:1/4', 'soak:2/4', 'soak:3/4', 'soak:4/4']
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: .ci/run ${{ matrix.stage }}
