x-shop: &shop
  image: debian:bookworm-slim
  init: true
  restart: unless-stopped
  volumes: ["./shop.pl:/shop.pl:ro"]
services:
  broker: {<<: *shop, command: [perl, /shop.pl, broker]}
  worker: {<<: *shop, command: [perl, /shop.pl, worker, "${VARIANT:-}"]}
  front: {<<: *shop, command: [perl, /shop.pl, front, "${VARIANT:-}"], ports: ["8000"], depends_on: [broker]}
