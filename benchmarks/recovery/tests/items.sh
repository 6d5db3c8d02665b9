# Creates an item, and reads it back.
id=$(date +%s%N)
curl -fsS -m 5 -X POST -d '' "$BASE/items/$id" >/dev/null || exit 1
got=$(curl -fsS -m 5 "$BASE/items/$id") || exit 1
[ "$got" = "$id" ] || { echo "expected $id, got $got"; exit 1; }
