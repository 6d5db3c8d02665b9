# Reads the note through the published port.
set -e
address=$(docker compose port store 8080)
exec 3<>"/dev/tcp/${address/://}"
printf 'GET /note HTTP/1.1\r\n\r\n' >&3
read -rt 2 _ status _ <&3
[ "$status" = 200 ] || { echo "the note is lost"; exit 1; }
