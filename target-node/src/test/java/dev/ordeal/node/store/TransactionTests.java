package dev.ordeal.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TransactionTests {

  private static final List<String> KEYS = List.of("a", "b", "c");

  private final KeyValueStore store = new KeyValueStore();
  private long slot;

  private Outcome apply(Op op) {
    return store.apply(++slot, Command.of(op));
  }

  private Outcome read(String key) {
    return store.answer(new Op.Read(key));
  }

  private Outcome transact(Op... steps) {
    return apply(new Op.Transaction(List.of(steps)));
  }

  private static Outcome failure(String actual) {
    return new Outcome.Fail(Outcome.FailReason.CAS_MISMATCH, Optional.of(actual));
  }

  private static Op checked(String key, long version) {
    return new Op.CasVersion(key, version, Optional.empty());
  }

  @Test
  void a_value_is_only_replaced_if_the_key_still_has_the_version() {
    store.beginVersions(++slot);
    apply(new Op.Write("k", "1"));

    assertThat(read("k")).isEqualTo(new Outcome.Ok(Optional.of("1"), 2, 2));
    assertThat(apply(new Op.CasVersion("k", 0, Optional.of("2")))).isEqualTo(failure("2"));
    assertThat(apply(new Op.CasVersion("k", 2, Optional.of("2"))))
        .isEqualTo(new Outcome.Ok(Optional.empty(), 4));
    apply(new Op.Write("k", "1"));
    assertThat(apply(new Op.CasVersion("k", 2, Optional.of("3"))))
        .as("the value is the old one, the version is not")
        .isEqualTo(failure("5"));
    apply(new Op.Delete("k"));
    assertThat(apply(new Op.CasVersion("k", 5, Optional.of("3")))).isEqualTo(failure("0"));
    assertThat(apply(new Op.CasVersion("k", 0, Optional.of("3"))))
        .isEqualTo(new Outcome.Ok(Optional.empty(), 9));
  }

  @Test
  void each_step_sees_the_ones_before_it() {
    store.beginVersions(++slot);

    Outcome outcome =
        transact(
            new Op.Read("a"),
            new Op.Write("a", "5"),
            new Op.Update("a", Change.ADD, "2"),
            new Op.Read("a"),
            new Op.Delete("a"),
            new Op.Cas("a", Optional.empty(), "\"x\""),
            new Op.Read("a"));

    assertThat(outcome)
        .isEqualTo(
            new Outcome.Ok(
                Optional.of(
                    "[{\"value\":null,\"version\":0},{},{\"value\":7},"
                        + "{\"value\":7,\"version\":2},{},{},{\"value\":\"x\",\"version\":2}]"),
                2));
  }

  @Test
  void a_step_that_fails_undoes_the_others() {
    store.beginVersions(++slot);
    apply(new Op.Write("a", "1"));
    apply(new Op.Write("b", "2"));

    assertThat(
            transact(
                new Op.Write("a", "9"),
                new Op.Write("c", "9"),
                new Op.Delete("b"),
                new Op.Write("b", "9"),
                new Op.Cas("a", Optional.of("1"), "8")))
        .isEqualTo(failure("{\"found\":9,\"step\":4}"));
    assertThat(transact(new Op.Delete("a"), checked("b", 2)))
        .isEqualTo(failure("{\"found\":3,\"step\":1}"));

    assertThat(read("a")).isEqualTo(new Outcome.Ok(Optional.of("1"), slot, 2));
    assertThat(read("b")).isEqualTo(new Outcome.Ok(Optional.of("2"), slot, 3));
    assertThat(store.read("c")).isEmpty();
  }

  @Test
  void a_transaction_of_too_large_values_changes_nothing() {
    String list = "[" + "1,".repeat(Change.VALUE_LENGTH_MAX / 2 - 100) + "1]";
    apply(new Op.Write("a", list));
    Op insert = new Op.Update("a", Change.INSERT, "1");
    Op read = new Op.Read("a");

    assertThat(transact(new Op.Write("b", "1"), read, insert, read, read, read))
        .isEqualTo(failure("{\"step\":5}"));
    assertThat(transact(new Op.Write("b", "1"), insert, insert, insert, insert, insert))
        .isEqualTo(failure("{\"step\":5}"));
    assertThat(store.read("b")).isEmpty();
  }

  @Test
  void a_transaction_has_steps_but_no_other_transaction() {
    assertThatThrownBy(() -> new Op.Transaction(List.of()))
        .hasMessage("a transaction has 1 to 100 steps, found 0");
    assertThatThrownBy(() -> new Op.Transaction(Collections.nCopies(101, new Op.Read("a"))))
        .hasMessage("a transaction has 1 to 100 steps, found 101");
    assertThatThrownBy(
            () -> new Op.Transaction(List.of(new Op.Transaction(List.of(new Op.Read("a"))))))
        .hasMessage("a transaction cannot contain another one");
  }

  /** Compares with a store that executes the steps one by one, in slots of their own. */
  @Test
  void random_transactions_do_all_steps_or_none() {
    int done = 0;
    int failed = 0;
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      KeyValueStore actual = new KeyValueStore();
      KeyValueStore expected = new KeyValueStore();
      for (int at = 1; at <= 40; at++) {
        List<Op> steps = new ArrayList<>();
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
          steps.add(step(random));
        }
        RequestId id = new RequestId("c", at);
        Outcome outcome = actual.apply(2L * at - 1, Command.of(id, new Op.Transaction(steps)));
        KeyValueStore tried = KeyValueStore.of(expected.image(100), StoreRules.CORRECT);
        boolean works = true;
        for (Op step : steps) {
          works &= tried.apply(tried.appliedSlot() + 1, Command.of(step)) instanceof Outcome.Ok;
        }
        expected = works ? tried : expected;
        done += works ? 1 : 0;
        failed += works ? 0 : 1;

        assertThat(outcome instanceof Outcome.Ok).as("seed %s, slot %s", seed, at).isEqualTo(works);
        for (String key : KEYS) {
          assertThat(actual.read(key)).as("seed %s", seed).isEqualTo(expected.read(key));
        }
        if (random.nextInt(5) == 0) {
          actual = KeyValueStore.of(actual.image(100), StoreRules.CORRECT);
        }
        assertThat(actual.apply(2L * at, Command.of(id, new Op.Transaction(steps))))
            .as("the answer to a repetition")
            .isEqualTo(outcome);
      }
    }
    assertThat(done).isGreaterThan(1000);
    assertThat(failed).isGreaterThan(1000);
  }

  private static Op step(Random random) {
    String key = KEYS.get(random.nextInt(KEYS.size()));
    String value = Integer.toString(random.nextInt(2));
    return switch (random.nextInt(6)) {
      case 0 -> new Op.Write(key, value);
      case 1 -> new Op.Delete(key);
      case 2 -> new Op.Update(key, Change.ADD, value);
      case 3 -> new Op.Cas(key, Optional.of(value), "1");
      case 4 -> new Op.Cas(key, Optional.empty(), value);
      default -> new Op.Read(key);
    };
  }

  /** Snapshots of older programs have no versions, so one replica knows fewer than the other. */
  @Test
  void replicas_agree_on_versions_wherever_their_state_came_from() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      KeyValueStore one = new KeyValueStore();
      KeyValueStore other = new KeyValueStore();
      int begin = 1 + random.nextInt(30);
      for (int at = 1; at <= 60; at++) {
        if (at == begin || random.nextInt(20) == 0) {
          one.beginVersions(at);
          other.beginVersions(at);
        } else {
          Op op =
              random.nextInt(5) == 0
                  ? new Op.CasVersion(
                      KEYS.get(random.nextInt(KEYS.size())), random.nextInt(at), Optional.of("7"))
                  : step(random);
          assertThat(other.apply(at, Command.of(op)))
              .as("seed %s, slot %s", seed, at)
              .isEqualTo(one.apply(at, Command.of(op)));
        }
        if (random.nextInt(8) == 0) {
          other = KeyValueStore.of(other.image(50), StoreRules.CORRECT);
        }
        for (String key : KEYS) {
          assertThat(other.answer(new Op.Read(key))).isEqualTo(one.answer(new Op.Read(key)));
        }
      }
      assertThat(one.hasVersions()).isTrue();
      assertThat(one.hash()).isEqualTo(other.hash());
    }
  }
}
