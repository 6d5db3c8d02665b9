# Builds and tests a change, then puts it on trial for a few minutes. Copy it with .ci/maven and .github/nightly.yml.
name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions: {}

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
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
      - name: Allow the namespaces of local nodes
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - name: Pull the images that tests start
        run: docker pull debian:bookworm-slim && docker pull debian:trixie-slim
      - name: Install micromamba for Compose from conda-forge
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir "$RUNNER_TEMP/micromamba" && cd "$RUNNER_TEMP/micromamba"
          gh release download --repo mamba-org/micromamba-releases --pattern micromamba-linux-64 --output micromamba
          chmod +x micromamba && pwd >>"$GITHUB_PATH"
      - name: Build and test
        run: sudo --preserve-env env "PATH=$PATH" .ci/run && sudo chown -R "$USER" .
      - name: A short trial of what was built
        env:
          SEED: ${{ github.run_id }}
        run: ./ordeal nightly .github/nightly.yml --budget 5m --seed "$SEED"
      - name: Keep the reports
        if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: reports
          path: |
            */target/surefire-reports
            support/*/target/surefire-reports
            results/runs
          if-no-files-found: ignore
