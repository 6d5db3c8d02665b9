# Pays for an order, and looks at it.
id=$(date +%s%N)
curl -fsS -m 10 -X POST -d '' "$BASE/orders/$id" >/dev/null || exit 1
got=$(curl -fsS -m 5 "$BASE/orders/$id")
[ "$got" = '{"charges":1}' ] || { echo "order $id: $got"; exit 1; }
