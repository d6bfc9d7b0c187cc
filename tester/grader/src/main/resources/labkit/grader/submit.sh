#!/bin/sh
# Submits a class to Slurm for grading. Usage: submit.sh [--missing]
# Each array element grades one submission. A final job merges the results once all elements have ended, even if some
# failed. With --missing, only submissions without a complete result are submitted. Completed runs are never repeated.
set -eu
GRADE_JOB=$(cd "$(dirname "$0")" && pwd)
export GRADE_JOB
# shellcheck source=/dev/null
. "$GRADE_JOB/job.env"

case "${1-}" in
  '') only_missing= ;;
  --missing) only_missing=yes ;;
  *) echo "usage: submit.sh [--missing]" >&2; exit 2 ;;
esac

# grep is safe here: result.json has one field per line, and its strings contain no raw newlines.
has_result() {
  [ -s "$OUT/$1/result.json" ] && ! grep -Eq '^  ("status": "INCOMPLETE"|"outdated": true)' "$OUT/$1/result.json"
}

# Prints the zero-based line numbers of the IDs to grade.
wanted() {
  line=0
  while IFS= read -r id; do
    [ -n "$only_missing" ] && has_result "$id" || echo "$line"
    line=$((line + 1))
  done <"$GRADE_JOB/ids"
}

# Splits the line numbers into arrays that the cluster accepts. Prints each one's offset and indexes, such as 0-7,9.
arrays() {
  awk -v size="$1" '
    function close_range() { if (n) spec = spec (spec == "" ? "" : ",") (first == last ? first : first "-" last) }
    { start = int($1 / size) * size; at = $1 - start
      if (n && start != base) { close_range(); print base, spec; spec = ""; n = 0 }
      if (n && at == last + 1) { last = at } else { close_range(); first = last = at; n = 1 }
      base = start }
    END { if (n) { close_range(); print base, spec } }'
}

# The highest index is below MaxArraySize. An array may also have at most max_array_tasks elements, which is one
# of the SchedulerParameters. If MaxArraySize is 0, arrays are disabled and each submission is a separate job.
config=$(scontrol show config)
size=$(echo "$config" | sed -n 's/^MaxArraySize *= *\([0-9][0-9]*\).*/\1/p')
tasks=$(echo "$config" | sed -n 's/^SchedulerParameters *= *\(.*,\)*max_array_tasks=\([0-9][0-9]*\).*/\2/p')
: "${size:=1001}"
[ "${tasks:-0}" -eq 0 ] || [ "$tasks" -ge "$size" ] || size=$tasks
has_arrays=yes
[ "$size" -gt 0 ] || { has_arrays=; size=1; }
jobs=
wanted | arrays "$size" >"$GRADE_JOB/arrays"
if [ ! -s "$GRADE_JOB/arrays" ]; then
  echo "all submissions have results; nothing to submit"
  exit 0
fi
while read -r GRADE_BASE spec; do
  export GRADE_BASE
  job=$(sbatch --parsable --export=ALL --job-name=grade ${has_arrays:+"--array=$spec"} --cpus-per-task="$CPUS" --mem="$MEMORY" \
    --time="$MINUTES" --output="$GRADE_JOB/log-%A-%a.txt" --chdir="$KIT" "$GRADE_JOB/element.sh")
  job=${job%%;*}
  echo "job $job: submissions $spec (offset $GRADE_BASE)"
  jobs=$jobs:$job
done <"$GRADE_JOB/arrays"
job=$(sbatch --parsable --export=ALL --job-name=grade-merge --dependency="afterany$jobs" --time="$MINUTES" \
  --output="$GRADE_JOB/log-merge-%A.txt" --chdir="$KIT" "$GRADE_JOB/merge.sh")
echo "job ${job%%;*}: merges the results"
