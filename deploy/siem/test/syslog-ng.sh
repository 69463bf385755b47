# Sourced by deploy/bin/siem: runs the recipe for syslog-ng on the sample records and 100,000 routine uses.
# shellcheck shell=bash disable=SC2154

# Installing it would replace the machine's own system logger.
unpack_syslog_ng() {
  local packages=(syslog-ng-core syslog-ng-mod-python) libraries
  mapfile -t libraries < <(apt-get install -s --no-install-recommends "${packages[@]}" | sed -n 's/^Inst \(lib[^ ]*\) (.*/\1/p')
  unpack_packages "$work/syslog-ng" "$(dpkg --print-architecture)" "${packages[@]}" "${libraries[@]}"
}

# For ten minutes, a service retrieves 20 keys in turn.
write_trail() {
  cat "$siem"/test/{records,verifications}.ndjson
  grep -m 1 '"operation":"RetrieveKey"' "$siem/test/records.ndjson" | jq -c '. as $use | range(100000) as $n | $use
    | .time += 3600000 + $n * 6 | .metadata.sequence = 1000 + $n | .metadata.uid = "routine/\($n)"
    | .resources[0].uid = "namespaces/pay/keys/routine-\($n % 20)"'
}

start_syslog_ng() {
  local files=$work/syslog-ng modules
  modules=$(dirname "$(find "$files" -name libaffile.so)")
  { echo "@version: current" && sed "s|/var/lib/kafka-connect|$state|; s|/var/log|$state|" "$siem/syslog-ng/quorumkeep.conf"; } >test.conf
  start syslog-ng env "PYTHONPATH=$siem/syslog-ng:$modules/python" PYTHONDONTWRITEBYTECODE=1 \
    "LD_LIBRARY_PATH=$(find "$files" -name 'lib*.so*' -printf '%h\n' | sort -u | paste -sd :)" \
    "$files/usr/sbin/syslog-ng" --foreground --stderr --no-caps --module-path "$modules" --cfgfile test.conf \
    --persist-file "$state/persist" --pidfile "$state/pid" --control "$state/control"
}

has_every_record() { [ "$(jq -n '[inputs | .count // 1] | add' quorumkeep-siem.ndjson)" = "$1" ]; }

# Which rules fire, and for whom.
alerts_of() { "$root/deploy/bin/siem" scan --file "$1" | awk '$1 == "ALERT" { print $4, $5 }' | sort -u; }

test_syslog_ng() {
  command -v jq >/dev/null || install_packages jq
  unpack_syslog_ng
  state=$(mktemp -d "$work/run.XXXXXX")
  trap finish EXIT
  cd "$state" || exit
  write_trail >quorumkeep-audit.ndjson
  start_syslog_ng
  say "waiting a minute for the summaries …"
  await "the summaries" has_every_record "$(wc -l <quorumkeep-audit.ndjson)"

  jq -cS -f "$siem/fields.jq" "$siem/test/records.ndjson" | sort >samples
  jq -cS . quorumkeep-siem.ndjson | sort >sent
  [ -z "$(comm -23 samples sent)" ] || die "a change, denial or first use is missing, or differs from what fields.jq makes"
  alerts_of quorumkeep-audit.ndjson >alerts
  grep -q ^mass-retrieval alerts || die "the trail raises too few alerts"
  alerts_of quorumkeep-siem.ndjson | diff alerts - || die "the rules fire differently"
  [ "$(grep -c routine- sent)" -le $((2 * 20 * 11)) ] || die "more than two records for a key and minute were sent"
  say "syslog-ng: ok; $(grep routine- quorumkeep-audit.ndjson | wc -c) bytes of routine uses became $(grep routine- sent | wc -c)," \
    "and $(cut -d ' ' -f 1 alerts | uniq | wc -l) rules fired as before"
}
