name: leader-loss
hypothesis: Losing the leader costs little.
environment: sim
repetitions: 2
trial: {time-limit: 3s, nodes: 3, clients: 3, rate: 10}
schedule:
  - {at: 1s, fault: "kill:leader", for: 1s}
control: {schedule: []}
steady-state:
  ok-rate: {at-most: 90%, in: difference}
  latency-p99: {at-most: 2s, in: mean}
  outage: {at-most: 10ms}
