# The service's ordinary tests, which know nothing of faults.
set -e
notes=http://localhost:8070/notes
put() { curl -fsS --max-time 5 -X PUT -d "$2" "$notes/$1" >/dev/null; }
get() { curl -fsS --max-time 5 "$notes/$1"; }

echo "a new note can be read"
name=new$(date +%s)$$
put "$name" 'buy milk'
[ "$(get "$name")" = 'buy milk' ]

echo "a note can be changed"
name=changed$(date +%s)$$
put "$name" 'call Monday'
put "$name" 'call Tuesday'
[ "$(get "$name")" = 'call Tuesday' ]
