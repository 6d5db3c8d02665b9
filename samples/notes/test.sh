# Writes a note, and reads it back.
set -e
note=http://localhost:8070/notes/$(date +%s)$$
curl -fsS --max-time 5 -X PUT -d 'buy milk' "$note"
[ "$(curl -fsS --max-time 5 "$note")" = 'buy milk' ]
