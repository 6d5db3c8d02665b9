# Places an order, and waits until it is done and charged once.
address=${FRONT:-$(docker compose port front 8000)}
id=n$RANDOM$RANDOM
ask() {
  exec 3<>"/dev/tcp/${address/://}"
  printf '%s /orders/%s HTTP/1.1\r\n\r\n' "$1" "$id" >&3
  timeout 5 cat <&3 | tr -d '\r' | sed -n '1p;$p' | paste -sd' '
}
answer=$(ask POST)
[[ $answer == *' 200 '* ]] || { echo "POST got $answer"; exit 1; }
for _ in 1 2 3 4 5; do
  sleep 0.1
  answer=$(ask GET)
  [[ $answer == *' 404 '* ]] || break
done
[[ $answer == *' 200 '*once ]] || { echo "GET got $answer"; exit 1; }
