name: Ordeal
description: Runs a search, a trial or a nightly run, or checks a history that tests have recorded, and keeps the report.

inputs:
  test:
    description: Options of "ordeal test", to run a trial
    required: false
  check:
    description: Options of "ordeal check" and a history, to check it instead
    required: false
  explore:
    description: Options of "ordeal explore", such as "--compose compose.yml -- npm test", to search instead
    required: false
  nightly:
    description: A file and options of "ordeal nightly", to run its trials and searches instead
    required: false
  artifact:
    description: Name of the artifact with the report; it must be unique in a run of the workflow
    default: ordeal

runs:
  using: composite
  steps:
    - id: jdk
      uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
      with:
        distribution: temurin
        # Simulations need 25, and it loads classes that are compiled for 17 to 25.
        java-version: 25
        # The job keeps its own JDK and its settings.xml.
        set-default: false
        overwrite-settings: false
    - name: Run Ordeal
      shell: bash
      env:
        JAVA_HOME: ${{ steps.jdk.outputs.path }}
        TEST: ${{ inputs.test }}
        CHECK: ${{ inputs.check }}
        EXPLORE: ${{ inputs.explore }}
        NIGHTLY: ${{ inputs.nightly }}
        RESULTS: ${{ runner.temp }}/ordeal/${{ inputs.artifact }}
      run: |
        mkdir -p "$RESULTS"
        command=(test --store "$RESULTS")
        if [ -n "$CHECK" ]; then
          command=(report --output "$RESULTS/report.html")
        elif [ -n "$NIGHTLY" ]; then
          command=(nightly --store "$RESULTS")
        elif [ -n "$EXPLORE" ]; then
          command=(explore --store "$RESULTS")
        fi
        # Splits the options at blanks and heeds quotes, but runs nothing that is in them.
        words=$(xargs -r printf '%s\n' <<<"${CHECK:-${NIGHTLY:-${EXPLORE:-$TEST}}}")
        if [ -n "$words" ]; then
          # No mapfile: macOS has bash 3.2.
          while IFS= read -r word; do command+=("$word"); done <<<"$words"
        fi
        status=0
        "$GITHUB_ACTION_PATH/ordeal" "${command[@]}" | tee "$RESULTS/output.txt" || status=${PIPESTATUS[0]}
        # A night writes its own summary.
        [ "${command[0]}" = nightly ] && [ "$status" != 254 ] ||
          { echo '```text'; grep -av '^after [0-9]* s: ' "$RESULTS/output.txt" || true; echo '```'; } >>"$GITHUB_STEP_SUMMARY"
        exit "$status"
    - name: Keep the report
      if: always()
      uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
      with:
        name: ${{ inputs.artifact }}
        path: ${{ runner.temp }}/ordeal/${{ inputs.artifact }}
