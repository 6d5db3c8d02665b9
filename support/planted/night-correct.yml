name: correct
budget: 5m
trial: {time-limit: 3s, nodes: 3, clients: 3, rate: 10, keys: 1}
matrix:
  - {environments: [sim], nemeses: ["partition:leader@500ms+2s"], seeds: [1]}
