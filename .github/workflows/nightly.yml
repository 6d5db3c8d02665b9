# New trials every night, on several machines that share them without speaking to one another.
# For your own system, copy the jobs night and whole, and .github/nightly.yml with its matrix.
# The other jobs test Ordeal itself.
name: nightly

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: Run the night of this seed again
        required: false
        type: string

permissions: {}

jobs:
  night:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        # As many as there are; each says below which of them it is.
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      # Earlier nights to compare with, and the failures to begin with. A cache cannot be changed,
      # so each night writes a new one and reads the newest.
      - name: Bring the nights before
        uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: results/runs/nights
          key: nights-${{ matrix.shard }}-${{ github.run_id }}
          restore-keys: nights-${{ matrix.shard }}-
      - name: Run this night
        env:
          # One seed for all shards, printed, so that a night can be run again.
          SEED: ${{ inputs.seed || github.run_id }}
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
        run: ./ordeal nightly .github/nightly.yml --shard "$SHARD" --seed "$SEED"
      - name: Keep this night for the next
        if: always()
        uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: results/runs/nights
          key: nights-${{ matrix.shard }}-${{ github.run_id }}-${{ github.run_attempt }}
      # index.html, junit.xml and the runs it links to. Valid runs leave much, and tell little.
      - name: Publish what it found
        if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: night-${{ matrix.shard }}
          path: results/runs
          if-no-files-found: error

  # What a build leaves out: the tests and documented commands that are marked nightly, and most
  # rounds of the property tests.
  everything:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: |
            25
            17
          cache: maven
      - name: Install Prometheus and the servers that are simulated
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends prometheus etcd-server nats-server redis-server redis-sentinel postgresql mariadb-server-core
          python3-psutil libpython3-testsuite
          && sudo systemctl stop etcd nats-server redis-server redis-sentinel postgresql
      - name: Run the tests of a build with all rounds
        env:
          ORDEAL_ALLOWED_SKIPS: SEVERAL_ENGINES, KNOSSOS, RECORDED_HISTORIES, ORDINARY_USER
        run: sudo --preserve-env env "PATH=$PATH" mvn -B -ntp verify -Pslow -Dordeal.nightly -DexcludedGroups=nightly
      - name: Install micromamba for the samples from conda-forge
        if: ${{ !cancelled() }}
        run: |
          "$CONDA/bin/conda" create -q -y -p "$RUNNER_TEMP/micromamba" --override-channels -c conda-forge micromamba
          echo "$RUNNER_TEMP/micromamba/bin" >> "$GITHUB_PATH"
      - name: Run the nightly tests and documented commands
        if: ${{ !cancelled() }}
        env:
          ORDEAL_ALLOWED_SKIPS: none
        run: sudo --preserve-env env "PATH=$PATH" .ci/nightly
      - name: Run the other documented commands
        if: ${{ !cancelled() }}
        run: sudo --preserve-env env "PATH=$PATH" .ci/doc-commands
      - name: Install it as the README says
        if: ${{ !cancelled() }}
        run: .ci/install
      - name: Run the samples from the artifacts of a release
        if: ${{ !cancelled() }}
        run: sudo --preserve-env env "PATH=$PATH" .ci/sample nightly
      - name: Compare the installed command with the source tree
        if: ${{ !cancelled() }}
        run: |
          sudo apt-get install -y --no-install-recommends mariadb-server galera-4 rsync rabbitmq-server
          sudo --preserve-env env "PATH=$PATH" .ci/same-installed

  # A seed must give the same trial in any JVM, or a failure could not be repeated.
  repeated:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          # Simulated Java programs need 25; all else runs on the last one named.
          java-version: |
            25
            17
          cache: maven
      - name: Run a hundred simulated trials of five systems twice
        env:
          ORDEAL_ALLOWED_SKIPS: none
        run: >-
          mvn -B -ntp verify -Dtest=RepeatedTrialTests -Dsurefire.failIfNoSpecifiedTests=false
          -Dordeal.nightly -Dordeal.seeds=100

  # A build runs its tests on JDK 17, and only simulations on 25.
  newest-jdk:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Ask which JDK is the newest
        id: newest
        run: |
          set -o pipefail
          version=$(curl -fsS https://api.adoptium.net/v3/info/available_releases | jq -e '.most_recent_feature_release | numbers')
          echo "version=$version" >>"$GITHUB_OUTPUT"
      - id: jdk
        uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: ${{ steps.newest.outputs.version }}
          set-default: false
      - name: Run the quick tests and the first build on it
        env:
          JAVA_HOME_NEWEST: ${{ steps.jdk.outputs.path }}
        run: .ci/newest-jdk

  # The simulated kernel on a real Arm processor. Without one, .ci/arm64 tests it under emulation.
  arm64:
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: |
            25
            17
          cache: maven
      - name: Install what the test programs need
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends golang-go python3-psutil
      - name: Run the tests of the simulated kernel
        env:
          ORDEAL_ALLOWED_SKIPS: ORDINARY_USER
        run: >-
          sudo --preserve-env env "PATH=$PATH" mvn -B -ntp verify -Pslow -Dordeal.nightly -pl trial -am
          -Dtest='Linux*Tests,Traced*Tests' -Dsurefire.failIfNoSpecifiedTests=false

  # Damaged files must be read or refused; a build tries a thousand of each kind.
  fuzz:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Fuzz the parsers of histories, scenarios and YAML
        env:
          SEED: ${{ github.run_id }}000000
        run: >-
          mvn -B -ntp test -pl harness -am -Dtest=FuzzTests -Dsurefire.failIfNoSpecifiedTests=false
          -Dordeal.fuzz.files=300000 -Dordeal.fuzz.seed="$SEED"

  # Knossos is not on Maven Central, so only this job compares our verdicts with it.
  knossos:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Install Leiningen, which fetches Knossos
        run: sudo apt-get update && sudo apt-get install -y leiningen
      - name: Run the tests against Knossos
        run: .ci/knossos

  # A build searches for some of the planted bugs; this searches for all.
  plants:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Find the planted bugs
        run: .ci/plants

  # Programs of users must repeat too, whatever language they are written in.
  programs:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Run programs in five languages twenty times, and those for all workloads
        env:
          ORDEAL_ALLOWED_SKIPS: none
        run: >-
          mvn -B -ntp verify -Dtest=RepeatedProgramTests,StdioTrialTests
          -Dsurefire.failIfNoSpecifiedTests=false
          -Dordeal.nightly -Dordeal.repetitions=20 -Dordeal.all-languages=true
      - name: Find the mistake of every program that is subtly wrong
        run: .ci/wrong-nodes

  # What others have published about real systems must still show.
  findings:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: |
            25
            17
          cache: maven
      - name: Show every published finding again
        run: .ci/findings

  # How soon the search finds known bugs without a hint. The table is in the log. A row whose bug is
  # not found takes up to two hours, so each job has only a few.
  search:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        rows:
          - zookeeper 3\.4\.[35]
          - zookeeper 3\.4\.[^35]
          - zookeeper 3\.5
          - zookeeper 3\.6
          - zookeeper 3\.9
          - jgroups-raft
          - microraft|sofa-jraft
          - ratis 3\.0
          - ratis 3\.1\.[01]
          - ratis 3\.(1\.[^01]|[^01])
          - kafka
          - paxos (F|M[01])
          - paxos M[23]
          - paxos M[4-9]
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: |
            25
            17
          cache: maven
      - name: Search each version with a published bug five times
        if: ${{ !startsWith(matrix.rows, 'paxos') }}
        env:
          ROWS: ${{ matrix.rows }}
        run: ./ordeal bench search "$ROWS"
      - name: Search each planted bug five times
        if: startsWith(matrix.rows, 'paxos')
        env:
          ROWS: ${{ matrix.rows }}
        run: ./ordeal bench search "$ROWS" --cpu-limit 2m

  # What the evidence of a fault says must be what the nodes see.
  faults:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        environment: [local, docker]
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Inject every fault a hundred times under load
        env:
          SEED: ${{ github.run_id }}
          ENVIRONMENT: ${{ matrix.environment }}
          ORDEAL_ALLOWED_SKIPS: none
        run: sudo --preserve-env env "PATH=$PATH" .ci/faults-observed 100 "$ENVIRONMENT"
      - name: Kill trials at ten random moments and clean up
        env:
          ENVIRONMENT: ${{ matrix.environment }}
        run: sudo --preserve-env env "PATH=$PATH" .ci/killed-harness 10 "$ENVIRONMENT"

  # Trials over three machines, which are made of this one.
  machines:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Kill and heal a machine, cut links between machines, and lose one
        run: sudo --preserve-env env "PATH=$PATH" .ci/several-machines 100

  # One page, one JUnit file and one exit code for all of them; a shard that died fails the night.
  whole:
    needs: night
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Bring what the shards left
        uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: night-*
          path: results/shards
      - name: Put the night together
        run: ./ordeal nightly .github/nightly.yml --merge results/shards
      - name: Publish the whole night
        if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: night
          path: |
            results/runs
            results/shards
          if-no-files-found: error
