# Sourced by ./test: runs test projects, counts their results and shows them. Projects may run beside each other.

begin_results() {
  scratch=$(mktemp -d)
  trap 'rm -rf "$scratch"' EXIT
  trap 'end_descendants $$; exit 130' INT
  # A line "PASSED FAILED SKIPPED MOOT" for each run. The last are the skipped tests that no machine would run.
  results=$scratch/results
  # What failed is repeated at the end, because CI may keep only the end of the output.
  failures=$scratch/failures
  times=$root/artifacts/test-times.tsv
  tier_times=()
  mkdir -p "${times%/*}"; : > "$times"; : > "$results"
  exec 3>&1 # for progress, also of runs whose result is printed later
}

# Ctrl-C does not reach what a script runs in the background.
end_descendants() {
  local child
  for child in $(cat /proc/"$1"/task/*/children 2>/dev/null); do
    # It must not start its next command when this one ends.
    kill -STOP "$child" 2>/dev/null || continue
    end_descendants "$child"
    { kill -TERM "$child" && kill -CONT "$child"; } 2>/dev/null || true
  done
}

fail() { echo "$1" | tee -a "$failures"; echo 0 1 0 >> "$results"; }

test_project() { echo "$root/tests/$1.Tests/bin/Release/net11.0/Daytwo.$1.Tests"; }

run() { # PROJECT [OPTION...]
  local name=$1 out code=0 unbuffered=() total errors failed skipped; shift
  out=$(mktemp -p "$scratch")
  # mawk waits for a full buffer unless told otherwise.
  ! awk -W version 2>&1 </dev/null | grep -q mawk || unbuffered=(-W interactive)
  echo "== $name"
  timeout --foreground --kill-after=30 "${limit:-3000}" nice -n "${niceness:-0}" "$(test_project "$name")" \
    -noColor -noLogo -reporter verbose -preEnumerateTheories -longRunning 60 "$@" 2>&1 \
    | LC_ALL=C TIMES=$times REST=$out awk "${unbuffered[@]}" -v project="$name" -f "$root/eng/test-progress.awk" >&3 \
    || code=${PIPESTATUS[0]}
  read -r total errors failed skipped < <(sed -nE 's/^ *Daytwo\.[A-Za-z.]+ +Total: ([0-9]+), Errors: ([0-9]+), Failed: ([0-9]+), Skipped: ([0-9]+).*/\1 \2 \3 \4/p' "$out") \
    || { cat "$out"; fail "$name ended without a summary (exit code $code): $(tail -n 1 "$out" | cut -c 1-300)"; return; }
  failed=$((errors + failed > 0 ? errors + failed : code != 0))
  if [ "$failed" = 0 ]; then
    grep -aE -A 1 --no-group-separator '\[SKIP\]|Total: .*, Errors: ' "$out"
  else
    cat "$out"
    echo "$name: $failed failed (exit code $code)" >> "$failures"
    grep -aE -m 5 -A 12 '\[FAIL\]|\[FATAL ERROR\]|Cleanup Failure' "$out" | cut -c 1-300 >> "$failures" || true
  fi
  echo "$((total - failed - skipped)) $failed $skipped $(grep -ac '^ *does not apply: ' "$out" || true)" >> "$results"
}

counts() { awk -v from="${1:-1}" 'NR >= from { p += $1; f += $2; s += $3; m += $4 } END { print p + 0, f + 0, s + 0, m + 0 }' "$results"; }

# The seconds in which any processor of this machine was busy. Servers, labs and the compiler are no children that could be waited for.
busy_seconds() { LC_ALL=C awk -v ticks="$(getconf CLK_TCK)" '{ printf "%d", ($2 + $3 + $4 + $7 + $8) / ticks; exit }' /proc/stat; }

# measured NAME COMMAND…: notes how long it took, and what its tests counted.
measured() {
  local name=$1 begun=$SECONDS busy first passed failed skipped; shift
  busy=$(busy_seconds); first=$(($(wc -l < "$results") + 1))
  "$@"
  tier_times+=("$(printf '%-9s %5d s  %5d s of CPU' "$name" $((SECONDS - begun)) $(($(busy_seconds) - busy)))")
  read -r passed failed skipped _ < <(counts "$first")
  [ "$complete" = false ] || [ "$skipped" -le $((passed + failed)) ] || fail "the tier $name was skipped: only $passed tests ran, and $skipped did not"
}

show_results() {
  local passed failed skipped
  echo "== times"
  printf '%s\n' "${tier_times[@]}"
  LC_ALL=C sort -rn -o "$times" "$times"
  LC_ALL=C awk -F '\t' 'NR <= 10 { printf "%5d s  %s %s\n", $1, $2, substr($3, 1, 110) }' "$times"
  read -r passed failed skipped _ < <(counts)
  [ "$failed" = 0 ] || { echo "== failed"; cat "$failures"; }
  echo "$passed passed, $failed failed, $skipped skipped"
  [ "$failed" = 0 ]
}
