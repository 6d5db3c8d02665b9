# New trials every night, on several machines that share them without speaking to one another.
# For your own system, copy the jobs night and whole, .ci/maven, and .github/nightly.yml with its matrix.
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
          java-version: 25
          cache: maven
      - name: Bring Maven 3.10
        run: .ci/maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"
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

  # What .ci/run leaves out. The area arm64 emulates a processor, which the job of that name has.
  full:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        area: [checkers, store, processes, docker, java, linux, images, recovery, kubernetes, search, junit, systems, commands,
          docs, packaging, findings, machines, knossos, faults/local, faults/docker, faults/killed-harness,
          soak/rounds, soak/repeated, soak/programs, soak/fuzz]
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Bring Maven 3.10
        run: .ci/maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"
      - name: Install what only one area needs
        if: matrix.area == 'packaging' || matrix.area == 'knossos'
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends mariadb-server galera-4 rsync rabbitmq-server leiningen
      - name: Install micromamba for Kubernetes and the samples from conda-forge
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir "$RUNNER_TEMP/micromamba" && cd "$RUNNER_TEMP/micromamba"
          gh release download --repo mamba-org/micromamba-releases --pattern micromamba-linux-64 --output micromamba
          chmod +x micromamba && pwd >>"$GITHUB_PATH"
      - name: Run the area
        env:
          AREA: ${{ matrix.area }}
          SEED: ${{ github.run_id }}
        run: sudo --preserve-env env "PATH=$PATH" .ci/full "$AREA"
      - name: Keep the logs
        if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: full-${{ strategy.job-index }}
          path: target/full

  # A build runs its tests on JDK 25.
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
          java-version: 25
          cache: maven
      - name: Bring Maven 3.10
        run: .ci/maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"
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
          java-version: 25
          cache: maven
      - name: Bring Maven 3.10
        run: .ci/maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"
      - name: Install what the test programs need
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends golang-go python3-psutil
      - name: Run the tests of the simulated kernel
        env:
          ORDEAL_ALLOWED_SKIPS: ORDINARY_USER
        run: >-
          sudo --preserve-env env "PATH=$PATH" mvn -B -ntp verify -Pslow -Dordeal.nightly -pl runner -am
          -Dtest='Linux*Tests,Traced*Tests' -Dsurefire.failIfNoSpecifiedTests=false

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
          java-version: 25
          cache: maven
      - name: Bring Maven 3.10
        run: .ci/maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"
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
          java-version: 25
          cache: maven
      - name: Bring Maven 3.10
        run: .ci/maven "$RUNNER_TEMP/maven" >>"$GITHUB_PATH"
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
