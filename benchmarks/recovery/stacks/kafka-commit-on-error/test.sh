# Reports some usage, and waits until it is stored.
set -e
. "$(dirname "$0")/../../tests/json.sh"

id=$(send POST /events '{"metric":"api_calls"}' | field id)
[ -n "$id" ]
wait_for "/events/$id" api_calls || { echo "event $id was not stored"; exit 1; }
