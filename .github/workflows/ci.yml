# What a change must pass: the stages of .ci/run, as parallel jobs. On macOS they run once a week, because a
# minute there costs as much as ten on Linux. Ubuntu is pinned, because build/box has a branch that only 24.04 takes.
name: CI
on:
  push:
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: '20 4 * * 1'
permissions:
  contents: read
jobs:
  ci:
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, 'test:modules', 'test:runner', 'test:mutants', 'test:handout', 'test:course', designs, examples]
    runs-on: ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'macos-latest' || 'ubuntu-24.04' }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: actions/setup-node@v6
        with:
          node-version: '26'
      - name: Find Chrome, which is not on the PATH
        if: runner.os == 'macOS'
        run: echo 'CHROMIUM=/Applications/Google Chrome.app/Contents/MacOS/Google Chrome' >>"$GITHUB_ENV"
      - run: .ci/run ${{ matrix.stage }}

  # A seed must give the same run everywhere. The expected runs were recorded with JDK 25 on x86.
  same-runs:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, java: '27' }
          - { os: ubuntu-24.04-arm, java: '25' }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: make TEST=JdkVersionsTest MODULE=simulator kit-tests
      - run: make SAMPLE=${{ github.sha }} TEST=RunHashesTest MODULE=it kit-tests

  # The jobs below use a handout as a student does: the skeleton fails, and the reference solution is graded and packed.
  handout:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: make handout PARTS=4
      - run: tar -cf target/handout/solution.tar src/main/java/rsm src/main/java/kvraft
      - uses: actions/upload-artifact@v7
        with:
          name: raft-labs
          path: |
            target/handout/raft-labs.zip
            target/handout/solution.tar

  macos:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    needs: handout
    runs-on: macos-latest
    timeout-minutes: 30
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: raft-labs
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
      - run: unzip -q raft-labs.zip -d 'My labs' && mv 'My labs'/raft-labs-* 'My labs/raft-labs'
      - name: The skeleton fails
        working-directory: My labs/raft-labs
        run: |
          make grade >out.txt || true
          cat out.txt
          grep -q '^4A  *FAIL' out.txt
      - name: The solution is graded and packed
        working-directory: My labs/raft-labs
        run: |
          tar -xf ../../solution.tar
          make grade
          make lab4
          test -s target/handin/lab4.zip

  # Students on Windows have neither make nor a shell.
  windows:
    needs: handout
    runs-on: windows-latest
    timeout-minutes: 30
    defaults:
      run:
        shell: cmd
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: raft-labs
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
      - run: mkdir "My labs\raft-labs" && tar -xf raft-labs.zip --strip-components=1 -C "My labs\raft-labs"
      - name: The skeleton fails
        working-directory: My labs/raft-labs
        run: |
          call lab.cmd SIM=1 SEED=1 rsm1 -run TestBasic4A > out.txt 2>&1
          set STATUS=%ERRORLEVEL%
          type out.txt
          if not %STATUS% == 1 exit /b 2
          findstr /c:"expected 0 instead of 0" out.txt
      - name: The solution is graded and packed
        working-directory: My labs/raft-labs
        run: |
          tar -xf ..\..\solution.tar || exit /b 2
          call lab.cmd grade || exit /b 1
          call lab.cmd lab4 || exit /b 1
          if not exist target\handin\lab4.zip exit /b 1
