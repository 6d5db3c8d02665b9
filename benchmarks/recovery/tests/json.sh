# The shell tests of JSON services share these functions.

send() { # method, path, body, further options of curl
  method=$1 path=$2 body=$3
  shift 3
  curl -fsS -m 10 -X "$method" -H 'Content-Type: application/json' -d "$body" "$@" "$BASE$path"
}

# Prints a field of the JSON object on standard input.
field() { # name
  sed -n "s/.*\"$1\": *\"\{0,1\}\([^\",}]*\).*/\1/p"
}

wait_for() { # path, pattern
  for _ in $(seq 20); do
    curl -fs -m 5 "$BASE$1" | grep -q "$2" && return 0
    sleep 0.5
  done
  return 1
}
