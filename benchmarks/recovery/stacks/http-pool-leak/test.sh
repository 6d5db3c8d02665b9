curl -fsS -m 5 "$BASE/tiles/42" | grep -q 'tile 42'
