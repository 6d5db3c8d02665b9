# Hands in an item, and waits until it has been processed.
id=$(date +%s%N)
curl -fsS -m 5 -X POST -d '' "$BASE/items/$id" >/dev/null || exit 1
for _ in $(seq 10); do
  sleep 0.5
  curl -fs -m 5 "$BASE/items/$id" >/dev/null && exit 0
done
echo "item $id was not processed"
exit 1
