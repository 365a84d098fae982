# Sourced after programs.sh: builds and publishes, and shows how far that is.

# Whether a source of the program is newer than a file.
is_outdated() {
  [ ! -f "$1" ] || [ -n "$(find "$root/src" "$root/eng" "$root/config" "$root/Directory.Packages.props" \
    \( -name obj -o -name bin \) -prune -o -type f -newer "$1" -print -quit 2>/dev/null)" ]
}

# How many projects a build of a project, or of the solution, compiles.
count_projects() {
  local project=$1 reference
  if [[ $project == *.sln ]]; then grep -c '\.csproj"' "$project"; return; fi
  local -A seen=()
  local open=("$project")
  while [ ${#open[@]} -gt 0 ]; do
    project=${open[-1]}; unset 'open[-1]'
    [ -z "${seen[${project##*/}]:-}" ] || continue
    seen[${project##*/}]=1
    while read -r reference; do open+=("${project%/*}/$reference"); done < <(sed -n 's/.*<ProjectReference Include="\([^"]*\)".*/\1/p' "$project")
  done
  echo "${#seen[@]}"
}

# show_progress WHAT LOG PROJECTS: reads the log of MSBuild until this script ends. A terminal gets one line that changes, a log a line
# every 20 seconds.
show_progress() {
  local begun=$SECONDS shown=$SECONDS built state
  while sleep 1 && kill -0 $$ 2>/dev/null; do
    built=$(grep -c ' -> .*\.dll$' "$2" || true)
    state="$built of $3 projects"
    [ "$built" != 0 ] || state='restoring packages'
    ! grep -q 'Generating native code' "$2" || state='generating native code'
    printf -v state '%s: %s, %d:%02d' "$1" "$state" $(((SECONDS - begun) / 60)) $(((SECONDS - begun) % 60))
    if [ -t 2 ]; then
      printf '\r%s\033[K' "$state" >&2
    elif [ $((SECONDS - shown)) -ge 20 ]; then
      echo "$state" >&2; shown=$SECONDS
    fi
  done
}

# msbuild WHAT build|publish PROJECT [OPTION…]: says only how far it is, and its errors.
msbuild() {
  local what=$1 verb=$2 project=$root/$3 log progress code=0; shift 3
  log=$(mktemp)
  [ -t 2 ] || echo "$what …" >&2
  show_progress "$what" "$log" "$(count_projects "$project")" &
  progress=$!
  # Compilers keep much alive and end soon: frequent collections and profiling their own code do not pay. Some images for CI turn the
  # compiler's server off, and every project then starts a compiler of its own.
  DOTNET_TieredPGO=0 DOTNET_GCDynamicAdaptationMode=0 DOTNET_GCgen0size=0x10000000 \
    dotnet "$verb" "$project" -c Release -v minimal -tl:off -nologo -p:UseSharedCompilation=true "$@" > "$log" 2>&1 || code=$?
  kill "$progress"; wait "$progress" 2>/dev/null || true
  [ ! -t 2 ] || echo >&2
  [ "$code" = 0 ] || { grep ': error ' "$log" | awk '!seen[$0]++' | grep . || cat "$log"; } >&2
  rm -f "$log"
  return "$code"
}

# The committed lock files are those of linux-x64; naming a second runtime in them would make every restore download it.
# Other runtimes write theirs to obj/, where one left by an earlier commit must not fail the restore.
runtime_options() { echo "-r $1"$([ "$1" = linux-x64 ] || echo " -p:NuGetLockFilePath=obj/$1.lock.json -p:RestoreLockedMode=false"); }

# publish DIRECTORY PROJECT…: programs as they ship, each one file: native code where its compiler can be restored and there is a linker,
# else .NET's own code compiled ahead. Says which.
publish() {
  local directory=$1 project native=false log options; shift
  read -ra options <<< "$(runtime_options "$runtime")"
  install_linker
  log=$(mktemp)
  if ! command -v clang >/dev/null && ! command -v gcc >/dev/null; then
    echo "published without native code, as there is no linker (clang or gcc): programs start slower and need more memory" >&2
  elif (for project; do dotnet restore "$root/$project" "${options[@]}" -p:Native=true -v quiet -nologo || exit 1; done) > "$log" 2>&1; then
    native=true
  else
    echo "published without native code, as its compiler could not be restored: programs start slower and need more memory" >&2
    grep -m1 'error' "$log" >&2 || true
  fi
  rm -f "$log"
  # Where checks are on, the build before has run the analyzers. Trimming and native code still warn by themselves.
  options+=(-p:RunAnalyzers=false)
  # MSBuild would override it as a variable.
  [ -z "${NativeDebugSymbols:-}" ] || options+=("-p:NativeDebugSymbols=$NativeDebugSymbols")
  for project; do
    msbuild "publishing ${project##*/}" publish "$project" "${options[@]}" -o "$directory" -p:Native=$native || return
  done
}
