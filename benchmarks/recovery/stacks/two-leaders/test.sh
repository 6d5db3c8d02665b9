# Subscribes, and waits for the one invoice.
set -e
. "$(dirname "$0")/../../tests/json.sh"

id=$(send POST /subscriptions '{"plan":"basic"}' | field id)
[ -n "$id" ]
for _ in $(seq 20); do
  sleep 0.5
  invoices=$(curl -fsS -m 5 "$BASE/subscriptions/$id" | field invoices)
  [ "${invoices:-0}" = 0 ] || break
done
[ "$invoices" = 1 ] || { echo "subscription $id has ${invoices:-no} invoices"; exit 1; }
