# On every push, runs everything that is graded and prints your points. This workflow fails until you have finished the
# labs.
name: labs
on: [push]
permissions:
  contents: read
jobs:
  labs:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
      - run: sh lab @check
