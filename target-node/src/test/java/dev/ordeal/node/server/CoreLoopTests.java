package dev.ordeal.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.paxos.Input;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.paxos.Output;
import dev.ordeal.node.paxos.Request;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The contract between driver and core, rule by rule, with a scripted core. */
@Timeout(30)
class CoreLoopTests {

  private static final long LATER = Long.MAX_VALUE / 4;
  private static final Message MESSAGE = new Message.AskLeader(0);

  private final List<String> events = new ArrayList<>();
  private boolean turns;
  private final AtomicLong clock = new AtomicLong(1000);

  @Test
  void point_1_inputs_are_delivered_one_at_a_time_and_in_order() {
    CoreLoop loop = loop((input, now) -> wakeAt(LATER));

    loop.submit(new Input.Durable(1));
    loop.submit(new Input.Durable(2));
    run(loop);

    assertThat(events).containsExactly("tick", "durable 1", "durable 2");
  }

  @Test
  void point_2_time_is_sampled_after_the_input_left_the_queue() {
    List<Long> times = new ArrayList<>();
    CoreLoop loop =
        loop((input, now) -> {
          times.add(now);
          // Simulates a long step, while the next input waits.
          clock.addAndGet(500);
          return wakeAt(LATER);
        });
    loop.submit(new Input.Durable(1));
    loop.submit(new Input.Durable(2));

    run(loop);

    // The first tick, then the two inputs.
    assertThat(times).containsExactly(1000L, 1500L, 2000L);
  }

  @Test
  void points_3_and_4_persists_keep_their_order_and_sends_wait_for_their_ticket() {
    CoreLoop loop =
        loop((input, now) -> {
          if (input instanceof Input.Submit) {
            return List.of(
                new Output.Persist(1, List.of()),
                new Output.Send("n2", MESSAGE, 1),
                new Output.Send("n3", MESSAGE, 0),
                new Output.Persist(2, List.of()),
                answer(7, 2),
                new Output.Send("n4", MESSAGE, 1),
                new Output.WakeAt(LATER));
          }
          return wakeAt(LATER);
        });

    loop.submit(call());
    loop.submit(new Input.Durable(1));
    loop.submit(new Input.Durable(2));
    run(loop);

    assertThat(events)
        .containsExactly(
            "tick",
            "submit",
            "persist 1",
            "send n3",
            "persist 2",
            "send n2",
            "send n4",
            "durable 1",
            "answer 7",
            "durable 2");
  }

  @Test
  void point_4_an_output_for_a_ticket_that_is_durable_already_leaves_at_once() {
    CoreLoop loop =
        loop((input, now) ->
            input instanceof Input.Submit
                ? List.of(new Output.Send("n2", MESSAGE, 3), new Output.WakeAt(LATER))
                : wakeAt(LATER));

    loop.submit(new Input.Durable(3));
    loop.submit(call());
    run(loop);

    assertThat(events).containsExactly("tick", "durable 3", "submit", "send n2");
  }

  @Test
  void point_7_ticks_come_on_time_under_load() {
    AtomicLong wake = new AtomicLong();
    CoreLoop loop =
        loop((input, now) -> {
          clock.addAndGet(10);
          if (input.kind() == Input.Kind.TICK) {
            wake.set(now + 15);
          }
          return wakeAt(wake.get());
        });
    for (int i = 1; i <= 6; i++) {
      loop.submit(new Input.Durable(i));
    }

    run(loop);

    assertThat(events)
        .startsWith("tick", "durable 1", "tick", "durable 2", "tick", "durable 3", "tick");
  }

  @Test
  void a_failing_core_is_reported_and_steps_no_more() {
    CoreLoop loop =
        loop((input, now) -> {
          throw new IllegalStateException("bug");
        });
    loop.submit(new Input.Durable(1));

    run(loop);

    assertThat(events).containsExactly("tick", "failed bug");
  }

  @Test
  void peer_messages_are_bounded_and_other_inputs_are_not() {
    CoreLoop loop = loop((input, now) -> wakeAt(LATER));
    List<Input.Received> received = List.of(new Input.Received("n2", MESSAGE));

    for (int i = 0; i < CoreLoop.PEER_INPUTS_MAX; i++) {
      assertThat(loop.offerPeer(received)).isTrue();
    }
    assertThat(loop.offerPeer(received)).isFalse();
    loop.submit(new Input.Durable(1));
    run(loop);

    assertThat(events).hasSize(CoreLoop.PEER_INPUTS_MAX + 2).endsWith("durable 1");
    assertThat(loop.offerPeer(received)).as("room again").isTrue();
  }

  @Test
  void inputs_that_wait_share_a_turn() {
    CoreLoop loop = loop((input, now) -> wakeAt(LATER));
    turns = true;
    Input.Received received = new Input.Received("n2", MESSAGE);

    loop.offerPeer(List.of(received, received));
    loop.submit(call());
    run(loop);

    assertThat(events).containsExactly("tick", "received", "received", "submit", "end");
  }

  @Test
  void a_turn_ends_although_more_inputs_wait() {
    CoreLoop loop = loop((input, now) -> wakeAt(LATER));
    turns = true;

    for (int i = 0; i < CoreLoop.TURN_INPUTS_MAX; i++) {
      loop.submit(call());
    }
    run(loop);

    assertThat(events).endsWith("submit", "end", "submit", "end");
  }

  /** Otherwise a thread that serves clients or writes the log might never return to that. */
  @Test
  void a_thread_that_brings_inputs_takes_one_turn_and_leaves_the_rest() {
    CoreLoop loop = loop((input, now) -> wakeAt(LATER));
    for (int i = 0; i < 2 * CoreLoop.TURN_INPUTS_MAX; i++) {
      loop.submit(call());
    }

    loop.work();
    assertThat(events).hasSize(CoreLoop.TURN_INPUTS_MAX).startsWith("tick");

    run(loop);
    assertThat(events).hasSize(2 * CoreLoop.TURN_INPUTS_MAX + 1);
  }

  @Test
  void no_thread_steps_a_core_that_has_failed() {
    CoreLoop loop =
        loop((input, now) -> {
          throw new IllegalStateException("bug");
        });
    loop.work();

    loop.submit(call());
    loop.work();

    assertThat(events).containsExactly("tick", "failed bug");
  }

  @Test
  void point_1_holds_for_many_threads_and_each_keeps_its_order() throws InterruptedException {
    int threads = 4;
    int inputs = 8_000;
    long[] last = new long[threads];
    AtomicInteger stepping = new AtomicInteger();
    CountDownLatch stepped = new CountDownLatch(inputs);
    CoreLoop.Core core =
        (input, now) -> {
          boolean isRight = stepping.incrementAndGet() == 1;
          if (input instanceof Input.Submit submit) {
            isRight &= submit.call() / threads == last[(int) (submit.call() % threads)]++;
            LockSupport.parkNanos(1);
            stepped.countDown();
          }
          stepping.decrementAndGet();
          if (!isRight) {
            events.add("wrong at " + input);
          }
          return wakeAt(LATER);
        };
    CoreLoop loop = new CoreLoop(core, new Recorder(), clock::get);
    Thread own = NodeThreads.start("core", loop);

    for (int thread = 0; thread < threads; thread++) {
      int first = thread;
      NodeThreads.start(
          "bringing",
          () -> {
            for (long call = first; call < inputs; call += threads) {
              loop.submit(call(call));
              loop.work();
            }
          });
    }
    stepped.await();
    loop.stop();
    own.join();

    assertThat(events).isEmpty();
  }

  private CoreLoop loop(CoreLoop.Core core) {
    return new CoreLoop(
        (input, now) -> {
          events.add(describe(input));
          return core.step(input, now);
        },
        new Recorder(),
        clock::get);
  }

  /** Runs the loop on this thread until everything queued so far is done. */
  private static void run(CoreLoop loop) {
    loop.inspect(loop::stop);
    loop.run();
  }

  private static String describe(Input input) {
    return switch (input.kind()) {
      case DURABLE -> "durable " + ((Input.Durable) input).upTo();
      case RECEIVED -> "received";
      case SUBMIT -> "submit";
      case SUBMIT_EVENTUAL -> "eventual call";
      case TICK -> "tick";
    };
  }

  private static List<Output> wakeAt(long nanos) {
    return List.of(new Output.WakeAt(nanos));
  }

  private static Output answer(long call, long ticket) {
    return new Output.Answer(call, new Outcome.Ok(Optional.empty(), 1), ticket);
  }

  private static Input call() {
    return call(7);
  }

  private static Input call(long id) {
    return new Input.Submit(id, Request.of(Command.of(new Op.Read("k"))), LATER);
  }

  private final class Recorder implements CoreLoop.OutputHandler {
    @Override
    public void dropLog(Output.DropLog drop) {
      throw new AssertionError("no log is dropped here");
    }

    @Override
    public void persist(Output.Persist persist) {
      events.add("persist " + persist.ticket());
    }

    @Override
    public void send(Output.Send send) {
      events.add("send " + send.to());
    }

    @Override
    public void endTurn() {
      if (turns) {
        events.add("end");
      }
    }

    @Override
    public void answer(Output.Answer answer) {
      events.add("answer " + answer.call());
    }

    @Override
    public void answer(Output.EventualAnswer answer) {
      events.add("eventual answer " + answer.call());
    }

    @Override
    public void failed(Throwable cause) {
      events.add("failed " + cause.getMessage());
    }
  }
}
