# Sourced by verify: which jobs each part of the tests has. jobs.sh explains the kinds of jobs.
# shellcheck shell=bash disable=SC2154

# Jobs begin in the order in which they are planned, so the long ones come first.
ci_parts=(static first unit interop languages faults operations packaging)

plan_part() { # PART
  local each
  case $1 in
    static) plan_jobs static source static lint siem site ;;
    first) plan_jobs first build first ;;
    unit)
      # Beside another job of the same priority, the leaders of these tests miss heartbeats and are replaced.
      plan_jobs unit foreground "slow_tests raft"
      # The libraries take longer than the Raft tests, and leave a core free for this job.
      ! has_slow_tests deploy || plan_jobs unit foreground "slow_tests deploy"
      for each in node integration-tests client/cli $(list_modules); do
        ! has_slow_tests "$each" || plan_jobs unit unit "slow_tests $each"
      done
      ;;
    interop) plan_jobs interop cluster clients ;;
    languages)
      plan_jobs languages source "library "{python,"python newest",go}
      plan_jobs languages cluster "scenarios rules" "scenario InstallIT"
      plan_jobs languages alone "scenarios conformance"
      ;;
    faults) plan_jobs faults cluster "scenarios "{kafka,recovery} ;;
    operations)
      plan_jobs operations cluster "scenarios "{other,console}
      plan_jobs operations alone "scenarios alone"
      ;;
    packaging)
      plan_jobs packaging cluster "scenarios releases" readme "demo tour" oldest_jdk
      plan_jobs packaging background "libraries build columns"
      plan_jobs packaging compute packages
      ;;
    ci) for each in "${ci_parts[@]}"; do plan_part "$each"; done ;;
    rest)
      for each in "${ci_parts[@]}"; do
        case $each in first | interop) ;; *) plan_part "$each" ;; esac
      done
      [ -n "$short" ] || plan_part long
      ;;
    all) for each in first clients rest; do plan_part $each; done ;;
    clients)
      if [ -n "$short" ]; then
        plan_jobs clients cluster "clients$client_tags"
      else
        plan_jobs clients cluster "clients long$client_tags" "demo clients"
      fi
      ;;
    long)
      plan_jobs long cluster "scenarios long" "demo lifecycle crypto siem operate" storm size bench
      plan_jobs long compute "seeds 600"
      plan_jobs long alone libraries pods
      ;;
    kubernetes) plan_jobs kubernetes alone packages pods ;;
    ceph | stores) plan_jobs "$1" alone "$1" ;;
    *) die "there is no part \"$1\": see verify --help" ;;
  esac
}

plan_release() {
  client_tags=" go extra"
  plan_part all
  plan_jobs release cluster ceph stores "tool siem "{recipes,opensearch,syslog-ng}
  plan_jobs release alone members "explore 60" "seeds 10000" "seeds 10000 --disaster" "tool fuzz" "storm 60" \
    "tool chaos "{failover,members,sites,archive,age} \
    "tool release" "tool release-check" released_package "tool second-year" "tool control-plane" "tool fresh"{," --maven"} \
    released_libraries "tool python-client oldest" all_on_oldest_jdk mutants
}

# Whether some part has this job. Any single scenario is one too.
is_job() ( # JOB
  [[ ! $1 =~ ^(scenario\ [A-Za-z]+|mutants\ raft|clients(\ (long|go|extra))*)$ ]] || exit 0
  plan_release
  is_among "$1" "${job_names[@]}"
)
