# Trials that failed in earlier nights, first in line the next: ordeal nightly reads and
# writes this file. Delete an entry to forget it; one that passes often enough goes by itself.
regressions:
  - target: paxos
    workload: register
    nemesis: "partition:leader@500ms+2s"
    environment: sim
    seed: 1
    trial: {plant: "F01", nodes: 3, interval: "1s", time-limit: "3s", clients: 3, rate: 10.0, keys: 1, ops-per-key: 500, values: "unique", client-timeout: "2s", check-timeout: "1m"}
    slot: 1
    kind: invalid
    reason: "law I05 is broken (a new leader proposes what the highest ballot among a majority's promises reported) at 0.422492 s, event 18: group 1, ballot 1.n1 proposes Noop[] in slot 1 after 1 promises: [Report[node=n1, accepted=[], chosenUpTo=0]]; c…"
    since: "2026-12-26"
    passed: 0
