#!/bin/sh
# Grades one submission, as a job array element or as a standalone job. GRADE_JOB is the folder that contains submit.sh.
set -u
# shellcheck source=/dev/null
. "$GRADE_JOB/job.env"
index=${SLURM_ARRAY_TASK_ID:-0}
id=$(sed -n "$((GRADE_BASE + index + 1))p" "$GRADE_JOB/queued")
[ -n "$id" ] || { echo "no submission at index $index, offset $GRADE_BASE" >&2; exit 2; }
sh "$KIT/build/grade" run --plan "$PLAN" --key "$KEY" --out "$OUT" \
  --isolation "$ISOLATION" --jobs "$CPUS" --only="$id" --no-reports
status=$?
# A refused submission still has a result, so the job has succeeded.
[ "$status" -eq 1 ] && exit 0
exit "$status"
