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
  working-directory:
    description: Folder in which Ordeal and the tests run, relative to the workspace
    default: .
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
    - name: Build Ordeal
      shell: bash
      env:
        ORDEAL_JAVA_HOME: ${{ steps.jdk.outputs.path }}
        ORDEAL_ACTION_MAVEN: ${{ runner.temp }}/ordeal-maven
      # Only this step gets the newer Maven, so that the tests keep that of the job.
      run: |
        maven=$(JAVA_HOME=$ORDEAL_JAVA_HOME "$GITHUB_ACTION_PATH/.ci/maven" "$ORDEAL_ACTION_MAVEN")
        PATH=$maven:$PATH "$GITHUB_ACTION_PATH/ordeal" --version
    - name: Run Ordeal
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      # The tests inherit this step's variables, so none may have a name that the job uses.
      env:
        ORDEAL_JAVA_HOME: ${{ steps.jdk.outputs.path }}
        ORDEAL_ACTION_TEST: ${{ inputs.test }}
        ORDEAL_ACTION_CHECK: ${{ inputs.check }}
        ORDEAL_ACTION_EXPLORE: ${{ inputs.explore }}
        ORDEAL_ACTION_NIGHTLY: ${{ inputs.nightly }}
        ORDEAL_ACTION_RESULTS: ${{ runner.temp }}/ordeal/${{ inputs.artifact }}
      run: |
        export -n "${!ORDEAL_ACTION_@}"
        mkdir -p "$ORDEAL_ACTION_RESULTS"
        if [ -n "$ORDEAL_ACTION_CHECK" ]; then
          set -- report --output "$ORDEAL_ACTION_RESULTS/report.html"
        elif [ -n "$ORDEAL_ACTION_NIGHTLY" ]; then
          set -- nightly --store "$ORDEAL_ACTION_RESULTS"
        elif [ -n "$ORDEAL_ACTION_EXPLORE" ]; then
          set -- explore --store "$ORDEAL_ACTION_RESULTS"
        else
          set -- test --store "$ORDEAL_ACTION_RESULTS"
        fi
        # Splits the options at blanks and heeds quotes, but runs nothing that is in them.
        ordeal_words=${ORDEAL_ACTION_CHECK:-${ORDEAL_ACTION_NIGHTLY:-${ORDEAL_ACTION_EXPLORE:-$ORDEAL_ACTION_TEST}}}
        ordeal_words=$(xargs -r printf '%s\n' <<<"$ordeal_words")
        if [ -n "$ordeal_words" ]; then
          # No mapfile: macOS has bash 3.2.
          while IFS= read -r ordeal_word; do set -- "$@" "$ordeal_word"; done <<<"$ordeal_words"
        fi
        ordeal_status=0
        "$GITHUB_ACTION_PATH/ordeal" "$@" | tee "$ORDEAL_ACTION_RESULTS/output.txt" || ordeal_status=${PIPESTATUS[0]}
        export LC_ALL=C
        if [ "$1" = explore ]; then
          # The commands that a search prints end with those of the host, which may hold a password.
          ordeal_output=$(sed -E 's/( (--on docker|--context ('\''[^'\'']*'\''|[^ ]+))( --share [^ ]+)?) --(set)? .*/\1 -- COMMAND/' "$ORDEAL_ACTION_RESULTS/output.txt")
          printf '%s\n' "$ordeal_output" >"$ORDEAL_ACTION_RESULTS/output.txt"
        fi
        # A night writes its own summary.
        if [ "$1" != nightly ] || [ "$ordeal_status" = 254 ]; then
          {
            echo '```text'
            # Backticks that are indented by four blanks close no fence. A carriage return begins a line too.
            tr '\r' '\n' <"$ORDEAL_ACTION_RESULTS/output.txt" | grep -av '^after [0-9]* s: ' | sed 's/^ *```/    &/' || true
            echo '```'
          } >>"$GITHUB_STEP_SUMMARY"
        fi
        exit "$ordeal_status"
    - name: Keep the report
      if: always()
      uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
      with:
        name: ${{ inputs.artifact }}
        path: ${{ runner.temp }}/ordeal/${{ inputs.artifact }}
