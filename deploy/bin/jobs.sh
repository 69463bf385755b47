# Sourced by verify: runs jobs from a queue, and reports the wall and CPU time of each.
# A job is a string such as "scenario ErasureIT", which stands for the call "check_scenario ErasureIT".
# shellcheck shell=bash disable=SC2154

job_folders=$root/target/verify
workers=()
planned=()

folder_of() { printf '%s/%s' "$job_folders" "${1// /-}"; }

# Removes what earlier runs left of these jobs. From now on, the report expects a result of each.
plan_jobs() { # JOB …
  local job
  mkdir -p "$job_folders"
  for job; do rm -rf "$(folder_of "$job")"; done
  planned+=("$@")
}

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
  local TIMEFORMAT='%0R %0U %0S' folder status
  folder=$(folder_of "$1")
  set +e
  { time call_job "$1" 2>&3 3>&-; } 3>&2 2>"$folder/times"
  status=$?
  set -e
  echo "$status" >"$folder/status"
}

has_ended() { [ -s "$(folder_of "$1")/status" ]; }

has_passed() { has_ended "$1" && [ "$(<"$(folder_of "$1")/status")" = 0 ]; }

# Runs a job with its output on the terminal. If it fails, the script ends.
run_job() { # JOB
  plan_jobs "$1"
  mkdir "$(folder_of "$1")"
  measure "$1"
  has_passed "$1" || report_jobs
}

# Runs each of the jobs that no other worker has taken. Creating the folder of a job takes it.
work_through() { # JOB …
  local job
  for job; do
    mkdir "$(folder_of "$job")" 2>/dev/null || continue
    measure "$job" >"$(folder_of "$job")/log" 2>&1
    say "$(describe_job "$job")"
  done
}

# The jobs must have been planned. A worker with a niceness of 19 gets the CPU time that the others leave.
start_worker() { # NICENESS JOB …
  # In a process group of its own, so that all that it starts can be ended.
  set -m
  {
    [ "$1" = 0 ] || renice -n "$1" -p $BASHPID >/dev/null
    work_through "${@:2}"
  } </dev/null &
  workers+=($!)
  set +m
}

# Waits for the worker that was started last.
await_worker() {
  wait "${workers[-1]}"
  unset 'workers[-1]'
}

await_workers() { while [ ${#workers[@]} != 0 ]; do await_worker; done; }

stop_workers() {
  local worker
  for worker in "${workers[@]}"; do kill -- -"$worker" 2>/dev/null || true; done
}

as_minutes() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }

describe_job() { # JOB
  local wall=0 user=0 system=0 result=FAILED
  ! has_ended "$1" || read -r wall user system <"$(folder_of "$1")/times"
  ! has_passed "$1" || result=ok
  printf '%-6s %7s wall %7s CPU  %s' $result "$(as_minutes "$wall")" "$(as_minutes $((user + system)))" "$1"
}

# Prints the logs of the jobs that failed, and then the times of all. Ends the script if one has failed.
report_jobs() {
  local job log failed=()
  for job in "${planned[@]}"; do
    ! has_passed "$job" || continue
    failed+=("\"$job\"")
    log=$(folder_of "$job")/log
    if [ -f "$log" ]; then
      say "== the end of $log:"
      tail -n 200 "$log" >&2
    fi
  done
  say "== all jobs:"
  for job in "${planned[@]}"; do say "$(describe_job "$job")"; done
  # A CI system may keep only the end of the output.
  for job in "${failed[@]//\"/}"; do
    grep -s -A 3 -E '^ +=> |^\[ERROR\] ' "$(folder_of "$job")/log" | head -n 12 | cut -c 1-300 >&2 || true
  done
  [ ${#failed[@]} = 0 ] || die "these jobs failed: ${failed[*]}. To run one again: deploy/bin/verify job NAME"
}
