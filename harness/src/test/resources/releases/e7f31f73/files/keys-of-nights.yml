# A night with every key that releases read. Add keys; never remove one.
version: 1
name: old
budget: 10m
trial:
  node: ./node.py
  plant: M01
  nodes: 3
  heal: all
  interval: 5s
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
  set: {reads: log}
matrix:
  - targets: [paxos]
    workloads: [register]
    nemeses: [kill]
    environments: [sim]
    seeds: 2
    trial: {nodes: 5}
  - environments: [local]
    seeds: [7, 42]
  - environments: [sim]
    trial: {twice: true, date: "2027-02-03"}
  - environments: [docker]
    trial: {compose: compose.yml, project: shop, services: "db1,db2", share: backups}
searches:
  - name: all-keys
    target: paxos
    workload: register
    nemesis: kill
    plant: M01
    known: known
    set: {reads: log}
    nodes: 3
    seeds: 10
    time-limit: 1m
    stop-after: 2
    threads: 1
  - {name: messages, node: ./node.py, workload: echo}
  - {name: images, date: "2027-02-03", compose: compose.yml, services: "db1,db2"}
  - {name: real, on: docker, compose: compose.yml, command: npm test, share: backups}
  - {name: pods, kubernetes: chart, context: test, port: "8080:web:80", command: npm test}
compare: {nights: 14, at-least: 5, deviations: 5, share: 0.05, fail: true}
regressions: {keep-nights: 5}
