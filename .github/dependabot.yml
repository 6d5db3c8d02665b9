# A library that runs inside simulated nodes or clients can change the traces of docs/found. After
# its update, run ".ci/nightly tests FoundScenariosTests".
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    groups:
      plugins:
        patterns: ["org.apache.maven.plugins:*"]
    ignore:
      # The CP subsystem of later versions needs a licence.
      - dependency-name: com.hazelcast:hazelcast
        versions: [">= 5.4"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
