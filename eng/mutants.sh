#!/usr/bin/env bash
# ./test mutants [FOLDER] [--share K/N]: see docs/internals/mutants.md.
set -euo pipefail
root=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
. "$root/eng/programs.sh"
cd "$root"
refuse() { echo "test: $1" >&2; exit 2; }
wanted=src; share=1/1
while [ $# -gt 0 ]; do
  case $1 in
    --share) share=${2:-}; shift ;;
    *) wanted=${1#./}; wanted=${wanted%/} ;;
  esac
  shift
done
[[ $share =~ ^([1-9][0-9]*)/([1-9][0-9]*)$ ]] && [ "${share%/*}" -le "${share#*/}" ] \
  || refuse "--share: '$share' is no share; write K/N with K from 1 to N, such as 1/10"
scope=$(awk -v wanted="$wanted/" '!/^#/ && index($1 "/", wanted) == 1' eng/mutant-scope.txt)
[ -n "$scope" ] || refuse "eng/mutant-scope.txt has no folder in '$wanted'"
need_sdk
command -v jq >/dev/null || from_debian "jq, which reads the reports" jq
dotnet tool restore >/dev/null

tests=tests/Unit.Tests/bin/Debug/net11.0/Daytwo.Unit.Tests

# Stryker knows no traits, so slow tests are left out by name.
filter_of() { # START...
  local start trait taken= left=
  for start; do
    case $start in
      !*) left+="&FullyQualifiedName!~Daytwo.Unit.Tests.${start#!}" ;;
      *) taken+="|FullyQualifiedName~Daytwo.Unit.Tests.$start" ;;
    esac
  done
  for trait in tier=long clock=virtual; do
    left+=$("$tests" -noLogo -noColor -list methods -trait "$trait" \
      | sed -n 's/^\(Daytwo\..*_.*\)/\&FullyQualifiedName!~\1/p' | tr -d '\n')
  done
  echo "(${taken#|})$left"
}

# Stryker cannot draw mutants, but it takes ranges of characters.
places_in() { # FOLDER...
  local file
  find "$@" -name '*.cs' ! -name '*Effects.cs' ! -name '*Controller.cs' ! -name '*Metrics.cs' | sort | while read -r file; do
    jq -Rs --arg file "$file" --argjson k "${share%/*}" --argjson n "${share#*/}" -f eng/mutant-share.jq "$file"
  done | jq -s .
}

# Stryker swaps libraries in the output, so it gets another one than './test' has.
export Optimize=true UseSharedCompilation=true DOTNET_TieredPGO=0
reports=()
for name in $(cut -d / -f 2 <<< "$scope" | sort -u); do
  rows=$(grep "^src/$name/" <<< "$scope")
  echo "== $name"
  out=$root/artifacts/mutants/$name
  rm -rf "$out"; mkdir -p "$out"
  places_in $(cut -d ' ' -f 1 <<< "$rows") > "$out/places.json"
  [ "$(jq length "$out/places.json")" != 0 ] || continue
  dotnet build tests/Unit.Tests -c Debug -v quiet -nologo -tl:off > "$out/log" || { cat "$out/log"; exit 1; }
  # Stryker would run all tests that reach a mutant, also after one has failed.
  echo '{"xUnit": {"stopOnFail": true, "parallelMode": "none"}}' > "$tests.testconfig.json"
  filter=$(filter_of $(cut -d ' ' -f 2- <<< "$rows" | tr ' ' '\n' | sort -u))
  jq --arg project "$name.csproj" --arg filter "$filter" --argjson processors "$(nproc)" '{"stryker-config": {
    project: $project, "test-runner": "mtp", "test-case-filter": $filter, reporters: ["json", "dots"], "ignore-mutations": ["string", "regex"],
    concurrency: $processors, "additional-timeout": 20000, mutate: .}}' "$out/places.json" > "$out/config.json"
  (cd tests/Unit.Tests && dotnet stryker -f "$out/config.json" --skip-version-check --break-on-initial-test-failure -O "$out") \
    >> "$out/log" 2>&1 || { tail -n 30 "$out/log"; exit 1; }
  reports+=("$out/reports/mutation-report.json")
  jq -rn --arg root "$root/" -f eng/mutants.jq "${reports[-1]}"
done
if [ ${#reports[@]} -gt 1 ]; then
  echo "== together"
  jq -rn --arg root "$root/" -f eng/mutants.jq "${reports[@]}" | tail -n 1
fi
