# An experiment with every key that releases read. Add keys; never remove one.
version: 1
name: old
hypothesis: Every key is still read.
repetitions: 10
confidence: 90%
seed: 1
target: paxos
workload: register
environment: sim
trial:
  share: backups
  node: ./node.py
  plant: M01
  nodes: 3
  heal: all
  time-limit: 10s
  engines: unix:///run/one.sock
  clients: 5
  rate: 100
  keys: 5
  ops-per-key: 100
  values: small
  latency: 10
  latency-dist: uniform
  topology: line
  availability: "0.5"
  client-timeout: 1s
  check-timeout: 10s
  twice: true
  date: "2027-02-03"
  compose: compose.yml
  project: shop
  services: db1,db2
  set: {reads: log}
schedule:
  - {at: 1s, fault: "kill:leader", for: 2s}
control:
  target: paxos
  trial: {nodes: 5}
  schedule: []
steady-state:
  verdict: valid
  ok-rate: {at-least: 50%, at-most: 100%, in: every}
  ok-rate-outside-faults: {at-least: 50%, in: mean}
  ok-rate-under-faults: {at-least: 50%, in: 90%}
  answered-rate: {at-most: 5%, in: difference}
  answered-rate-outside-faults: {at-least: 50%}
  answered-rate-under-faults: {at-least: 50%}
  throughput: {at-least: 10}
  latency-p50: {at-most: 1s}
  latency-p95: {at-most: 1s}
  latency-p99: {at-most: 1s}
  latency-max: {at-most: 1s}
  outage: {at-most: 1s}
  recovery: {at-most: 1s}
