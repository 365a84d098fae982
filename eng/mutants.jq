# Names each change in the reports of Stryker that no test has noticed, and ends with the score.
def original($lines): .location as {$start, end: $stop} | $lines[$start.line - 1]
  | if $start.line == $stop.line then .[$start.column - 1:$stop.column - 1] else .[$start.column - 1:] + " …" end;
def short: gsub("\\s+"; " ") | if length > 110 then .[:110] + " …" else . end;

[inputs | .files | to_entries[] | (.key | ltrimstr($root)) as $file | (.value.source | split("\n")) as $lines
  | .value.mutants[] | {status, line: "\($file):\(.location.start.line): \(original($lines) | short)  →  \(.replacement | short)"}]
| map(select(.status == "Survived" or .status == "NoCoverage")) as $unnoticed
| (map(select(.status == "Killed" or .status == "Timeout")) | length) as $killed
| ($killed + ($unnoticed | length)) as $all
| ($unnoticed[] | .line + (if .status == "NoCoverage" then "  (no test gets here)" else "" end)),
  "\($killed) of \($all) killed (\($killed * 100 / ([$all, 1] | max) | floor) %), \(map(select(.status == "Timeout")) | length) of them by a timeout"
