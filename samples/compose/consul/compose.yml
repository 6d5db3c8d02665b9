# Three servers of Consul, from conda-forge:
#   micromamba create -p ./target/env -c conda-forge consul
x-server: &server
  image: debian:bookworm-slim
  volumes: ["./target/env:/opt/env:ro"]
  expose: ["8500"]
  command: >-
    /opt/env/bin/consul agent -server -bootstrap-expect=3 -data-dir=/var/lib/consul -client=0.0.0.0
    -retry-join=consul1 -retry-join=consul2 -retry-join=consul3 -retry-interval=1s
    -hcl="disable_update_check=true" -hcl="performance{raft_multiplier=1}"

services:
  consul1: *server
  consul2: *server
  consul3: *server
