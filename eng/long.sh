# Sourced by ./test: runs the parts of eng/long-parts.txt, and remembers how each has ended.

all_long_parts=$(awk '!/^#/ && !seen[$1]++ { printf " %s", $1 }' "$root/eng/long-parts.txt")
# One line for each run of a part: its name, result, seconds, date and commit.
long_record=$root/artifacts/long-parts.tsv

last_long_run() { awk -F '\t' -v part="$1" '$1 == part { last = $0 } END { print last }' "$long_record" 2>/dev/null || true; }

# choose_long_parts [--continue] [PART...]: sets long_parts.
choose_long_parts() {
  local part continues=false
  [ "${1:-}" != --continue ] || { continues=true; shift; }
  long_parts=
  for part in ${*:-$all_long_parts}; do
    [[ "$all_long_parts " == *" $part "* ]] || { echo "test: there is no long part '$part'; there are:$all_long_parts" >&2; exit 2; }
    [ "$continues" = true ] && [ "$(last_long_run "$part" | cut -f 2)" = passed ] || long_parts+=" $part"
  done
}

run_long_part() { # NAME
  local name project starts start filters niceness end=$((SECONDS + 3600))
  echo "== long $1"
  while read -r -u 4 name project starts; do
    [ "$name" = "$1" ] || continue
    filters=(); for start in $starts; do filters+=(-method "Daytwo.$project.Tests.$start*"); done
    # Simulations have no deadline, so they take what the other part leaves.
    case $starts in Simulation*|Operator*) niceness=10 ;; *) niceness=0 ;; esac
    if [ -n "$project" ]; then
      limit=$((end > SECONDS ? end - SECONDS : 1)) run "$project" -parallelMode none -trait tier=long "${filters[@]}"
    elif timeout --foreground 3600 "$root/eng/try-$name.sh"; then
      echo 1 0 0 >> "$results"
    else
      fail "eng/try-$name.sh failed"
    fi
  done 4< "$root/eng/long-parts.txt"
}

# A long test that no part has would never run.
check_long_parts() {
  local project lost
  for project in Unit Cluster Lab; do
    lost=$("$(test_project "$project")" -noLogo -noColor -list methods -trait tier=long | grep -o 'Daytwo\.[A-Za-z]*\.Tests\..*_.*' \
      | grep -vFf <(awk '!/^#/ && $2 { for (i = 3; i <= NF; i++) print "Daytwo." $2 ".Tests." $i }' "$root/eng/long-parts.txt") || true)
    [ -z "$lost" ] || fail "eng/long-parts.txt has no part for $lost"
  done
}

record_long_part() { # NAME
  local begun=$SECONDS own=$scratch/long/$1/results passed failed skipped moot result=passed
  results=$own run_long_part "$1"
  cat "$own" >> "$results"
  read -r passed failed skipped moot < <(results=$own counts)
  [ "$passed" != 0 ] && [ "$skipped" = "$moot" ] || result=incomplete
  [ "$failed" = 0 ] || result=FAILED
  printf '%s\t%s\t%d\t%s\t%s\n' "$1" "$result" $((SECONDS - begun)) "$(date +%F)" \
    "$(git -C "$root" describe --always --dirty --exclude '*' 2>/dev/null || echo -)" >> "$long_record"
}

# A lab that a failed test has left would starve the next.
remove_labs() {
  local lab
  [ "${DAYTWO_KEEP_LAB:-}" != 1 ] || return 0
  for lab in /var/lib/daytwo-lab/"$DAYTWO_TEST_LAB"*; do
    [ ! -d "$lab" ] || "$DAYTWO_PROGRAM" lab down --name "${lab##*/}" || fail "the lab ${lab##*/} could not be removed"
  done
}

# Takes one part after the other that no other lane has taken.
run_long_lane() { # NAME
  local part
  export DAYTWO_TEST_LAB=$1
  for part in $long_parts; do
    mkdir "$scratch/long/$part" 2>/dev/null || continue
    record_long_part "$part"
    remove_labs
  done
}

show_long_parts() {
  local part result seconds date commit total=0
  echo "== long parts"
  for part in $all_long_parts; do
    IFS=$'\t' read -r _ result seconds date commit <<< "$(last_long_run "$part")"
    if [ -z "$result" ]; then
      printf '%-14s not run\n' "$part"
    else
      printf '%-14s %-10s %3d min  %s  %s\n' "$part" "$result" $(((seconds + 30) / 60)) "$date" "$commit"
      total=$((total + seconds))
    fi
  done
  printf '%-25s %3d min, which two lanes share\n' together $(((total + 30) / 60))
}

run_long() {
  local other=
  end_publishing
  install_emulator
  command -v gpg-agent >/dev/null || from_debian "gpg, which signs an archive of packages" gpg gpg-agent
  command -v strace >/dev/null || from_debian "strace, which shows what an agent opens" strace
  # Only unpacked, since its package would switch on automatic updates.
  unpack_from_debian unattended-upgrade unattended-upgrades
  /usr/bin/python3 -c 'import apt, distro_info' 2>/dev/null || from_debian "what unattended-upgrades needs" python3-apt python3-distro-info
  [[ " $long_parts " != *" catch-up "* ]] || use_old_releases
  [[ " $long_parts " != *" stores "* ]] || provide_s3_servers
  mkdir "$scratch/long"
  # Two processors carry two labs, and no more: starved machines miss their deadlines.
  if [ "$(nproc)" -gt 1 ] && [ "$(wc -w <<< "$long_parts")" -gt 1 ]; then
    run_long_lane long2 & other=$!
  fi
  run_long_lane long1
  [ -z "$other" ] || wait "$other"
}
