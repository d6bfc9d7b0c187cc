#!/bin/sh
# Submits a class to Slurm for grading. Usage: submit.sh [--missing]
# Each array element grades one submission. A final job merges the results once all elements have ended, even if some
# failed. With --missing, only submissions without a current result are submitted. Completed runs are never repeated.
set -eu
GRADE_JOB=$(cd "$(dirname "$0")" && pwd)
export GRADE_JOB
# shellcheck source=/dev/null
. "$GRADE_JOB/job.env"

case "${1-}" in
  '') selection=all ;;
  --missing) selection=missing ;;
  *) echo "usage: submit.sh [--missing]" >&2; exit 2 ;;
esac

# Two jobs for one submission would delete each other's classes.
queue=$(squeue --all --noheader --user="$(id -u)" --format='%F %o') ||
  { echo "squeue failed, so earlier jobs may still be running; nothing was submitted" >&2; exit 2; }
active=$(printf '%s\n' "$queue" | grep -F " $GRADE_JOB/" | cut -d ' ' -f 1 | sort -un | paste -s -d ' ' -)
[ -z "$active" ] || { echo "earlier jobs have not ended; wait for them, or run: scancel $active" >&2; exit 2; }

# The grader records the uploads, so that no job has to read the batch, and writes the IDs to queued.
sh "$KIT/build/grade" slurm ${SUBMISSIONS:+--submissions "$SUBMISSIONS"} --plan "$PLAN" --key "$KEY" --out "$OUT" \
  --isolation "$ISOLATION" --queue="$selection"
count=$(($(wc -l <"$GRADE_JOB/queued")))
if [ "$count" -eq 0 ]; then
  echo "all submissions have results, and the tables are up to date; nothing to submit"
  exit 0
fi

# The highest index is below MaxArraySize. An array may also have at most max_array_tasks elements, which is one
# of the SchedulerParameters. If MaxArraySize is 0, arrays are disabled and each submission is a separate job.
config=$(scontrol show config)
size=$(echo "$config" | sed -n 's/^MaxArraySize *= *\([0-9][0-9]*\).*/\1/p')
tasks=$(echo "$config" | sed -n 's/^SchedulerParameters *= *\(.*,\)*max_array_tasks=\([0-9][0-9]*\).*/\2/p')
: "${size:=1001}"
[ "${tasks:-0}" -eq 0 ] || [ "$tasks" -ge "$size" ] || size=$tasks
has_arrays=yes
[ "$size" -gt 0 ] || { has_arrays=; size=1; }
# Without --propagate=NONE, the jobs would inherit the login node's ulimits.
jobs=
export GRADE_BASE=0
while [ "$GRADE_BASE" -lt "$count" ]; do
  elements=$((count - GRADE_BASE < size ? count - GRADE_BASE : size))
  job=$(sbatch --parsable --export=ALL --propagate=NONE --job-name=grade ${has_arrays:+"--array=0-$((elements - 1))"} \
    --cpus-per-task="$CPUS" --mem="$MEMORY" --time="$MINUTES" --output="$GRADE_JOB/log-%A-%a.txt" --chdir="$KIT" \
    "$GRADE_JOB/element.sh")
  job=${job%%;*}
  echo "job $job: submissions $((GRADE_BASE + 1)) to $((GRADE_BASE + elements)) of $count"
  jobs=$jobs:$job
  GRADE_BASE=$((GRADE_BASE + elements))
done
job=$(sbatch --parsable --export=ALL --propagate=NONE --job-name=grade-merge --dependency="afterany$jobs" \
  --mem="$MEMORY" --time="$MINUTES" --output="$GRADE_JOB/log-merge-%A.txt" --chdir="$KIT" "$GRADE_JOB/merge.sh")
echo "job ${job%%;*}: merges the results"
