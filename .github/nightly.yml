# yaml-language-server: $schema=../docs/schema/nightly.schema.json
# What runs every night; docs/guides/ci.md explains it. The budget is that of one shard.
name: nightly
budget: 30m

matrix:
  # The simulated world is quick, and whatever fails there can be replayed event by event.
  - environments: [sim]
    nemeses: [none, "partition,kill,pause", all]
    seeds: 40

  # Real processes and containers: few, long, with real disks and clocks.
  - environments: [local, docker]
    nemeses: ["partition,kill,pause"]
    seeds: 2
    trial: {time-limit: 120s}
