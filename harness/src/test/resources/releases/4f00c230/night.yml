name: small
budget: 1m
trial: {time-limit: 3s, nodes: 3, clients: 3, rate: 10}
matrix:
  - environments: [sim]
    nemeses: [none]
    seeds: [1]
  - environments: [sim]
    nemeses: ["partition:leader@500ms+2s"]
    seeds: [1]
    trial: {plant: F01, keys: 1}
regressions: {keep-nights: 3}
