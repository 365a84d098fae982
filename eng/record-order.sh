#!/usr/bin/env bash
# eng/record-order.sh   records which functions long-running commands enter, and writes eng/program.order, by which native code is laid out.
# Needs what ./bench needs, and gcc; takes a quarter of an hour. When to run it: docs/publishing.md.
set -euo pipefail
root=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
. "$root/eng/programs.sh"
need_sdk
use_neighbouring_programs v1.36.3 etcd s3 twin
work=$(mktemp -d); trap 'rm -rf "$work"' EXIT
mkdir "$work/bin" "$work/functions"

publish "$work/published" src/Cli/Cli.csproj benchmarks/Bench/Bench.csproj
gcc -O2 -Wall -o "$work/trace-functions" "$root/eng/trace-functions.c"
nm -n -f sysv "$root/src/Cli/bin/Release/net10.0/linux-x64/native/daytwo.dbg" |
  awk -F'|' '$7 ~ /__managedcode/ { gsub(/ /, "", $1); print $2, $1 }' > "$work/symbols"

# Stands in for daytwo in the benchmarks and traces what runs long in a cluster.
cat > "$work/bin/daytwo" <<EOF
#!/bin/sh
case "\$1" in webhooks|backup|operator) set -- "$work/trace-functions" "$work/symbols" "$work/functions/\$1.\$\$" "$work/published/daytwo" "\$@" ;;
*) set -- "$work/published/daytwo" "\$@" ;; esac
exec "\$@"
EOF
chmod +x "$work/bin/daytwo"
cp "$work/published/daytwo-bench" "$work/bin/"
"$work/bin/daytwo-bench" webhook snapshot continuous pools || true # figures measured under a trace say nothing

# Functions of webhook replicas first, then what only backups enter, then the rest of the operator.
cat "$work"/functions/{webhooks,backup,operator}.* | awk '!seen[$0]++' > "$root/eng/program.order"
wc -l "$root/eng/program.order"
