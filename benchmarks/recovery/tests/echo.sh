# Sends one request through the whole stack.
id=$(date +%s%N)
got=$(curl -fsS -m 5 -X POST -d '' "$BASE/items/$id") || exit 1
[ "$got" = "$id" ] || { echo "expected $id, got $got"; exit 1; }
