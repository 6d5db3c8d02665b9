# Adds a contact, and waits until it has reached the CRM.
set -e
. "$(dirname "$0")/../../tests/json.sh"

name=contact$(date +%s%N)
id=$(send POST /contacts "{\"name\":\"$name\"}" | field id)
[ -n "$id" ]
wait_for "/contacts/$id" "$name" || { echo "contact $id did not arrive"; exit 1; }
