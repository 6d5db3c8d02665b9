# Creates a user, and waits until they have their workspace.
set -e
. "$(dirname "$0")/../../tests/json.sh"

id=$(send POST /users "{\"name\":\"user$(date +%s%N)\"}" | field id)
[ -n "$id" ]
wait_for "/users/$id" '"workspace":"default"' || { echo "user $id has no workspace"; exit 1; }
