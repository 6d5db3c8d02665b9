x-shop: &shop
  image: debian:bookworm-slim
  init: true
  restart: unless-stopped
  volumes: ["./shop.pl:/shop.pl:ro"]
services:
  broker: {<<: *shop, command: [perl, /shop.pl, broker]}
  worker: {<<: *shop, command: [perl, /shop.pl, worker, caches]}
  front: {<<: *shop, command: [perl, /shop.pl, front, caches], ports: ["8000"], depends_on: [broker]}
