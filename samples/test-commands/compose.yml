# Two shops sell numbered tickets, and take the numbers in blocks from one counter.
services:
  counter:
    build: {context: ., target: servers}
    command: [python3, -u, /app/counter.py]
  shop1: &shop
    build: {context: ., target: servers}
    command: [python3, -u, /app/shop.py]
  shop2: *shop
  tests:
    build: {context: ., target: tests}
