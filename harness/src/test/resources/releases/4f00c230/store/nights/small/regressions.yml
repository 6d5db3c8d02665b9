# Trials that failed in earlier nightly runs. ordeal nightly repeats them first and updates
# this file: an entry that passes often enough is removed. You may delete entries yourself.
regressions:
  - target: paxos
    workload: register
    nemesis: "partition:leader@500ms+2s"
    environment: sim
    seed: 1
    trial: {"plant":"F01","nodes":3,"heal":"all","interval":"1s","time-limit":"3s","clients":3,"rate":10.0,"keys":1,"ops-per-key":500,"values":"unique","client-timeout":"2s","check-timeout":"60s"}
    slot: 1
    kind: invalid
    reason: "Stale read: n1 returned k0 = 1 at 1.642 s, 848 ms after 1 had been overwritten by 2."
    since: "2026-12-31"
    passed: 0
