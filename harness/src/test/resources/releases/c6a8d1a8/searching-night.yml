name: searching
budget: 2m
searches:
  - name: planted
    plant: F01
    known: known
    seeds: 8
    stop-after: 1
    threads: 1
