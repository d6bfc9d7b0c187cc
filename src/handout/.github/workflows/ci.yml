# Runs everything that is graded, and prints your points. To start it, open your repository's Actions tab, choose this
# workflow and click "Run workflow". It does not run on every push, because your class may share its free minutes.
name: grade
on: workflow_dispatch
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  grade:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    env:
      AOT: '' # the JVM caches would be thrown away
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
      - run: sh lab @check
      - name: Keep the failure's timeline
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: timeline
          path: target/timeline
          if-no-files-found: ignore
          retention-days: 14
