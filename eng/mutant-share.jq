# Reads a source file, and prints Stryker's pattern for the paragraphs that belong to share $k of $n; nothing if there is none.
def hash: reduce explode[] as $letter (1; (. * 48271 + $letter) % 2147483647) * 48271 % 2147483647;

if $n == 1 then "**/\($file)" else
  [foreach split("\n\n")[] as $text ({end: -2}; {start: (.end + 2), end: (.end + 2 + ($text | length))};
    select(($text | hash) % $n == $k - 1) | "{\(.start)..\(.end)}")]
  | select(length > 0) | "**/\($file)\(join(""))"
end
