# A replica set of MongoDB, from conda-forge:
#   micromamba create -p ./target/env -c conda-forge mongodb pymongo
x-server: &server
  image: debian:bookworm-slim
  volumes: ["./target/env:/opt/env:ro"]
  expose: ["27017"]
  command: /opt/env/bin/mongod --replSet store --bind_ip_all --dbpath /srv --quiet

services:
  mongo1: *server
  mongo2: *server
  mongo3: *server
