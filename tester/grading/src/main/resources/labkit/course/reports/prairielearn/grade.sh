#!/bin/sh
# PrairieLearn runs this for each submission. The student's files are in /grade/student, either zipped or loose.
set -u
seconds=@time-limit started=$(date +%s)
grade=${GRADE:-/grade}
private=${GRADER:-$grade/tests}
work=$(mktemp -d) && mkdir "$work/class" || exit 1
trap 'rm -rf "$work"' EXIT
mkdir -p "$grade/results"
rm -f "$grade/results/results.json"
# Hide the key and the reference solution. Submissions get copies of the files they may read.
chmod go-rwx "$private" || exit 1
# The grader writes beside its own files, so it works on a copy.
grader=$work/grader
cp -Rp "$private" "$grader" || exit 1
# Copy symbolic links without following them; the grader never follows them either.
cp -RP "$grade/student" "$work/class/submission" || exit 1

# The grader stops its runs in time. timeout is the last resort, for example if the compiler hangs.
seconds=$((seconds - ($(date +%s) - started)))
last_resort=$((seconds * 95 / 100 - 8)) started=$(date +%s)
timeout -k 2 "$last_resort" sh "$grader/kit/build/grade" run --submissions "$work/class" \
  --plan "$grader/plan.json" --key "$grader/plan.json.key" --out "$work/out" --isolation uid --no-reports \
  --time-limit $((seconds * 90 / 100 - 10))
status=$?
# Status 137 can also mean that memory ran out.
[ "$status" != 137 ] || [ $(($(date +%s) - started)) -lt "$last_resort" ] || status=124
# An incomplete result is reported as not gradable, which does not use up one of the student's attempts.
case $status in 0 | 1 | 3 | 124) ;; *) echo "grading failed with exit status $status" >&2; exit 1 ;; esac
sh "$grader/kit/build/grade" export prairielearn "$work/out"
set -- "$work"/out/*/exports/prairielearn.json
if [ ! -s "$1" ] && [ "$status" -gt 3 ]; then
  set -- "$work/late.json"
  echo '{"gradable": false, "format_errors": ["The grader was stopped before it had a result. Please tell the course staff."]}' >"$1"
fi
[ $# -eq 1 ] && [ -s "$1" ] || { echo "the grader produced no result" >&2; exit 1; }
cp "$1" "$grade/results/results.json"
