# Sourced by verify: runs jobs side by side, and reports the wall time, CPU time and JVM starts of each.
# A job is a string such as "scenario ErasureIT", which stands for the call "check_scenario ErasureIT".
# shellcheck shell=bash disable=SC2154

job_folders=$root/target/verify
# These arrays share an index. A job has a process group only while it runs.
job_names=() job_kinds=() job_parts=() job_groups=()
# A run that can resume sets this, and each job that passes is then noted in the file.
resumable_commit=
passed_file=$job_folders/passed.txt

folder_of() { printf '%s/%s' "$job_folders" "${1//[ \/]/-}"; }

is_among() { # WORD WORD …
  local word
  for word in "${@:2}"; do [ "$word" != "$1" ] || return 0; done
  return 1
}

# The kind decides when a job runs, and beside which others:
#   source      first, because it needs no build, or replaces it
#   build       next and alone: it builds, and tests what it has built
#   unit        two at a time, and not beside clusters, whose many threads would make its calls time out
#   cluster     two at a time
#   compute     beside the clusters, at a lower priority
#   foreground  after the clusters, one at a time: it mostly waits, but must get a CPU at once when it needs one
#   background  beside that, at the lowest priority
#   alone       last, and with nothing beside it, because it measures time or needs the whole machine
plan_jobs() { # PART KIND JOB …
  local job
  for job in "${@:3}"; do
    is_among "$job" "${job_names[@]}" || job_names+=("$job") job_parts+=("$1") job_kinds+=("$2")
  done
}

# Reduces the plan to these jobs. They keep their order in it, because some use what earlier ones have built.
keep_jobs() { # JOB …
  local job index
  for job; do is_among "$job" "${job_names[@]}" || die "there is no job \"$job\"; \"verify release --status\" names them"; done
  for index in "${!job_names[@]}"; do
    is_among "${job_names[index]}" "$@" || unset "job_names[index]" "job_parts[index]" "job_kinds[index]"
  done
}

# Prints the last commit on which a job has passed in a run that can resume.
last_pass() { # JOB
  [ ! -f "$passed_file" ] || awk -F '\t' -v job="$1" '$2 == job { commit = $1 } END { print commit }' "$passed_file"
}

passed_earlier() { [ -n "$resumable_commit" ] && [ "$(last_pass "$1")" = "$resumable_commit" ]; }

# Prints the commit that the checkout holds, and nothing if a file differs from it.
clean_commit() { [ -n "$(git -C "$root" status --porcelain || echo unknown)" ] || git -C "$root" rev-parse --short=8 HEAD; }

# The report ends with what was left out, so that nobody takes it for tested.
not_run() {
  [ -z "$resumable_commit" ] || die "a release must not leave out $*"
  echo "NOT run: $*" >>"$work/not-run"
}

has_ended() { [ -s "$(folder_of "$1")/status" ]; }

has_passed() { has_ended "$1" && [ "$(<"$(folder_of "$1")/status")" = 0 ]; }

call_job() { # JOB
  local call
  read -ra call <<<"check_$1"
  (
    set -e
    "${call[@]}"
  )
}

# Records the exit status and the times of a job. Never call it in a condition, because Bash would then
# ignore "set -e" inside the job.
measure() { # JOB
  local TIMEFORMAT='%0R %0U %0S' job_folder
  job_folder=$(folder_of "$1")
  set +e
  { time call_job "$1" 2>&3 3>&-; } 3>&2 2>"$job_folder/times"
  echo $? >"$job_folder/status"
}

# A job gets a process group of its own, so that all that it starts can be counted and ended.
start_job() { # INDEX
  local job=${job_names[$1]}
  mkdir -p "$(folder_of "$job")"
  set -m
  {
    set +m
    [ ${#job_names[@]} = 1 ] || exec >"$(folder_of "$job")/log" 2>&1
    measure "$job"
  } </dev/null 7>&- &
  job_groups[$1]=$!
  set +m
  case ${job_kinds[$1]} in
    compute) renice -n 5 -g $! ;;
    background) renice -n 19 -g $! ;;
  esac >/dev/null || say "\"$job\" runs at the usual priority"
}

finish_job() { # INDEX
  local job=${job_names[$1]} group=${job_groups[$1]}
  unset "job_groups[$1]"
  # What a job has left running would slow down the next ones.
  kill -- -"$group" 2>/dev/null || true
  if [ -f "$work/jvms" ]; then
    awk -v group="$group" '$1 == group && !seen[$2]++ { n++ } END { print n + 0 }' "$work/jvms" >"$(folder_of "$job")/jvms"
  fi
  if [ -n "$resumable_commit" ] && has_passed "$job"; then
    [ "$(clean_commit)" = "$resumable_commit" ] || die "the checkout changed while \"$job\" ran, so its result does not count"
    printf '%s\t%s\n' "$resumable_commit" "$job" >>"$passed_file"
  elif ! has_passed "$job" && [ -n "$(last_pass "$job")" ] && [ "$(last_pass "$job")" = "$(clean_commit)" ]; then
    # A failure on the same commit cancels the pass.
    printf '\t%s\n' "$job" >>"$passed_file"
  fi
  [ ${#job_names[@]} = 1 ] || describe_jobs "$job" "$job"
}

stop_jobs() {
  local group
  for group in "${job_groups[@]}"; do kill -- -"$group" 2>/dev/null || true; done
}

# Java has no silent hook for its start, so JVMs are sampled. One that lives for under a second may be missed.
sample_jvms() {
  ! command -v ps >/dev/null || ps -A -o pgid= -o pid= -o comm= | awk '/[ \/]java(c|doc)?$/' >>"$work/jvms"
}

has_room_for() { # KIND
  local index same=0 most=2
  case $1 in build | foreground | background | alone) most=1 ;; esac
  for index in "${!job_groups[@]}"; do [ "${job_kinds[index]}" != "$1" ] || same=$((same + 1)); done
  [ $same -lt $most ] && [ ${#job_groups[@]} -lt 3 ]
}

# Runs the planned jobs of these kinds, and prefers the kind that is named first. A failure stops no other job.
run_jobs() { # KIND …
  local kind index waiting=()
  for kind; do
    for index in "${!job_names[@]}"; do
      if [ "${job_kinds[index]}" = "$kind" ] && ! passed_earlier "${job_names[index]}"; then waiting+=("$index"); fi
    done
  done
  while [ $((${#waiting[@]} + ${#job_groups[@]})) != 0 ]; do
    for index in "${!waiting[@]}"; do
      has_room_for "${job_kinds[${waiting[index]}]}" || continue
      start_job "${waiting[index]}"
      unset "waiting[$index]"
    done
    sleep 1
    sample_jvms
    for index in "${!job_groups[@]}"; do kill -0 "${job_groups[index]}" 2>/dev/null || finish_job "$index"; done
  done
}

# Removes the results of earlier runs. Two runs at a time would replace each other's results and classes.
begin_run() {
  local job
  mkdir -p "$job_folders"
  exec 7<"$job_folders"
  lock_file 7 -n || die "another \"verify\" runs in this checkout: wait until it has ended"
  for job in "${job_names[@]}"; do rm -rf "$(folder_of "$job")"; done
  work=$(mktemp -d)
  trap 'stop_jobs; rm -rf "$work"' EXIT
  trap 'exit 130' INT TERM HUP
  [ ${#job_names[@]} = 1 ] || say "${#job_names[@]} jobs are planned; their logs go to $job_folders"
}

as_minutes() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }

# Sets result, wall, cpu and jvms to the sums of these jobs in this run.
add_up() { # JOB …
  local job folder real user system
  result=ok wall=0 cpu=0 jvms=0
  for job; do
    has_passed "$job" || passed_earlier "$job" || result=FAILED
    has_ended "$job" || continue
    folder=$(folder_of "$job")
    read -r real user system <<<"$(tail -n 1 "$folder/times")"
    wall=$((wall + real)) cpu=$((cpu + user + system))
    if [ -f "$folder/jvms" ]; then jvms=$((jvms + $(<"$folder/jvms"))); else jvms='?'; fi
  done
}

describe_jobs() { # LABEL JOB …
  local result wall cpu jvms
  add_up "${@:2}"
  printf '%-6s %7s wall %7s CPU %4s JVMs  %s\n' "$result" "$(as_minutes "$wall")" "$(as_minutes "$cpu")" "$jvms" "$1" >&2
}

# A part's wall time is the sum of its jobs, although they overlap.
describe_parts() {
  local part index job members
  for part in $(printf '%s\n' "${job_parts[@]}" | awk '!seen[$0]++'); do
    members=()
    for index in "${!job_names[@]}"; do [ "${job_parts[index]}" != "$part" ] || members+=("${job_names[index]}"); done
    describe_jobs "part $part" "${members[@]}"
    for job in "${members[@]}"; do ! has_ended "$job" || describe_jobs "  $job" "$job"; done
  done
}

# Says of each job whether it has passed on a commit, or else where it last did. Fails unless all have.
describe_passes() { # COMMIT
  local job last open=0
  for job in "${job_names[@]}"; do
    last=$(last_pass "$job")
    if [ "$last" = "$1" ]; then
      say "passed on $1  $job"
    else
      say "NOT passed          $job${last:+ (last passed on $last)}"
      open=$((open + 1))
    fi
  done
  say "$((${#job_names[@]} - open)) of ${#job_names[@]} jobs have passed on $1"
  [ $open = 0 ]
}

# Prints the logs of the jobs that failed, and then the times of all. Ends the script if one has failed.
report_jobs() {
  local job log failed=() result wall cpu jvms
  for job in "${job_names[@]}"; do
    if has_passed "$job" || passed_earlier "$job"; then continue; fi
    failed+=("$job")
    log=$(folder_of "$job")/log
    if [ -f "$log" ]; then
      say "== the end of $log:"
      tail -n 200 "$log" >&2
    fi
  done
  [ ${#job_names[@]} = 1 ] || describe_parts
  [ -z "$resumable_commit" ] || describe_passes "$resumable_commit" || say "the same command resumes with the others"
  # A CI system may keep only the end of the output.
  for job in "${failed[@]}"; do
    grep -s -A 3 -E '^ +(=> |(Method|Class)Source )|^\[ERROR\] ' "$(folder_of "$job")/log" | head -n 12 | cut -c 1-300 >&2 || true
  done
  add_up "${job_names[@]}"
  say "verify: $result, after $(as_minutes $SECONDS), with $(as_minutes "$cpu") of CPU time and $jvms JVM starts"
  say "jobs: $((${#job_names[@]} - ${#failed[@]})) passed, ${#failed[@]} failed"
  [ ! -f "$work/not-run" ] || cat "$work/not-run" >&2
  for job in "${failed[@]}"; do
    [ ${#job_names[@]} = 1 ] || say "to run it again: deploy/bin/verify job $job ${maven_arguments[*]}"
  done
  [ ${#failed[@]} = 0 ] || exit 1
}
