package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that Ordeal accepts the options of each challenge of Gossip Glomers. */
class ChallengeCommandsTests {
  /** The program does not exist, and Ordeal looks for it once all options are right. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "-w echo --node-count 1 --time-limit 10",
        "-w unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total --nemesis partition",
        "-w broadcast --node-count 1 --time-limit 20 --rate 10",
        "-w broadcast --node-count 5 --time-limit 20 --rate 10",
        "-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition",
        "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 --on local",
        "-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition",
        "-w kafka --node-count 1 --concurrency 2n --time-limit 20 --rate 1000",
        "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000",
        "-w txn-rw-register --concurrency 2n --time-limit 20 --rate 1000 --availability total --node-count 1 --consistency-models read-uncommitted",
        "-w txn-rw-register --concurrency 2n --time-limit 20 --rate 1000 --availability total --node-count 2 --consistency-models read-uncommitted --nemesis partition",
        "-w txn-rw-register --concurrency 2n --time-limit 20 --rate 1000 --availability total --node-count 2 --consistency-models read-committed --nemesis partition"
      })
  void the_options_of_a_challenge_are_accepted(String options) {
    Result result = Result.of(("test --node ./my-node " + options).split(" ", -1));

    assertThat(result.err()).contains("the program ./my-node does not exist");
  }
}
