# Remembers what has passed, and on which inputs, so that `.ci/run all` repeats only what a change can affect.

settings=$(cat "$(sh build/jdk)/release" && echo "${MAKEFLAGS:-}" | sed -n 's/.*-- //p')
checksums=$(find . \( -name target -o -name .git \) -prune -o -type f -print0 | LC_ALL=C sort -z | xargs -0 cksum)

# Patterns for the lines of $checksums.
MANUAL=' \./(docs/|[^/]+\.md$)'
CONTRIBUTORS_MANUAL=' \./(docs/contributors/|CONTRIBUTING\.md$)'
KIT_TESTS=' \./tester/[^/]+/src/test/'
KIT_TEST_CLASSES="$KIT_TESTS.*Test\.java$"

# A checksum of the settings, and of all files but those that match the pattern.
inputs_except() { { echo "$settings" && grep -vE "$1" <<<"$checksums"; } | cksum; }

inputs_of_stage() {
  case ${1%:*} in
    designs | seeds | mutants | causes | races | mechanical) inputs_except "$MANUAL|$KIT_TESTS" ;;
    *) inputs_except '^$' ;;
  esac
}

# Of the test classes, a soak test depends only on those that its file names, itself included.
inputs_of_classes=$(inputs_except "$CONTRIBUTORS_MANUAL|$KIT_TEST_CLASSES")
inputs_of_class() {
  local named
  named=$(grep -oE '[A-Za-z0-9]+Test' "$1" | sort -u | paste -s -d '|' -)
  { echo "$inputs_of_classes" && grep -E "/($named)\.java$" <<<"$checksums"; } | cksum
}

# Prints the files of a soak stage's classes that have not passed on their current inputs.
pending_classes() {
  local file shard=
  [[ $1 != *:* ]] || shard=${1#*:}
  for file in $(sh build/soak-classes $shard); do
    grep -qsxF "$file $(inputs_of_class "$file")" target/ci/soak.passed || echo "$file"
  done
}

# Make writes this unless the build or a JVM has failed, in which case some of a class's tests may not have run.
COMPLETE=target/surefire-reports/complete

# Records which of these classes' files have passed in the last Maven run.
record_passed_classes() {
  local file class reports
  [ -e $COMPLETE ] || return 0
  for file; do
    class=$(sed 's|.*/src/test/java/||; s|\.java$||; s|/|.|g' <<<"$file")
    reports=(target/surefire-reports/TEST-"$class"[-\$.]*)
    # A test that was skipped has not passed, unless CI runs it.
    [ -e "${reports[0]}" ] || continue
    grep -hE '^ *<(failure|error|skipped)[ />]' "${reports[@]}" | grep -qv 'left to the long suite' ||
      echo "$file $(inputs_of_class "$file")" >>target/ci/soak.passed
  done
}
