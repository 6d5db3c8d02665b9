# A customer buys three of five.
set -e
. "$(dirname "$0")/../../tests/json.sh"

now=$(date +%s%N)
product=$(send POST /products "{\"name\":\"lamp$now\",\"stock\":5}" | field id)
[ -n "$product" ]
token=$(send POST /customers "{\"name\":\"first$now\"}" | field token)
[ -n "$token" ]
send PUT "/cart/$product" '{"quantity":3}' -H "Authorization: Bearer $token" >/dev/null
send POST /checkout '{}' -H "Authorization: Bearer $token" >/dev/null
stock=$(curl -fsS -m 5 "$BASE/products/$product" | field stock)
[ "$stock" = 2 ] || { echo "stock is $stock"; exit 1; }
