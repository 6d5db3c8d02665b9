# yaml-language-server: $schema=../../docs/schema/experiment.schema.json
# The experiment of .ci/original-job.
name: one-node-down
hypothesis: One dead node of three costs about a third of the answers.
environment: docker
repetitions: 1
trial: {time-limit: 10s, nodes: 3, rate: 50, client-timeout: 5s}
schedule:
  - {at: 2s, fault: "kill:one", for: 6s}
control: {schedule: []}
steady-state:
  answered-rate-under-faults: {at-least: 45%, at-most: 80%}
