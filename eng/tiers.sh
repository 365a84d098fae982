# Sourced by ./test: what each tier needs, and how it shares the processors.

wants() { [[ " ${tiers[*]} " == *" $1 "* ]]; }

has_room() { [ "$(df -Pk "$1" | awk 'NR == 2 { print $4 }')" -ge $((6 << 20)) ]; }

set_test_environment() {
  # The conformance cases of expressions, where they lie beside the checkout; else those tests are skipped.
  if [ -z "${DAYTWO_CEL_DATA:-}" ] && [ -d "$root/../shared/cel" ]; then export DAYTWO_CEL_DATA="$root/../shared/cel"; fi
  # Servers and images need room, and /tmp is often a small part of the memory.
  if [ -z "${TMPDIR:-}" ] && ! has_room /tmp && has_room /var/tmp; then export TMPDIR=/var/tmp; fi
  # Agents in tests must not report to the systemd that started this shell.
  unset NOTIFY_SOCKET
  # As variables, so that publishing has the same settings, and takes the libraries that were just compiled.
  if [ "${CI:-false}" != false ]; then
    export ContinuousIntegrationBuild=true DaytwoChecks=true
    # Publishing makes the same checks of all code that ships. As analyzers they take a third of the build.
    [ "${tiers[*]}" = unit ] || export EnableTrimAnalyzer=false EnableAotAnalyzer=false EnableSingleFileAnalyzer=false
  fi
  export NativeDebugSymbols=false # the same code, without the file for debuggers
  # Tests end before profiling their own code would pay. Go's servers need a third less CPU when they collect less often.
  export DOTNET_TieredPGO=0 GOGC=400
  # Most code of a test runs too briefly for a second compilation to pay. The number is hexadecimal.
  export DOTNET_TC_CallCountThreshold=400
}

# Gets what the tiers need, and names what is still missing.
find_programs() {
  local needs=(unit) missing
  if [ "${tiers[*]}" != unit ]; then
    needs+=(cluster)
    use_neighbouring_programs v1.36.3 v1.35.4 v1.37.1 etcd etcd-v3.5 s3 twin node dns kwok
  fi
  if { wants lab || wants long; } && [ "$(id -u)" = 0 ]; then
    needs+=(lab)
    install_nspawn
  fi
  install_isal
  provide_test_programs "${needs[@]}"
  test_programs show "${needs[@]}"
  [ "$complete" = true ] || return 0
  missing=$(test_programs missing "${needs[@]}")
  [ -z "$missing" ] || fail "these programs are missing: ${missing//$'\n'/, }"
}

# What ships is what is tested: commands run as processes by the published program. Publishing uses one core most of the time, so it goes
# on beside the unit tests.
publishing=
begin_publishing() {
  [ "${tiers[*]}" != unit ] || return 0
  if [ "${CI:-false}" = false ] && ! wants long && grep -qx kube-apiserver <<< "$(test_programs missing cluster)"; then
    # Without kube-apiserver few tests run the program, and publishing it would take longer than all of them.
    echo "skipped: publishing, with its checks of trimming and size, and the tests of the published program; CI=true runs them"
    return
  fi
  install_linker # now, since packages can be installed by one process at a time
  (publish "$root/artifacts/publish/$runtime" src/Cli/Cli.csproj 2>&1 | tee "$scratch/publishing") &
  publishing=$!
}

end_publishing() {
  [ -n "$publishing" ] || return 0
  wait "$publishing" || { echo "== publishing failed"; cat "$scratch/publishing"; exit 1; }
  publishing=
  export DAYTWO_PROGRAM="$root/artifacts/publish/$runtime/daytwo"
}

run_unit() {
  local filters=(-trait- tier=long)
  check_long_parts
  ! wants lab || filters+=(-trait- clock=virtual)
  # The native compiler goes first: its last steps use one processor, and the next tier waits for them.
  # A test that hangs must leave the other tiers their time, so that the run gets to name it.
  niceness=3 limit=2000 run Unit "${filters[@]}"
}

run_cluster() {
  end_publishing
  # Many of its tests wait for most of their time; those start first (WaitingFirst.cs).
  run Cluster -trait- tier=long -maxThreads 2.5x
}

simulating=
run_lab() {
  end_publishing
  # Labs leave the processors idle for a third of their time. Simulations have no deadline, so they take what is left.
  if wants unit; then
    niceness=10 results=$scratch/simulated run Unit -trait- tier=long -trait clock=virtual -maxThreads 1x > "$scratch/simulations" 2>&1 &
    simulating=$!
  fi
  # Never beside the cluster tier: starved machines miss their deadlines, and a lab costs CPU for as long as it lasts.
  run Lab -trait- tier=long
}

end_simulations() {
  wait "$simulating"
  cat "$scratch/simulations"; cat "$scratch/simulated" >> "$results"
}
