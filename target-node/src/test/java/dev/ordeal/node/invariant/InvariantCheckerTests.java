package dev.ordeal.node.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.paxos.AcceptedEntry;
import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.Entry;
import dev.ordeal.node.paxos.Limits;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.paxos.Output;
import dev.ordeal.node.paxos.Request;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.KeyValueStore;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import dev.ordeal.node.store.RequestId;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Each invariant by itself, kept and broken, in a group of n1, n2 and n3 that n1 leads at first.
 * The descriptions are compared whole, because people read them.
 */
class InvariantCheckerTests {
  private static final Ballot FIRST = new Ballot(1, "n1");
  private static final Ballot SECOND = new Ballot(2, "n2");
  private static final Ballot THIRD = new Ballot(3, "n3");

  private InvariantChecker checker = new InvariantChecker(3);
  private final long[] tickets = new long[4];

  InvariantCheckerTests() {
    for (int node = 1; node <= 3; node++) {
      observer(node).recovered(1, 0, List.of());
    }
  }

  private NodeObserver observer(int node) {
    return checker.observer("n" + node);
  }

  private void persist(int node, LogRecord... records) {
    observer(node).persisting(new Output.Persist(++tickets[node], List.of(records)));
  }

  private void store(int node, LogRecord... records) {
    persist(node, records);
    observer(node).durable(tickets[node]);
  }

  private void release(int node, Message message) {
    observer(node).released(new Output.Send("other", message, 0));
  }

  private void show(int node, Ballot promised, long chosen, long accepted, long hash) {
    View view = new View(promised, chosen, chosen, accepted, hash, false, promised, true);
    observer(node).stepped(List.of(view));
  }

  private void showLeading(int node, Ballot ballot, long chosen, long hash) {
    View view = new View(ballot, chosen, chosen, chosen, hash, true, ballot, true);
    observer(node).stepped(List.of(view));
  }

  /** Phase 1 of n1's first ballot, with n2's promise. */
  private void elect() {
    store(1, new LogRecord.Promised(0, FIRST));
    release(1, new Message.Prepare(0, FIRST, 1));
    store(2, new LogRecord.Promised(0, FIRST));
    release(2, new Message.Promise(0, FIRST, 1, List.of(), 0));
  }

  private static LogRecord.Accepted accepted(long slot, Ballot ballot, Entry entry) {
    return new LogRecord.Accepted(0, slot, ballot, entry);
  }

  private static Entry write(String value) {
    return new Entry.Apply(command(value));
  }

  private static Command command(String value) {
    return Command.of(new RequestId("c", Long.parseLong(value)), new Op.Write("x", value));
  }

  private Outcome.Ok ask(int node, long call, String value, long slot) {
    observer(node).invoked(call, 0, Request.of(command(value)));
    return new Outcome.Ok(Optional.empty(), slot);
  }

  private void expectNoViolation() {
    assertThat(checker.take()).isEmpty();
  }

  private void expectViolation(ProtocolInvariant invariant, String description) {
    assertThat(checker.take())
        .filteredOn(each -> each.invariant() == invariant)
        .extracting(Violation::description)
        .containsExactly(description);
  }

  @Test
  void a_write_that_is_chosen_applied_acknowledged_and_read_breaks_nothing() {
    elect();
    Outcome.Ok ok = ask(1, 7, "5", 1);
    store(1, accepted(1, FIRST, write("5")));
    release(1, new Message.Accept(0, FIRST, 1, List.of(write("5")), 0));
    store(2, accepted(1, FIRST, write("5")));
    release(2, new Message.Accepted(0, FIRST, 1));
    KeyValueStore state = new KeyValueStore();
    state.apply(1, command("5"));
    show(1, FIRST, 1, 1, state.hash());
    observer(1).answered(new Output.Answer(7, ok, 0));
    answerRead(Optional.of("5"), 1);

    expectNoViolation();
  }

  @Test
  void i01_majorities_for_two_entries_of_a_slot() {
    store(1, accepted(1, FIRST, write("1")));
    store(2, accepted(1, FIRST, write("1")));
    store(2, accepted(1, SECOND, write("2")));
    store(3, accepted(1, SECOND, write("2")));

    expectViolation(
        ProtocolInvariant.I01,
        "two values were chosen for slot 1 of group p0:"
            + " `write x 1` at ballot 1.n1, then `write x 2` at ballot 2.n2");
  }

  @Test
  void i02_two_entries_at_one_ballot() {
    persist(1, accepted(1, FIRST, write("1")));
    persist(2, accepted(1, FIRST, write("2")));

    expectViolation(
        ProtocolInvariant.I02,
        "ballot 1.n1 carries two values for slot 1 of group p0: `write x 1` and `write x 2`");
  }

  @Test
  void i02_a_ballot_prepared_again_after_a_restart() {
    elect();
    expectNoViolation();
    observer(1).crashed();
    observer(1).recovered(2, 0, List.of(new LogRecord.Promised(0, FIRST)));
    release(1, new Message.Prepare(0, FIRST, 1));

    expectViolation(
        ProtocolInvariant.I02,
        "n1 used ballot 1.n1 of group p0 again after a restart (incarnations 1 and 2)");
  }

  @Test
  void i02_a_ballot_led_by_two_nodes() {
    elect();
    showLeading(3, FIRST, 0, 0);

    expectViolation(ProtocolInvariant.I02, "n1 and n3 both lead ballot 1.n1 of group p0");
  }

  @Test
  void i03_a_promise_that_falls_while_a_node_runs() {
    show(2, SECOND, 0, 0, 0);
    show(2, FIRST, 0, 0, 0);

    expectViolation(
        ProtocolInvariant.I03,
        "n2 forgot its promise of ballot 2.n2 in group p0: it now promises ballot 1.n1");
  }

  @Test
  void i03_a_promise_that_a_restart_forgets() {
    elect();
    expectNoViolation();
    observer(2).crashed();
    observer(2).recovered(2, 0, List.of());
    show(2, Ballot.ZERO, 0, 0, 0);

    expectViolation(
        ProtocolInvariant.I03,
        "n2 forgot its promise of ballot 1.n1 in group p0: it now promises no ballot");
  }

  @Test
  void i03_an_acceptance_below_the_promise() {
    show(3, SECOND, 0, 0, 0);
    persist(3, accepted(1, FIRST, write("1")));

    expectViolation(
        ProtocolInvariant.I03,
        "n3 broke its promise of ballot 2.n2:"
            + " it accepted `write x 1` in slot 1 of group p0 at ballot 1.n1");
  }

  @Test
  void i04_a_slot_marked_as_chosen_that_one_disk_holds() {
    elect();
    store(1, accepted(1, FIRST, write("1")));
    persist(2, accepted(1, FIRST, write("1")));
    show(1, FIRST, 1, 1, 0);

    expectViolation(
        ProtocolInvariant.I04,
        "n1 marked slot 1 of group p0 (`write x 1`) as chosen, but only n1 has it on disk");
  }

  @Test
  void i05_a_leader_that_overwrites_what_was_reported() {
    elect();
    store(1, accepted(1, FIRST, write("1")));
    expectNoViolation();
    store(2, new LogRecord.Promised(0, SECOND));
    release(2, new Message.Prepare(0, SECOND, 1));
    store(1, new LogRecord.Promised(0, SECOND));
    AcceptedEntry report = new AcceptedEntry(1, FIRST, write("1"));
    release(1, new Message.Promise(0, SECOND, 1, List.of(report), 0));
    persist(2, accepted(1, SECOND, new Entry.Noop()));

    expectViolation(
        ProtocolInvariant.I05,
        "the new leader n2 overwrote an accepted value of group p0:"
            + " slot 1 held `write x 1`, n2 proposed a no-op");
  }

  @Test
  void i05_a_leader_that_overwrites_what_was_chosen() {
    elect();
    store(1, accepted(1, FIRST, write("1")));
    store(2, accepted(1, FIRST, write("1")));
    checker.take();
    store(3, new LogRecord.Promised(0, THIRD));
    release(3, new Message.Prepare(0, THIRD, 1));
    store(1, new LogRecord.Promised(0, THIRD));
    release(1, new Message.Promise(0, THIRD, 1, List.of(), 1));
    persist(3, accepted(1, THIRD, write("3")));

    expectViolation(
        ProtocolInvariant.I05,
        "the new leader n3 overwrote a chosen value of group p0:"
            + " slot 1 held `write x 1`, n3 proposed `write x 3`");
  }

  @Test
  void i05_a_proposal_without_a_majority_of_promises() {
    store(1, new LogRecord.Promised(0, FIRST));
    persist(1, accepted(1, FIRST, write("1")));

    expectViolation(
        ProtocolInvariant.I05,
        "n1 proposed `write x 1` in slot 1 of group p0 at ballot 1.n1"
            + " with 1 of the 2 promises that it needs");
  }

  @Test
  void i06_a_slot_marked_as_chosen_that_holds_another_entry() {
    store(1, accepted(1, FIRST, write("1")));
    store(2, accepted(1, FIRST, write("1")));
    store(3, accepted(1, SECOND, write("3")));
    show(3, SECOND, 1, 1, 0);

    expectViolation(
        ProtocolInvariant.I06,
        "n3 marked slot 1 of group p0 as chosen with the wrong value:"
            + " it holds `write x 3`, but `write x 1` was chosen");
  }

  @Test
  void i07_a_different_state_after_the_same_slots() {
    store(1, accepted(1, FIRST, write("1")));
    store(2, accepted(1, FIRST, write("1")));
    show(1, FIRST, 1, 1, 42);

    expectViolation(
        ProtocolInvariant.I07,
        "n1 diverged: its state after slot 1 of group p0 (`write x 1`)"
            + " is not the one that the chosen log produces");
  }

  @Test
  void i08_a_message_and_an_answer_that_leave_before_their_ticket_is_durable() {
    persist(3, accepted(1, FIRST, write("1")));
    observer(3).released(new Output.Send("n1", new Message.AskLeader(0), 1));

    expectViolation(
        ProtocolInvariant.I08,
        "n3 sent ASK_LEADER in group p0 before the log write it depends on was durable");

    checker = new InvariantChecker(3);
    observer(3).answered(new Output.Answer(1, new Outcome.Ok(Optional.empty(), 7), 1));
    expectViolation(
        ProtocolInvariant.I08,
        "n3 told a client of success in slot 7 before the log write it depends on was durable");
  }

  @Test
  void i08_claims_that_the_disk_does_not_support() {
    Map<Message, String> descriptions = new LinkedHashMap<>();
    descriptions.put(
        new Message.Prepare(0, FIRST, 1),
        "n3 campaigned at ballot 1.n1 in group p0 before its promise was on disk");
    descriptions.put(
        new Message.Promise(0, FIRST, 1, List.of(), 0),
        "n3 promised ballot 1.n1 in group p0 before the promise was on disk");
    descriptions.put(
        new Message.Nack(0, FIRST, SECOND),
        "n3 refused a leader because of its promise of ballot 2.n2 in group p0,"
            + " which was not on disk yet");
    descriptions.put(
        new Message.Accepted(0, FIRST, 1),
        "n3 acknowledged slot 1 of group p0 at ballot 1.n1, but its disk holds nothing there");
    descriptions.forEach((message, description) -> {
      checker = new InvariantChecker(3);
      release(3, message);
      expectViolation(ProtocolInvariant.I08, description);
    });
  }

  @Test
  void i08_an_acknowledgement_while_the_disk_holds_an_older_entry() {
    store(3, accepted(1, FIRST, write("1")));
    release(3, new Message.Accepted(0, SECOND, 1));

    expectViolation(
        ProtocolInvariant.I08,
        "n3 acknowledged slot 1 of group p0 at ballot 2.n2,"
            + " but its disk holds `write x 1` of ballot 1.n1 there");
  }

  @Test
  void i08_an_acknowledged_change_that_is_not_in_the_chosen_log() {
    observer(1).answered(new Output.Answer(7, ask(1, 7, "5", 1), 0));

    expectViolation(
        ProtocolInvariant.I08,
        "n1 acknowledged `write x 5` in slot 1 of group p0, but no majority has that slot on disk");
  }

  @Test
  void i08_and_i16_an_acknowledged_change_whose_slot_holds_another_entry() {
    chooseTwo();
    observer(1).answered(new Output.Answer(7, ask(1, 7, "5", 2), 0));

    assertThat(checker.take())
        .extracting(Violation::toString)
        .containsExactly(
            "I16: n1 acknowledged `write x 5` in slot 2 of group p0,"
                + " which was decided before the client sent the request",
            "I08: n1 acknowledged `write x 5` in slot 2 of group p0,"
                + " but that slot holds `write x 2`");
  }

  @Test
  void i08_an_acknowledged_change_that_had_no_effect() {
    chooseTwo();
    Command cas = Command.of(new Op.Cas("x", Optional.of("9"), "5"));
    observer(1).invoked(7, 0, Request.of(cas));
    store(1, accepted(3, FIRST, new Entry.Apply(cas)));
    store(2, accepted(3, FIRST, new Entry.Apply(cas)));
    observer(1).answered(new Output.Answer(7, new Outcome.Ok(Optional.empty(), 3), 0));

    expectViolation(
        ProtocolInvariant.I08,
        "n1 acknowledged `cas x from 9 to 5` in slot 3 of group p0,"
            + " but the log decided a mismatch (it found 2)");
  }

  @Test
  void i09_and_i11_restarts_that_lose_durable_records() {
    store(1, accepted(1, FIRST, write("1")));
    store(2, accepted(1, FIRST, write("1")));
    checker.take();
    observer(1).crashed();
    observer(1).recovered(2, 0, List.of());

    expectViolation(
        ProtocolInvariant.I09,
        "n1 lost 1 of 1 durable log records in a restart,"
            + " beginning with `write x 1`, accepted in slot 1 of group p0 at ballot 1.n1");
    observer(2).crashed();
    observer(2).recovered(2, 0, List.of());
    expectViolation(
        ProtocolInvariant.I11,
        "n2 lost the last copy of a chosen value:"
            + " `write x 1` in slot 1 of group p0 is on no disk any more");
  }

  @Test
  void i09_a_restart_that_invents_a_record_but_may_keep_or_lose_what_was_not_forced() {
    LogRecord first = new LogRecord.Promised(0, FIRST);
    LogRecord second = new LogRecord.Promised(0, SECOND);
    store(1, first);
    persist(1, second);
    observer(1).crashed();
    observer(1).recovered(2, 0, List.of(first, second));
    expectNoViolation();
    tickets[1] = 0;
    persist(1, new LogRecord.Promised(0, THIRD));
    observer(1).crashed();
    observer(1).recovered(3, 0, List.of(first, second));
    expectNoViolation();
    observer(1).crashed();
    observer(1).recovered(4, 0, List.of(first, new LogRecord.Chosen(0, 5)));

    expectViolation(
        ProtocolInvariant.I09,
        "n1 recovered a log record that it never wrote:"
            + " the mark that slot 5 of group p0 is chosen,"
            + " in place of its promise of ballot 2.n2 in group p0");
  }

  @Test
  void i10_marks_that_move_back_or_pass_each_other() {
    store(1, accepted(1, FIRST, new Entry.Noop()));
    store(2, accepted(1, FIRST, new Entry.Noop()));
    KeyValueStore state = new KeyValueStore();
    state.skip(1);
    show(1, FIRST, 1, 1, state.hash());
    checker.take();
    show(1, FIRST, 0, 1, 0);

    expectViolation(
        ProtocolInvariant.I10, "n1 in group p0 moved its chosen mark back from slot 1 to slot 0");

    checker = new InvariantChecker(3);
    show(1, FIRST, 5, 4, 0);
    expectViolation(
        ProtocolInvariant.I10,
        "n1 in group p0 marked slot 5 as chosen, but its log ends at slot 4");

    checker = new InvariantChecker(3);
    observer(1).stepped(List.of(new View(FIRST, 4, 5, 5, 0, false, FIRST, true)));
    expectViolation(
        ProtocolInvariant.I10, "n1 in group p0 applied slot 5, but only slots up to 4 are chosen");
  }

  @Test
  void i12_an_entry_above_a_gap() {
    persist(3, accepted(2, FIRST, write("2")));

    expectViolation(
        ProtocolInvariant.I12,
        "n3 accepted `write x 2` in slot 2 of group p0 above a gap: slot 1 is empty");

    checker = new InvariantChecker(3);
    persist(3, accepted(1, FIRST, write("1")));
    persist(3, accepted(2, SECOND, write("2")));
    expectViolation(
        ProtocolInvariant.I12,
        "n3 accepted `write x 2` in slot 2 of group p0 above a gap:"
            + " slot 1 holds an entry of another ballot and is not known to be chosen");
  }

  @Test
  void i13_a_log_and_a_message_beyond_their_limits() {
    show(1, FIRST, 0, 1_000, 0);

    expectViolation(
        ProtocolInvariant.I13,
        "the log of n1 in group p0 runs 1000 slots ahead of its chosen slots; the limit is 160");

    checker = new InvariantChecker(3);
    List<Entry> entries = Collections.nCopies(Limits.BATCH_ENTRIES + 1, new Entry.Noop());
    release(1, new Message.Accept(0, FIRST, 1, entries, 0));
    expectViolation(
        ProtocolInvariant.I13,
        "n1 proposed 129 entries of group p0 in one message; the limit is 128");
  }

  /** Makes the writes of 1 and 2 chosen and acknowledged. */
  private void chooseTwo() {
    Outcome.Ok first = ask(1, 1, "1", 1);
    Outcome.Ok second = ask(1, 2, "2", 2);
    elect();
    for (int node = 1; node <= 2; node++) {
      store(node, accepted(1, FIRST, write("1")), accepted(2, FIRST, write("2")));
    }
    observer(1).answered(new Output.Answer(1, first, 0));
    observer(1).answered(new Output.Answer(2, second, 0));
    expectNoViolation();
  }

  private void answerRead(Optional<String> value, long slot) {
    observer(1).invoked(3, 0, Request.of(Command.of(new Op.Read("x"))));
    observer(1).answered(new Output.Answer(3, new Outcome.Ok(value, slot), 0));
  }

  @Test
  void i14_a_read_older_than_an_acknowledged_write() {
    chooseTwo();
    answerRead(Optional.of("1"), 1);

    expectViolation(
        ProtocolInvariant.I14,
        "n1 answered `read x` with 1 from slot 1 of group p0,"
            + " but slot 2 was acknowledged before the read began and the key then had 2");
  }

  @Test
  void i14_a_read_that_returns_what_its_key_did_not_hold() {
    chooseTwo();
    answerRead(Optional.empty(), 2);

    expectViolation(
        ProtocolInvariant.I14,
        "n1 answered `read x` with no value from slot 2 of group p0, but the key had 2 there");
  }

  @Test
  void i14_a_read_of_undecided_slots() {
    chooseTwo();
    answerRead(Optional.of("9"), 5);

    expectViolation(
        ProtocolInvariant.I14,
        "n1 answered `read x` from slot 5 of group p0, but only slots up to 2 are decided");
  }

  @Test
  void i16_a_retry_with_another_reply() {
    chooseTwo();
    store(1, accepted(3, FIRST, write("2")));
    store(2, accepted(3, FIRST, write("2")));
    observer(2).answered(new Output.Answer(4, ask(2, 4, "2", 3), 0));

    expectViolation(
        ProtocolInvariant.I16,
        "n2 answered `write x 2` in group p0 with success in slot 3,"
            + " but the log decided success in slot 2");
  }

  @Test
  void i16_a_failed_request_that_takes_effect_later() {
    ask(1, 1, "1", 1);
    Outcome refusal = Outcome.Fail.of(Outcome.FailReason.EXPIRED);
    observer(1).answered(new Output.Answer(1, refusal, 0));
    expectNoViolation();
    elect();
    store(1, accepted(1, FIRST, write("1")));
    store(2, accepted(1, FIRST, write("1")));

    expectViolation(
        ProtocolInvariant.I16,
        "`write x 1` took effect in slot 1 of group p0, but its client was told that it failed");
  }

  @Test
  void i16_an_entry_that_no_client_sent() {
    elect();
    store(1, accepted(1, FIRST, write("1")));
    store(2, accepted(1, FIRST, write("1")));

    expectViolation(
        ProtocolInvariant.I16,
        "`write x 1` was chosen in slot 1 of group p0, but no client sent it");
  }

  @Test
  void i16_a_call_that_is_answered_twice() {
    chooseTwo();
    observer(1).answered(new Output.Answer(2, new Outcome.Ok(Optional.empty(), 2), 0));

    expectViolation(
        ProtocolInvariant.I16,
        "n1 answered client call 2 with success in slot 2, but that call was not open");
  }

  @Test
  void e01_a_core_that_throws() {
    observer(1).failed("java.lang.IllegalStateException: no such slot");

    expectViolation(
        ProtocolInvariant.E01, "n1 failed: java.lang.IllegalStateException: no such slot");
  }

  @Test
  void l1_to_l3_for_a_healed_cluster() {
    store(1, accepted(1, FIRST, new Entry.Noop()));
    store(2, accepted(1, FIRST, new Entry.Noop()));
    KeyValueStore state = new KeyValueStore();
    state.skip(1);
    show(1, FIRST, 1, 1, state.hash());
    show(2, SECOND, 1, 1, state.hash());
    show(3, Ballot.ZERO, 0, 0, 0);
    observer(3).invoked(1, 0, Request.of(Command.of(new Op.Read("x"))));

    assertThat(checker.settled())
        .extracting(Violation::toString)
        .containsExactly(
            "L2: n3 has left 1 client call unanswered past the deadline",
            "L1: n1 and n2 follow different leaders of group p0: ballot 1.n1 and ballot 2.n2",
            "L3: n1 has applied group p0 up to slot 1, n3 only up to slot 0");

    observer(3).crashed();
    show(2, FIRST, 1, 1, 7);
    assertThat(checker.settled())
        .extracting(Violation::toString)
        .containsExactly(
            "L1: n1 follows ballot 1.n1 in group p0, but n1 does not lead it",
            "L3: n1 and n2 have different states of group p0 after slot 1");

    show(1, Ballot.ZERO, 1, 1, state.hash());
    show(2, FIRST, 1, 1, state.hash());
    assertThat(checker.settled())
        .extracting(Violation::toString)
        .containsExactly("L1: n1 knows no leader of group p0");

    showLeading(1, FIRST, 1, state.hash());
    assertThat(checker.settled()).isEmpty();
  }

  @Test
  void a_healed_majority_must_settle_without_the_others() {
    KeyValueStore state = new KeyValueStore();
    show(1, FIRST, 0, 0, state.hash());
    showLeading(2, SECOND, 0, state.hash());
    show(3, SECOND, 0, 0, state.hash());
    observer(1).invoked(1, 0, Request.of(Command.of(new Op.Read("x"))));

    assertThat(checker.settled(List.of("n2", "n3"))).isEmpty();
    assertThat(checker.settled(List.of("n1", "n3")))
        .extracting(Violation::invariant)
        .containsExactly(ProtocolInvariant.L2, ProtocolInvariant.L1);

    show(2, SECOND, 0, 0, state.hash());
    assertThat(checker.settled(List.of("n2", "n3")))
        .extracting(Violation::invariant)
        .containsExactly(ProtocolInvariant.L1);
  }

  @Test
  void an_invariant_is_reported_once_and_only_if_it_is_watched() {
    observer(1).failed("first");
    observer(1).failed("second");
    expectViolation(ProtocolInvariant.E01, "n1 failed: first");

    InvariantChecker none = new InvariantChecker(3, EnumSet.noneOf(ProtocolInvariant.class));
    none.observer("n1").failed("first");
    assertThat(none.hasViolations()).isFalse();
  }
}
