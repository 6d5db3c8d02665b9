# Runs Go's own tests of one package, each in a process of its own, and prints a line for each.
# usage: suite.sh TEST_BINARY PACKAGE_SOURCES
cd "$2" || exit
for name in $("$1" -test.list '^Test'); do
  timeout -s KILL 90 "$1" -test.short -test.v -test.timeout 60s -test.run "^$name\$" >"$HOME/printed" 2>&1
  outcome=fail
  while IFS= read -r line; do
    case $line in
      "--- PASS: $name "*) outcome=ok; break ;;
      "--- SKIP: $name "*) outcome="skip${outcome#fail}"; break ;;
      *_test.go:*:* | panic:*) outcome="fail $line" ;;
    esac
  done <"$HOME/printed"
  echo "RESULT ${2##*/src/}.$name $outcome"
done
