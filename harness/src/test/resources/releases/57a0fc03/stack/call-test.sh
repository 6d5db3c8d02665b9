# Writes a note through the service front, and reads it back.
set -e
address=${FRONT:-$(docker compose port front 8000)}
ask() { # method, body
  exec 3<>"/dev/tcp/${address/://}"
  printf '%s /notes/%s?key=query-value HTTP/1.1\r\nX-Key: header-value\r\nContent-Length: %d\r\n\r\n%s' "$1" "$id" "${#2}" "$2" >&3
  read -rt 5 _ status _ <&3 || { echo "$1 got no answer"; exit 1; }
  [ "$status" = 200 ] || { echo "$1 got $status"; exit 1; }
}
id=${ID:-n$RANDOM$RANDOM}
ask PUT body-value
ask GET
