package dev.ordeal.recovery.check;

import dev.ordeal.recovery.BrokenCall;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.flows.Client;
import dev.ordeal.recovery.flows.Effect;
import dev.ordeal.recovery.flows.ReadBack;
import dev.ordeal.recovery.flows.Users;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep.BreakCall;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Has a user send a write again that has failed at a broken call. An application that carries a
 * request out only once when it is sent twice must do so then too.
 */
final class SecondTries {
  private static final long SECOND = 1_000_000_000L;

  /** A pool may hand out another broken connection before the write succeeds. */
  private static final int MOST_TRIES = 3;

  private static final Set<CallFault> WAYS =
      EnumSet.of(CallFault.DROP_CALL, CallFault.DROP_REPLY, CallFault.ANSWER_503);

  /** A fault of a write, whichever request of that name it was meant for. */
  private record Tried(ReadBack kind, Call call, CallFault way) {}

  private final RunningCopy copy;
  private final RunRecorder recorder;
  private final Users users;
  private final List<ReadBack> kinds;

  /** Whether each kind of write takes effect only once when it is sent twice. */
  private final Map<ReadBack, Boolean> promises = new HashMap<>();

  private final Set<Tried> sound = new HashSet<>();

  SecondTries(RunningCopy copy, RunRecorder recorder, Users users, List<ReadBack> kinds) {
    this.copy = copy;
    this.recorder = recorder;
    this.users = users;
    this.kinds = kinds;
  }

  /**
   * Breaks the call of a step again, and returns the harm if the user's second try then counts too.
   */
  Optional<BrokenCall.Harm> after(BreakCall step, Exchange failed) {
    if (!WAYS.contains(step.way())
        || step.call().request().isEmpty()
        || failed.answer().filter(Answer::isServerError).isEmpty()) {
      return Optional.empty();
    }
    Call call = step.call().at(Optional.empty(), step.call().number());
    return kinds.stream()
        .filter(kind -> kind.write().requestOfRun().name().equals(failed.request().name()))
        .map(kind -> new Tried(kind, call, step.way()))
        .filter(each -> !sound.contains(each) && makesPromise(each.kind()))
        .flatMap(each -> harmOf(each).stream())
        .findFirst();
  }

  private boolean makesPromise(ReadBack kind) {
    if (!promises.containsKey(kind)) {
      List<Answer> both = new ArrayList<>();
      Function<Exchange, Optional<Answer>> twice =
          write -> {
            Optional<Answer> first = plain().send(write);
            first.ifPresent(both::add);
            plain()
                .send(write.retry(copy.now()))
                .filter(each -> !each.isServerError())
                .ifPresent(both::add);
            return first;
          };
      effectOf(kind, twice)
          .ifPresent(effect ->
              promises.put(
                  kind,
                  effect.kind() == Effect.Kind.ONCE
                      && both.size() == 2
                      && !kind.nameTwoRecords(both.getFirst(), both.getLast())));
    }
    return promises.getOrDefault(kind, false);
  }

  private Optional<BrokenCall.Harm> harmOf(Tried fault) {
    Optional<Effect> doubled =
        effectOf(fault.kind(), write -> failAndRetry(write, fault))
            .filter(each -> each.kind() == Effect.Kind.TWICE);
    if (doubled.isEmpty()) {
      sound.add(fault);
    }
    return doubled.map(effect ->
        new BrokenCall.Harm(
            "%s takes effect twice if its user tries again after a call to %s has failed"
                .formatted(fault.kind().write().name().name(), fault.call().dependency()),
            "the user sent it again, and %s %s. Sent twice without a fault, it takes effect once"
                .formatted(effect.field().request().name(), effect.words()),
            Diagnosis.Symptom.A_RETRY_REPEATS_A_WRITE));
  }

  private Optional<Answer> failAndRetry(Exchange write, Tried fault) {
    Call target = fault.call().at(Optional.of(write.request()), fault.call().number());
    recorder.attach();
    RecordedRun run =
        recorder.listenToCalls(
            Optional.of(new RecordedRun.Fault(fault.way(), call -> call.is(target))));
    Optional<Answer> answer = new FlowClient(copy, recorder.resender(), run).send(write);
    recorder.end(run);
    if (run.hit().isEmpty() || answer.filter(Answer::isServerError).isEmpty()) {
      return Optional.empty();
    }
    for (int left = MOST_TRIES;
        left > 0 && answer.filter(Answer::isServerError).isPresent();
        left--) {
      answer = plain().send(write.retry(copy.now()));
    }
    return answer;
  }

  private FlowClient plain() {
    return FlowClient.unwatched(copy, recorder.resender());
  }

  /** Compares a user whose write is sent in some way with two whose writes are sent once. */
  private Optional<Effect> effectOf(ReadBack kind, Function<Exchange, Optional<Answer>> way) {
    FlowClient plain = plain();
    Client special =
        new Client() {
          @Override
          public Optional<Answer> send(Exchange request) {
            return request.request().equals(kind.write().requestOfRun())
                ? way.apply(request)
                : plain.send(request);
          }

          @Override
          public void pause(long nanos) {
            plain.pause(nanos);
          }

          @Override
          public long now() {
            return plain.now();
          }
        };
    List<ReadBack.Receipt> all =
        Stream.of(special, plain, plain)
            .map(each -> kind.write(users, each))
            .takeWhile(Optional::isPresent)
            .map(Optional::get)
            .toList();
    Optional<Effect> effect = Optional.empty();
    if (all.size() == 3) {
      // A second job may run later than the first.
      plain.pause(kind.isAwaited() ? SECOND : 0);
      effect =
          ReadBack.usual(all.subList(1, 3), plain)
              .flatMap(usual -> all.getFirst().read(plain).map(seen -> kind.effectIn(seen, usual)));
    }
    all.forEach(each -> each.cleanUp(users, plain));
    return effect;
  }
}
