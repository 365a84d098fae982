# Reads what a test project prints while it runs, and shows tests that take long: which one runs, for how long, and how many are left.
# The time of every test is added to the file that TIMES names, and all other lines go to the file that REST names.
/ test cases? to be run\)/ { match($0, /[0-9]+ test case/); total = substr($0, RSTART) + 0 }
/\[FINISHED\] Time: / {
  done++
  seconds = $NF + 0
  name = $0
  sub(/^ *Daytwo\.[A-Za-z]+\.Tests\./, "", name)
  sub(/ \[FINISHED\].*/, "", name)
  printf "%.3f\t%s\t%s\n", seconds, project, substr(name, 1, 300) >> ENVIRON["TIMES"]
  fflush(ENVIRON["TIMES"]) # whole lines, since projects run beside each other
  if (seconds >= 10) show(sprintf("%4d s  %s", seconds, name))
  next
}
/\[Long Running Test\]/ {
  name = $0
  sub(/.*Test\] 'Daytwo\.[A-Za-z]+\.Tests\./, "", name)
  sub(/', Elapsed: .*/, "", name)
  if (!(name in shown)) show("running " name)
  shown[name] = 1
  slow = name
  next
}
/Daytwo\.[A-Za-z.]+ +Total: / { slow = "" }
!/\[STARTING\]/ { print > ENVIRON["REST"] }
END { if (slow != "") print "the last test that took long: " slow > ENVIRON["REST"] }
function show(what) {
  printf "%-7s %3d of %d done  %s\n", project, done, total, substr(what, 1, 100)
  fflush()
}
