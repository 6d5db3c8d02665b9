# Places an order, pays for it, and looks at it.
set -e
. "$(dirname "$0")/../../tests/json.sh"

id=$(send POST /orders '{"cents":500}' | field id)
[ -n "$id" ]
send POST "/orders/$id/pay" '{}' >/dev/null
got=$(curl -fsS -m 5 "$BASE/orders/$id")
echo "$got" | grep -q '"status":"paid","charges":1}' || { echo "$got"; exit 1; }
