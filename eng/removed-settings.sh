#!/usr/bin/env bash
# Asks the programs of consecutive Kubernetes releases which flags and feature gates each has dropped, for 'daytwo upgrade plan':
#   eng/removed-settings.sh FOLDER… > src/Operator/NodeUpgrades/removed-settings.txt
# Each folder has the programs of one minor release, oldest first. Needs curl.
set -euo pipefail
export LC_ALL=C
programs=(kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy)
# --help hides deprecated flags. A name that no program ever had does no harm here.
hidden=(cloud-config cloud-provider cloud-provider-gce-l7lb-src-cidrs cloud-provider-gce-lb-src-cidrs enable-logs-handler apiserver-count
  volume-host-cidr-denylist volume-host-allow-local-loopback node-sync-period horizontal-pod-autoscaler-upscale-delay
  horizontal-pod-autoscaler-downscale-delay iptables-masquerade-bit iptables-drop-bit pod-max-in-unschedulable-pods-duration
  experimental-allocatable-ignore-eviction experimental-mounter-path)
port=${PORT:-20259}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

flags_of() { "$1" --help 2>&1 | sed -nE 's/^ +(-., )?--([a-z0-9.-]+).*/\2/p'; }
knows_flag() { [[ $("$1" "--$2=1" --version 2>&1 || true) != *"unknown flag"* ]]; }

# Prints "NAME STAGE 0|1". Only the metrics have the stable gates, and kube-scheduler serves them without a cluster.
gates_of() {
  "$1/kube-scheduler" --master=http://127.0.0.1:1 --bind-address=127.0.0.1 --secure-port="$port" --leader-elect=false \
    --authorization-always-allow-paths=/metrics > "$work/log" 2>&1 &
  local scheduler=$!
  curl -fsk --noproxy '*' --retry 60 --retry-delay 1 --retry-all-errors "https://127.0.0.1:$port/metrics" > "$work/metrics" || cat "$work/log" >&2
  kill -KILL "$scheduler"; wait "$scheduler" 2>/dev/null || true
  sed -nE 's/^kubernetes_feature_enabled\{name="(.*)",stage="(.*)"\} (.)$/\1 :\2 \3/p' "$work/metrics" | sort | grep .
}

# Prints "NAME=VALUE" for each value that the release refuses.
locked_of() { # FOLDER GATES
  local name stage enabled other
  while read -r name stage enabled; do
    [[ $stage != :ALPHA && $stage != :BETA ]] || continue
    if [ "$enabled" = 1 ]; then other=false; else other=true; fi
    [[ $("$1/kube-controller-manager" "--feature-gates=$name=$other" --version 2>&1 || true) != *"is locked"* ]] || echo "$name=$other"
  done < "$2" | sort
}

echo "# Made by eng/removed-settings.sh: the release, a program or 'gate', and what that release refuses and the one before took."
before=
for folder; do
  minor=$("$folder/kubelet" --version | grep -oE '[0-9]+\.[0-9]+')
  gates_of "$folder" > "$work/gates"
  locked_of "$folder" "$work/gates" > "$work/locked"
  if [ -n "$before" ]; then
    for program in "${programs[@]}"; do
      for flag in $({ flags_of "$before/$program"; printf '%s\n' "${hidden[@]}"; } | sort -u | comm -23 - <(flags_of "$folder/$program" | sort -u)); do
        if knows_flag "$before/$program" "$flag" && ! knows_flag "$folder/$program" "$flag"; then echo "$minor $program $flag"; fi
      done
    done
    join -v 1 "$work/gates.before" "$work/gates" | cut -d' ' -f1 | sed "s/^/$minor gate /"
    comm -13 "$work/locked.before" "$work/locked" | sed "s/^/$minor gate /"
  fi
  mv "$work/gates" "$work/gates.before"; mv "$work/locked" "$work/locked.before"
  before=$folder
done
