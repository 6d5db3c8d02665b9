# Registers a name through the service front, and looks it up. With $NONCE, each request has one.
set -e
address=$(docker compose port front 8000)
name=n$RANDOM$RANDOM
ask() { # method, status
  exec 3<>"/dev/tcp/${address/://}"
  printf '%s /names/%s HTTP/1.1\r\nX-Key: header-value\r\n%b\r\n' "$1" "$name" "${NONCE:+X-Nonce: n$RANDOM$RANDOM-$1\r\n}" >&3
  read -rt 5 _ status _ <&3 || { echo "$1 got no answer"; exit 1; }
  [ "$status" = "$2" ] || { echo "$1 got $status"; exit 1; }
}
ask POST 201
ask GET 200
