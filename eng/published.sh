#!/usr/bin/env bash
# eng/published.sh [RUNTIME]   publishes the program when its sources are newer, and prints its path. Machines and images get this one file, so
# './daytwo' has the program call this only for commands that send it there. The other architecture (linux-arm64 or linux-x64) is published
# next to it when it is named, and kept up to date from then on.
set -euo pipefail
exec </dev/null
root=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
. "$root/eng/programs.sh"
. "$root/eng/building.sh"
. "$root/eng/cross.sh"
case ${1:-$runtime} in linux-x64|linux-arm64) ;; *) echo "unknown runtime '$1'; use linux-x64 or linux-arm64" >&2; exit 2 ;; esac
program="$root/artifacts/publish/$runtime/daytwo"
if is_outdated "$program"; then
  publish "${program%/*}" src/Cli/Cli.csproj
  touch "$program"
fi
other="${program%/*}/daytwo-$other_runtime/daytwo"
if { [ "${1:-}" = "$other_runtime" ] || [ -f "$other" ]; } && is_outdated "$other"; then
  cross_publish "${other%/*}"
  touch "$other"
fi
echo "$program"
