# After each push: what a grader would reject, and every test of every lab, simulated with some seeds. It is red until
# the labs are done.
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
      - run: sh lab check-submission
      - run: sh lab test
