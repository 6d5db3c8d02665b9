package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.invariant.Invariants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Files of Jepsen, Maelstrom, Elle, PolySI and Plume mean here what they mean there. */
class OtherToolsTests {
  @TempDir private Path folder;

  private Result check(String options, String text) throws IOException {
    Path file = Files.writeString(folder.resolve("h"), text);
    List<String> arguments = new ArrayList<>(List.of("check", file.toString()));
    if (options != null) {
      arguments.addAll(List.of(options.split(" ", -1)));
    }
    return Result.of(arguments.toArray(String[]::new));
  }

  private static void expect(Result result, int exitCode, String words) {
    assertThat(result.out() + result.err()).contains(words);
    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(exitCode);
  }

  /** Writes calls such as {@code 0 read nil > ok 5} as EDN, one after the other. */
  private static String edn(String calls) {
    StringBuilder edn = new StringBuilder();
    for (String call : calls.split("; ", -1)) {
      String[] sides = call.split(" > ", -1);
      String[] asked = sides[0].split(" ", 3);
      String[] answered = sides[1].split(" ", 2);
      String both = "{:process " + asked[0] + " :f :" + asked[1] + " :type :";
      edn.append(both).append("invoke :value ").append(asked[2]).append("}\n");
      edn.append(both).append(answered[0]).append(" :value ");
      edn.append(answered.length == 1 ? asked[2] : answered[1]).append("}\n");
    }
    return edn.toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --checker set-full | 0 read nil > ok; 0 add 4 > ok; 1 read nil > ok [4] | 0 | No element lost
          --checker set-full | 0 add 4 > ok; 1 read nil > ok | 1 | Lost element
          | 0 read nil > ok; 0 add 4 > ok; 1 read nil > ok [4] | 0 | Linearizable
          --model set | 0 add 4 > ok; 1 read nil > ok | 1 | invalid
          --checker total-queue | 0 enqueue 4 > ok; 1 drain nil > ok | 1 | Lost
          --checker echo | 0 echo "a" > ok {:type "echo_ok" :echo "a"} | 0 | No wrong echo
          --checker echo | 0 echo "a" > ok {:type "echo_ok" :echo "b"} | 1 | returned "b"
          --checker final-sum | 0 add 2 > ok; 0 read nil > ok 0; 1 read nil :final? true > ok 2 | 0 | 1 final read
          --checker final-sum | 0 add 2 > ok; 1 read nil :final? true > ok 0 | 1 | Wrong final sum
          --checker final-sum | 0 add 2 > ok; 1 read nil > ok 2 | 2 | :final? true
          --checker counter | 0 add 2 > ok; 1 read nil :final? true > ok 0 | 1 | invalid
          | 0 add 2 > ok; 0 read nil > ok 0; 1 read nil :final? true > ok 2 | 1 | --checker final-sum
          | 0 echo "a" > ok | 254 | --checker echo
          | 0 broadcast 1 > ok; 0 read nil > ok [1] | 254 | --checker set-full
          | 0 send [[:send 1 5]] > ok [[:send 1 [0 5]]] | 254 | --checker log
          | 0 transfer {} > ok | 254 | --checker bank
          --checker set-full | 0 generate nil > ok 1 | 2 | --checker unique-ids
          --checker transactions | 0 poll [[:poll]] > ok | 254 | --checker log
          --model multi-register | 0 txn [[:append 1 1]] > ok | 254 | --checker transactions
          | 0 txn [[:r 1 nil]] > ok; 0 txn [[:append 1 1]] > ok | 0 | Strict-serializable
          | 0 txn [[:append 1 1]] > ok; 1 txn [[:r 1]] > ok | 1 | Stale read
          | 0 txn [[:append 1 1]] > fail; 1 txn [[:r 1]] > ok | 0 | 1 transaction that took effect
          | 0 txn [[:append 1 1] [:r 1]] > ok | 1 | did not see its own append
          --checker transactions | 0 txn [[:w 1 1] [:r 1]] > ok | 1 | wrote 1 to 1 and then read nothing
          --checker transactions | 0 txn [[:w 1 1]] > ok; 0 txn [[:r 1] [:r 1]] > ok [[:r 1 1] [:r 1]] | 1 | read 1 twice
          --checker transactions --level :PL-SI | 0 txn [[:w 1 1]] > ok; 0 txn [[:r 1]] > ok; 0 txn [[:w 2 1]] > info; 1 txn [[:r 2]] > ok [[:r 2 1]] | 0 | the 4 transactions proves
          --checker transactions --level strong-serializable | 0 txn [[:w 1 1]] > ok | 0 | Strict-serializable
          --checker transactions --level cursor-stability | 0 txn [[:w 1 1]] > ok | 254 | between read-committed and snapshot-isolation
          """)
  void operations_mean_what_they_mean_there(
      String options, String calls, int exitCode, String words) throws IOException {
    expect(check(options, edn(calls)), exitCode, words);
  }

  /** Messages 5, 6 and 7 are at the offsets 0, 2 and 3 of log 1. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 POLL [0 5]END; 1 poll [[:poll]] > ok [[:poll {}]]; 1 POLL [2 6] [3 7]END; 1 crash nil > info | 0 | 3 acknowledged, 3 polled
          1 POLL [0 5]END; 1 POLL [3 7]END; 2 POLL [2 6]END | 1 | Skipped message
          1 POLL [0 5] [2 6]END; 1 POLL [2 6]END | 1 | Poll went back
          1 POLL [0 5] [2 6]END; 1 assign [1] > ok; 1 POLL [0 5]END | 0 | No message lost
          1 POLL [0 5]END; 1 poll [[:poll]] > fail; 1 POLL [3 7]END; 2 POLL [2 6]END | 0 | No message lost
          1 subscribe [1] > ok; 1 POLL [0 5] [2 6]END; 1 POLL [0 5]END | 0 | No message lost
          1 subscribe [1] > ok; 1 txn [[:poll] [:poll]] > ok [[:poll {1 [[0 5]]}] [:poll {1 [[0 5]]}]] | 1 | Poll went back
          1 POLL [0 5]END; 2 POLL [3 7]END | 1 | Lost message
          1 POLL [0 9]END | 1 | Two messages at one offset
          1 send [[:send 1 8]] > fail; 1 POLL [0 5] [1 8]END | 1 | its send had failed
          2 send [[:send 1 8]] > info; 1 POLL [0 5] [1 8]END | 0 | No message lost
          2 send [[:send 1 8]] > ok [[:send 1 [nil 8]]]; 1 POLL [0 5] [1 8]END | 0 | No message lost
          """)
  void kafka_has_the_layout_of_jepsen(String calls, int exitCode, String words) throws IOException {
    String sent =
        "0 send [[:send 1 5]] > ok [[:send 1 [0 5]]];"
            + " 0 txn [[:send 1 6] [:send 1 7]] > ok [[:send 1 [2 6]] [:send 1 [3 7]]]; ";
    String polls =
        calls.replace("POLL ", "poll [[:poll]] > ok [[:poll {1 [").replace("END", "]}]]");

    expect(check("--checker log", edn(sent + polls)), exitCode, words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          serializable | {:process 0 :type :ok :value [[:append :x 1] [:r :y [1]]]}~{:process 1 :type :ok :value [[:append :y 1] [:r :x [1]]]} | 1 | G1c
          serializable | {:type :ok :f :txn :time -1 :value [[:w :x 1]]}~{:type :ok :f :txn :time -1 :value [[:r :x nil]]} | 0 | 2 transactions
          strict-serializable | {:process 0 :type :ok :value [[:w :x 1]]}~{:process 1 :type :ok :value [[:r :x nil]]} | 2 | does not say when
          strong-session-serializable | {:process 0 :type :ok :value [[:w :x 1]]}~{:process 0 :type :ok :value [[:r :x nil]]} | 1 | Stale read
          strong-session-serializable | {:process 0 :type :info :value [[:w :x 1]]}~{:process :nemesis :type :info :f :kill}~{:process 0 :type :ok :value [[:r :x 1]]} | 0 | 2 transactions
          serializable | {"process":0,"type":"fail","value":[["w","x",1]]}~{"process":1,"type":"ok","value":[["r","x",1]]} | 1 | G1a
          serializable | {:process 0 :type :ok :value [[:r :x 1]]}~{:process 0 :type :invoke :value [[:r :x nil]]} | 254 | on line 1 completes without one
          serializable | r(1,0,0,0)~w(1,5,0,0)~r(1,5,1,1)~r(2,0,1,1) | 0 | 2 transactions
          snapshot-isolation | r(1,0,0,0)~w(1,5,0,0)~r(1,0,1,1)~w(1,6,1,1) | 1 | Lost update
          strong-session-serializable | w(1,5,0,0)~r(1,0,0,1)~w(1,0,1,2) | 1 | Stale read
          serializable | w(1,5,0,0)~w(1,0,0,1) | 254 | :2: the transaction that begins here writes 0
          read-committed | w(1,6,0,-1)~r(1,9,0,-1)~r(1,6,1,0) | 1 | G1a
          serializable | w(1,6,0,-1)~w(1,6,0,-1)~w(1,6,0,0)~r(1,6,1,1) | 0 | 2 transactions
          serializable | w 1 5~-----~r 1 0 | 1 | Garbage read
          """)
  void transactions_have_short_forms(String level, String lines, int exitCode, String words)
      throws IOException {
    expect(
        check("--checker transactions --level " + level, lines.replace('~', '\n') + "\n"),
        exitCode,
        words);
  }

  @Test
  void the_binary_file_of_jepsen_is_refused_by_name() throws IOException {
    Path file = Files.writeString(folder.resolve("test.jepsen"), "JEPSEN\0\0\0\1\0\0");

    expect(Result.of("check", file.toString()), 254, "test.jepsen: this is Jepsen's binary file");
    expect(Result.of("check", folder.toString()), 254, "Jepsen's binary file; history.edn");
  }

  static Stream<String> checkers() {
    return Stream.concat(
        Stream.of("linearizability", "sequential", "staleness", "linearizability,sessions"),
        Invariants.names().stream());
  }

  @ParameterizedTest
  @MethodSource("checkers")
  void no_checker_calls_a_history_valid_in_which_nothing_succeeded(String checker)
      throws IOException {
    String call =
        switch (checker) {
          case "transactions" -> "txn [[:w 1 %d]]";
          case "counter" -> "add %d";
          case "last-write-wins" -> "eventual-write %d";
          default -> "write %d";
        };
    String failed = edn(("0 " + call + " > fail; 1 " + call + " > info").formatted(1, 2));
    String faultsOnly = "{:process :nemesis :type :info :f :kill}\n";

    for (String history : List.of(failed, faultsOnly)) {
      expect(check("--checker " + checker, history), 2, "unknown: ");
    }
  }

  @Test
  void a_refusal_that_nothing_explains_stays_invalid_although_nothing_succeeded()
      throws IOException {
    expect(check("--failed-cas observe --initial 1", edn("0 cas [1 2] > fail")), 1, "invalid");
  }
}
