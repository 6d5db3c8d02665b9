x-shop: &shop
  image: debian:bookworm-slim
  init: true
  restart: unless-stopped
  volumes: ["./shop.pl:/shop.pl:ro"]
services:
  broker: {<<: *shop, command: [perl, /shop.pl, broker]}
  worker: {<<: *shop, command: [perl, /shop.pl, worker, stays]}
  front: {<<: *shop, command: [perl, /shop.pl, front, stays], ports: ["8000"], depends_on: [broker]}
