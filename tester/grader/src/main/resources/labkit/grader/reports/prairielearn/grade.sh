#!/bin/sh
# PrairieLearn runs this for each submission. The student's files are in /grade/student, either zipped or loose.
set -u
grade=${GRADE:-/grade}
grader=${GRADER:-/grader}
work=$(mktemp -d) && mkdir "$work/class" || exit 1
trap 'rm -rf "$work"' EXIT
mkdir -p "$grade/results"
rm -f "$grade/results/results.json"
if [ -f "$grade/student/submission.zip" ]; then
  cp -P "$grade/student/submission.zip" "$work/class/submission.zip" || exit 1
else
  # Copy symbolic links without following them; the grader never follows them either.
  cp -RP "$grade/student" "$work/class/submission" || exit 1
fi
grade() { sh "$grader/kit/build/grade" "$@"; }

grade run --submissions "$work/class" --plan "$grader/plan.json" --key "$grader/plan.json.key" \
  --out "$work/out" --isolation uid --public-seeds 0
status=$?
# An incomplete result is reported as not gradable, which does not use up one of the student's attempts.
case $status in 0 | 1 | 3) ;; *) echo "grading failed with exit status $status" >&2; exit 1 ;; esac
grade export prairielearn "$work/out" || exit 1
set -- "$work"/out/*/exports/prairielearn.json
[ $# -eq 1 ] && [ -s "$1" ] || { echo "the grader produced no result" >&2; exit 1; }
cp "$1" "$grade/results/results.json"
