#!/usr/bin/env bash
# eng/record-order.sh   records which functions long-running commands enter, and writes the files by which native code is laid out:
# eng/program.order for Daytwo, and benchmarks/Bench/Echo/echo.order for the operator that ./bench measures.
# Needs what ./bench needs, and gcc; takes about 25 minutes. When to run it: docs/internals/publishing.md.
set -euo pipefail
root=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
. "$root/eng/programs.sh"
. "$root/eng/building.sh"
need_sdk
use_neighbouring_programs v1.36.3 etcd s3 twin
work=$(mktemp -d); trap 'rm -rf "$work"' EXIT
mkdir "$work/functions"

publish "$work/bin" src/Cli/Cli.csproj benchmarks/Bench/Bench.csproj
gcc -O2 -Wall -o "$work/trace-functions" "$root/eng/trace-functions.c"

# trace PROGRAM PROJECT_FOLDER COMMANDS: puts a script in the program's place, which traces these commands.
trace() {
  local program="$work/bin/$1"
  nm -n -f sysv "$root/$2/bin/Release/net11.0/linux-x64/native/$1.dbg" |
    awk -F'|' '$7 ~ /__managedcode/ { gsub(/ /, "", $1); print $2, $1 }' > "$program.symbols"
  mv "$program" "$program.native"
  cat > "$program" <<EOF
#!/bin/sh
case "\$1" in $3) exec "$work/trace-functions" "$program.symbols" "$work/functions/\$1.\$\$" "$program.native" "\$@" ;; esac
exec "$program.native" "\$@"
EOF
  chmod +x "$program"
}
trace daytwo src/Cli 'webhooks|backup|operator'
trace daytwo-bench benchmarks/Bench echo-operator
"$work/bin/daytwo-bench" webhook snapshot continuous pools memory || true # figures measured under a trace say nothing

# Functions of webhook replicas first, then what only backups enter, then the rest of the operator.
awk '!seen[$0]++' "$work"/functions/{webhooks,backup,operator}.* > "$root/eng/program.order"
awk '!seen[$0]++' "$work"/functions/echo-operator.* > "$root/benchmarks/Bench/Echo/echo.order"
wc -l "$root/eng/program.order" "$root/benchmarks/Bench/Echo/echo.order"
