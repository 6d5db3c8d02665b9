package dev.ordeal.check.invariant;

import dev.ordeal.history.Call;
import dev.ordeal.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Turns the calls of Jepsen's and Maelstrom's kafka workload into those of {@link Logs}. There, a
 * call is a list of steps: {@code [:send log message]}, which returns {@code [:send log [offset
 * message]]}, and {@code [:poll]}, which returns {@code [:poll {log [[offset message]]}]}.
 *
 * <p>Such a poll names no offsets. It goes on where the last one of its process ended, unless
 * something in between may have moved the consumer.
 */
final class JepsenKafka {
  private static final Set<String> WITH_STEPS = Set.of("send", "poll", "txn");

  private final List<Call> retold = new ArrayList<>();

  /** For each process, the offset of each log from which it polls next, where that is known. */
  private final Map<Integer, Map<Object, Long>> positions = new HashMap<>();

  /** Whether brokers hand out the logs, and so can move a consumer between any two calls. */
  private final boolean subscribes;

  private JepsenKafka(List<Call> calls) {
    subscribes = calls.stream().anyMatch(call -> call.operation().f().equals("subscribe"));
    calls.forEach(this::add);
  }

  /** Returns a call for each step; calls without steps stay as they are. */
  static List<Call> retold(List<Call> calls) {
    return new JepsenKafka(calls).retold;
  }

  private void add(Call call) {
    boolean ok = call.outcome() == Call.Outcome.OK;
    if (subscribes || !ok || call.operation().f().equals("assign")) {
      positions.remove(call.process());
    }
    if (!WITH_STEPS.contains(call.operation().f()) || !areSteps(call.operation().value())) {
      retold.add(call);
      return;
    }
    if (ok && !areSteps(call.result())) {
      throw Wording.wrong(call, "its steps, each with its result");
    }
    for (Object each : (List<?>) (ok ? call.result() : call.operation().value())) {
      List<?> step = (List<?>) each;
      if (is(step, "send")) {
        retold.add(send(call, step));
      } else if (ok) {
        retold.add(poll(call, step));
      }
    }
  }

  private static boolean areSteps(Object value) {
    return value instanceof List<?> steps
        && !steps.isEmpty()
        && steps.stream()
            .allMatch(each ->
                each instanceof List<?> step
                    && (is(step, "poll") || (is(step, "send") && step.size() == 3)));
  }

  private static boolean is(List<?> step, String f) {
    return !step.isEmpty() && (f.equals(step.get(0)) || (":" + f).equals(step.get(0)));
  }

  private static Call send(Call call, List<?> step) {
    String log = String.valueOf(step.get(1));
    Object offset = null;
    Object message = step.get(2);
    if (call.outcome() == Call.Outcome.OK && message instanceof List<?> pair && pair.size() == 2) {
      offset = pair.get(0);
      message = pair.get(1);
    }
    Operation send = new Operation("send", call.operation().key(), Arrays.asList(log, message));
    Call sent = Retold.as(call, send, Arrays.asList(log, offset, message));
    // Without an offset, no poll can be said to have passed the message.
    return call.outcome() == Call.Outcome.OK && offset == null ? sent.withUnknownOutcome() : sent;
  }

  private Call poll(Call call, List<?> step) {
    Object result = step.size() < 2 || step.get(1) == null ? Map.of() : step.get(1);
    Map<Object, Long> next = positions.computeIfAbsent(call.process(), any -> new HashMap<>());
    Map<Object, Long> from = new HashMap<>();
    if (result instanceof Map<?, ?> logs) {
      logs.forEach((log, messages) -> {
        if (messages instanceof List<?> pairs && !pairs.isEmpty()) {
          from.put(log, next.getOrDefault(log, offset(call, pairs.get(0))));
          next.put(log, offset(call, pairs.get(pairs.size() - 1)) + 1);
        }
      });
    }
    return Retold.as(call, new Operation("poll", call.operation().key(), from), result);
  }

  private static long offset(Call poll, Object pair) {
    if (pair instanceof List<?> both && both.size() == 2 && both.get(0) instanceof Long offset) {
      return offset;
    }
    throw Wording.wrong(poll, "pairs of an offset and a message for each log");
  }
}
