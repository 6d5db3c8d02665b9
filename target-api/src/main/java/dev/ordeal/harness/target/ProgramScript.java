package dev.ordeal.harness.target;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The script that runs the programs of a node, and ends or starts one of them. It lies beside the
 * node's configuration and needs bash.
 */
public final class ProgramScript {
  static final String FILE = "ordeal-programs";

  /**
   * A program is started by a shell that becomes it. While a file NAME.held exists, that shell
   * waits, so a program that was killed stays down until the file is gone.
   */
  private static final String SCRIPT =
      """
      here=$(dirname "$0")
      become() {
        case $1 in
      %s  *) echo "this node has no program '$1'" >&2; exit 1 ;;
        esac
      }
      gone() {
        stat=$(cat "/proc/$1/stat" 2>/dev/null) || return 0
        [[ ${stat##*) } = Z* ]] # A zombie.
      }
      waits() {
        [ "$(tr '\\0' ' ' < "/proc/$1/cmdline")" = "bash $0 run " ]
      }
      await() {
        for _ in $(seq 250); do "$@" && return; sleep 0.02; done
        return 1
      }
      kill_all() { # Each program leads a process group, once it runs.
        kill -9 -- "-$1" 2>/dev/null || kill -9 "$1"
      }
      run() {
        declare -A names
        begin() {
          { while [ -e "$here/$1.held" ]; do sleep 0.02; done; become "$1"; } &
          names[$!]=$1
          echo $! > "$here/$1.pid"
        }
        rm -f "$here"/*.held
        # Ctrl-C in a terminal reaches this shell, but not its programs.
        trap 'kill $(jobs -p); wait; exit 143' TERM INT HUP
        for name in %s; do begin "$name"; done
        while wait -n -p ended; code=$?; [ -e "$here/${names[$ended]}.held" ]; do
          begin "${names[$ended]}"
        done
        for pid in $(jobs -p); do kill_all "$pid"; done
        exit "$code"
      }
      end() {
        pid=$(cat "$here/$1.pid") || become "$1"
        touch "$here/$1.held"
        kill_all "$pid"
        replaced() { [ "$(cat "$here/$1.pid")" != "$pid" ]; } # By the shell that waits.
        await replaced "$1" || { echo "$1 survived SIGKILL" >&2; exit 1; }
        echo "$1 is gone, process $pid"
      }
      start() {
        rm -f "$here/$1.held"
        [ -e "$here/$1.pid" ] || become "$1"
        runs() { pid=$(cat "$here/$1.pid"); ! gone "$pid" && ! waits "$pid"; }
        await runs "$1" || { echo "$1 did not start" >&2; exit 1; }
        echo "$1 runs, process $pid"
      }
      "$@"
      """;

  private ProgramScript() {}

  /** Returns the script for these programs. */
  static String of(List<Launch.Program> programs) {
    String cases =
        programs.stream()
            .map(each ->
                "    %s) exec setsid %s ;;\n".formatted(each.name(), inShell(each.command())))
            .collect(Collectors.joining());
    String names = programs.stream().map(Launch.Program::name).collect(Collectors.joining(" "));
    return SCRIPT.formatted(cases, names);
  }

  private static String inShell(List<String> command) {
    return command.stream()
        .map(word -> "'" + word.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }

  /**
   * Returns the command that kills one program of a node. It prints what it saw, or exits with an
   * error.
   *
   * @param configDirectory {@link NodeView#configDirectory} of the node
   */
  public static List<String> end(String configDirectory, String program) {
    return command(configDirectory, "end", program);
  }

  /** Returns the command that starts a killed program again, in the same way. */
  public static List<String> start(String configDirectory, String program) {
    return command(configDirectory, "start", program);
  }

  static List<String> command(NodeView view, String verb) {
    return command(view.configDirectory(), verb);
  }

  private static List<String> command(String configDirectory, String... words) {
    List<String> command = new ArrayList<>(List.of("bash", configDirectory + "/" + FILE));
    command.addAll(List.of(words));
    return command;
  }
}
