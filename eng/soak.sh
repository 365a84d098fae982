#!/usr/bin/env bash
# ./test soak [SEED] [MINUTES] [STEP...]: see docs/internals/soak.md. With DAYTWO_PROGRAM it tries that program, and publishes none.
set -euo pipefail
root=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
. "$root/eng/programs.sh"
. "$root/eng/building.sh"
need_sdk
msbuild "building the soak" build tests/Soak/Soak.csproj
soak="$root/tests/Soak/bin/Release/net11.0/Daytwo.Soak"
[ "${1:-}" != --print ] || exec "$soak" "$@"
# A mistyped word shows before minutes of publishing.
"$soak" --print "$@" > /dev/null
[ "$(id -u)" = 0 ] || { echo "soak: a lab needs root" >&2; exit 3; }
use_neighbouring_programs v1.36.3 v1.35.4 v1.37.1 etcd s3 node dns
msbuild "building TestPrograms" build tools/TestPrograms/TestPrograms.csproj
provide_test_programs soak
install_nspawn
if [ -z "${DAYTWO_PROGRAM:-}" ]; then
  export DAYTWO_PROGRAM="$root/artifacts/publish/$runtime/daytwo"
  NativeDebugSymbols=false publish "${DAYTWO_PROGRAM%/*}" src/Cli/Cli.csproj
fi
echo "== soak"
# Go's servers need a third less CPU when they collect less often.
GOGC=400 exec "$soak" "$@"
