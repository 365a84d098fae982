#!/usr/bin/env bash
# ./test mutants [FOLDER]: see docs/internals/mutants.md.
set -euo pipefail
root=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
. "$root/eng/programs.sh"
cd "$root"
wanted=${1:-src}; wanted=${wanted#./}; wanted=${wanted%/}
mapfile -t rows < <(awk -v wanted="$wanted/" '!/^#/ && index($1 "/", wanted) == 1' eng/mutant-scope.txt)
[ ${#rows[@]} -gt 0 ] || { echo "test: eng/mutant-scope.txt has no folder in '$wanted'" >&2; exit 2; }
need_sdk
command -v jq >/dev/null || from_debian "jq, which reads the reports" jq
dotnet tool restore >/dev/null

project_of() { # FOLDER
  local folder=$1
  until compgen -G "$folder/*.csproj"; do folder=${folder%/*}; done
}

# Stryker knows no traits, so the long tests are left out by name.
filter_of() { # TEST-PROJECT START...
  local name=$1 start starts= long; shift
  for start in "${@:-}"; do starts+="|FullyQualifiedName~Daytwo.$name.Tests.$start"; done
  long=$("tests/$name.Tests/bin/Debug/net11.0/Daytwo.$name.Tests" -noLogo -noColor -list methods -trait tier=long \
    | sed -n 's/^\(Daytwo\..*_.*\)/\&FullyQualifiedName!~\1/p' | tr -d '\n')
  echo "(${starts#|})$long"
}

reports=()
for row in "${rows[@]}"; do
  read -r folder name starts <<< "$row"
  project=$(project_of "$folder")
  out=$root/artifacts/mutants/${folder//\//.}
  rm -rf "$out"; mkdir -p "$out"
  echo "== $folder"
  # Stryker swaps libraries in the output, so it gets another one than './test' has.
  dotnet build "tests/$name.Tests" -c Debug -v quiet -nologo -tl:off -p:UseSharedCompilation=true > "$out/log" || { cat "$out/log"; exit 1; }
  jq -n --arg project "${project##*/}" --arg folder "${folder#"${project%/*}"/}" --arg filter "$(filter_of "$name" $starts)" '{"stryker-config": {
    project: $project, "test-runner": "mtp", "test-case-filter": $filter, reporters: ["json", "dots"], "ignore-mutations": ["string", "regex"],
    mutate: ["**/\($folder)/**/*.cs", "!**/*Effects.cs", "!**/*Controller.cs", "!**/*Metrics.cs"]}}' > "$out/config.json"
  (cd "tests/$name.Tests" && dotnet stryker -f "$out/config.json" --skip-version-check --break-on-initial-test-failure -O "$out") \
    >> "$out/log" 2>&1 || { tail -n 30 "$out/log"; exit 1; }
  reports+=("$out/reports/mutation-report.json")
  jq -r --arg root "$root/" --arg folder "$folder/" -f eng/mutants.jq "${reports[-1]}"
done
if [ ${#reports[@]} -gt 1 ]; then
  echo "== together"
  jq -s '{files: map(.files | with_entries(select(any(.value.mutants[]; .status != "Ignored" and .status != "CompileError")))) | add}' \
    "${reports[@]}" | jq -r --arg root "$root/" --arg folder src/ -f eng/mutants.jq | tail -n 1
fi
