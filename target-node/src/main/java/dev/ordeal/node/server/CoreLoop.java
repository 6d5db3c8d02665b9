package dev.ordeal.node.server;

import dev.ordeal.node.paxos.DurabilityGate;
import dev.ordeal.node.paxos.Input;
import dev.ordeal.node.paxos.Output;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Drives the core, one input at a time, under the contract in the description of its package.
 *
 * <p>Waking a thread costs more than most steps. So a thread that has queued inputs takes the next
 * turn itself, unless another thread holds the lock (flat combining; Hendler et al., SPAA 2010).
 * The loop's own thread runs the timers and processes any inputs that remain in the queue.
 *
 * <p>The queue is bounded: it holds up to {@link #PEER_INPUTS_MAX} peer messages, one input for
 * each admitted request and each written frame, and a few inspections.
 */
final class CoreLoop implements Runnable {

  /** About a second of full load; it is better to drop further messages than to be late. */
  static final int PEER_INPUTS_MAX = 8192;

  /** The longest sleep of the loop. */
  private static final long SLEEP_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

  /**
   * Waiting inputs share a turn, and with it one write to the log and one to each peer. Their
   * messages must fit into a {@link LinkQueue}.
   */
  static final int TURN_INPUTS_MAX = 128;

  interface Core {
    /** Takes one input and returns the outputs. */
    List<Output> step(Input input, long now);
  }

  /** Carries out the outputs; called by one thread at a time, must not block. */
  interface OutputHandler {
    /** Queues records for the log; {@link #endTurn} begins to write them. */
    void persist(Output.Persist persist);

    /** Lets the log delete old records. */
    void dropLog(Output.DropLog drop);

    /** Queues a message whose ticket is durable; {@link #endTurn} sends it. */
    void send(Output.Send send);

    /** Sends the queued messages, those for one peer together, and writes the queued records. */
    void endTurn();

    /** Answers a client; the ticket of the answer is durable. */
    void answer(Output.Answer answer);

    /** The same for a key without consensus. */
    void answer(Output.EventualAnswer answer);

    /** The core threw an exception, which is a bug; the node must halt. */
    void failed(Throwable cause);
  }

  /** Inputs that arrived together, or an inspection of the core. */
  private record QueuedItem(List<? extends Input> inputs, Runnable inspect) {}

  private final Core core;
  private final OutputHandler handler;
  private final LongSupplier clock;
  private final Queue<QueuedItem> queue = new ConcurrentLinkedQueue<>();
  private final AtomicInteger peerInputs = new AtomicInteger();
  private final DurabilityGate gate = new DurabilityGate();

  /** Held during a turn; guards the core, the gate and the handler. */
  private final ReentrantLock turn = new ReentrantLock();

  private volatile long wakeAt;
  private volatile Thread ownThread;
  private volatile boolean stopped;

  /**
   * @param clock monotonic nanoseconds
   */
  CoreLoop(Core core, OutputHandler handler, LongSupplier clock) {
    this.core = core;
    this.handler = handler;
    this.clock = clock;
    // The first input of a core must be a tick.
    submit(new Input.Tick());
  }

  /** Queues messages of a peer for {@link #work}; returns false if the queue is full. */
  boolean offerPeer(List<Input.Received> received) {
    if (peerInputs.addAndGet(received.size()) > PEER_INPUTS_MAX) {
      peerInputs.addAndGet(-received.size());
      return false;
    }
    queue.add(new QueuedItem(received, null));
    return true;
  }

  /** Queues a request or a durable ticket for {@link #work}. */
  void submit(Input input) {
    queue.add(new QueuedItem(List.of(input), null));
  }

  /** Runs an inspection between two inputs. The caller does not wait, even if the core is stuck. */
  void inspect(Runnable inspect) {
    queue.add(new QueuedItem(List.of(), inspect));
    LockSupport.unpark(ownThread);
  }

  /** Takes one turn on this thread if the lock is free. Call it after queueing inputs. */
  void work() {
    if (stopped || queue.isEmpty() || !turn.tryLock()) {
      return;
    }
    long before = wakeAt;
    try {
      takeTurn();
    } finally {
      turn.unlock();
    }
    // Check after the unlock, so that no input of a thread that failed to lock is missed.
    if (!queue.isEmpty() || wakeAt < before) {
      LockSupport.unpark(ownThread);
    }
  }

  /** Ends the loop after the current input. */
  void stop() {
    stopped = true;
    LockSupport.unpark(ownThread);
  }

  /** Serves timers and inputs that no other thread takes; returns once no turn can follow. */
  @Override
  public void run() {
    ownThread = Thread.currentThread();
    while (true) {
      turn.lock();
      try {
        // Under the lock, because another thread may still be in its turn.
        if (stopped) {
          return;
        }
        takeTurn();
      } finally {
        turn.unlock();
      }
      if (queue.isEmpty() && !stopped) {
        LockSupport.parkNanos(Math.min(SLEEP_NANOS_MAX, wakeAt - clock.getAsLong()));
      }
    }
  }

  private void takeTurn() {
    try {
      if (queue.isEmpty()) {
        tickIfDue();
      }
      int inputs = 0;
      while (inputs < TURN_INPUTS_MAX && !stopped && !queue.isEmpty()) {
        QueuedItem item = queue.remove();
        take(item);
        inputs += Math.max(1, item.inputs().size());
        // After every input, so that timers do not starve under load.
        tickIfDue();
      }
      handler.endTurn();
    } catch (RuntimeException | Error e) {
      stopped = true;
      handler.failed(e);
    }
  }

  private void tickIfDue() {
    long now = clock.getAsLong();
    if (now >= wakeAt && !stopped) {
      step(new Input.Tick(), now);
    }
  }

  private void take(QueuedItem item) {
    if (item.inspect() != null) {
      item.inspect().run();
      return;
    }
    item.inputs().forEach(this::take);
  }

  private void take(Input input) {
    if (input.kind() == Input.Kind.RECEIVED) {
      peerInputs.decrementAndGet();
    }
    if (input instanceof Input.Durable durable) {
      gate.release(durable.upTo()).forEach(this::leave);
    }
    // Read after the input left the queue, so that timers notice if it had to wait.
    step(input, clock.getAsLong());
  }

  private void step(Input input, long now) {
    for (Output output : core.step(input, now)) {
      switch (output.kind()) {
        case PERSIST -> handler.persist((Output.Persist) output);
        case SEND -> leaveAfter(((Output.Send) output).afterTicket(), output);
        case ANSWER -> leaveAfter(((Output.Answer) output).afterTicket(), output);
        case ANSWER_EVENTUAL -> leaveAfter(((Output.EventualAnswer) output).afterTicket(), output);
        case DROP_LOG -> handler.dropLog((Output.DropLog) output);
        case WAKE_AT -> wakeAt = ((Output.WakeAt) output).nanos();
      }
    }
  }

  private void leaveAfter(long ticket, Output output) {
    if (gate.mayLeave(ticket)) {
      leave(output);
    } else {
      gate.hold(ticket, output);
    }
  }

  private void leave(Output output) {
    if (output instanceof Output.Send send) {
      handler.send(send);
    } else if (output instanceof Output.Answer answer) {
      handler.answer(answer);
    } else if (output instanceof Output.EventualAnswer answer) {
      handler.answer(answer);
    }
  }
}
