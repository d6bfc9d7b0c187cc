#!/bin/sh
# Builds the tables from all results so far. GRADE_JOB is the folder that contains submit.sh.
set -u
# shellcheck source=/dev/null
. "$GRADE_JOB/job.env"
sh "$KIT/build/grade" merge "$OUT"
status=$?
# Missing results are not an error here: the tables show them, and submit.sh --missing resubmits them.
case $status in 1 | 3) exit 0 ;; esac
exit "$status"
