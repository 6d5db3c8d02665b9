package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.overlaps.TestRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** One user's way through a flow. It sends nothing by itself, and is not thread-safe. */
public final class FlowRun {
  private static final long POLL_NANOS = 50_000_000L;

  /**
   * A step that is over.
   *
   * @param request its first and its last try
   * @param nanos how long the last try took
   */
  public record Taken(
      Step step, TestRequest request, Optional<Answer> answer, Fit fit, long nanos) {
    /** Describes the answer without any of its values. */
    public String words() {
      return step.name().words()
          + answer
              .map(each ->
                  " got "
                      + each.status()
                      + (each.status() == step.expected().recorded().status()
                          ? " without its usual content"
                          : ""))
              .orElse(" got no answer");
    }
  }

  private final Flow flow;
  private final Users users;
  private final boolean hasSharedLogin;
  private final Deque<Step> rest;
  private final Map<Variable, String> values;
  private final List<Taken> taken = new ArrayList<>();
  private final List<Exchange> tries = new ArrayList<>();
  private boolean waitsAtEachRead;

  FlowRun(Flow flow, Users users, Optional<Map<Variable, String>> login) {
    this.flow = flow;
    this.users = users;
    hasSharedLogin = login.isPresent();
    values = new HashMap<>(login.orElse(Map.of()));
    rest = new ArrayDeque<>(flow.steps());
    rest.removeIf(step -> hasSharedLogin && flow.beginning().contains(step.number()));
  }

  /** Has it find out which reads must be waited for. */
  FlowRun waitingAtEachRead() {
    waitsAtEachRead = true;
    return this;
  }

  /** Returns the next step. One that lacks a value from an earlier answer is left out. */
  public Optional<Step> next() {
    while (!rest.isEmpty()
        && rest.peek()
            .uses()
            .anyMatch(
                each -> each.origin() == Variable.Origin.ANSWER && !values.containsKey(each))) {
      rest.remove();
    }
    return Optional.ofNullable(rest.peek());
  }

  /** Returns the request of the next step. It has the same bytes each time. */
  public Exchange request(long nowNanos) {
    return next()
        .orElseThrow()
        .filled(each -> values.computeIfAbsent(each, users::invent), nowNanos);
  }

  /** Hears the answer to a {@link #request}. Returns nothing if that read is to be sent again. */
  public Optional<Taken> hear(Exchange request, Optional<Answer> answer, long nowNanos) {
    Step step = rest.element();
    tries.add(request);
    Fit fit = answer.map(each -> fitOf(step, each)).orElse(Fit.UNLIKE);
    boolean mayCome =
        answer.filter(each -> !each.isServerError()).isPresent()
            && (fit == Fit.LACKING || (fit != Fit.USUAL && (step.waits() || waitsAtEachRead)));
    if (step.isRead()
        && mayCome
        && nowNanos - tries.getFirst().beganNanos() < step.expected().patienceNanos()) {
      return Optional.empty();
    }
    taken.add(
        new Taken(
            rest.remove(),
            new TestRequest(step.name(), step.isRead(), tries.getFirst(), request),
            answer,
            fit,
            nowNanos - request.beganNanos()));
    tries.clear();
    if (hasLostLogin()) {
      users.forget(flow);
    } else if (flow.beginning().contains(step.number())
        && rest.stream().noneMatch(each -> flow.beginning().contains(each.number()))
        && hasWorked()) {
      users.share(flow, values);
    }
    return Optional.of(taken.getLast());
  }

  private Fit fitOf(Step step, Answer answer) {
    if (step.expected().fitOf(answer, step.isRead(), values) == Fit.UNLIKE) {
      return Fit.UNLIKE;
    }
    step.gives()
        .forEach((variable, locator) ->
            locator.find(answer).ifPresent(value -> values.put(variable, value)));
    return hasValuesOf(step) ? step.expected().fitOf(answer, step.isRead(), values) : Fit.LACKING;
  }

  boolean hasValuesOf(Step step) {
    return values.keySet().containsAll(step.gives().keySet());
  }

  /** Returns whether the last step was refused, perhaps because the shared login has ended. */
  public boolean hasLostLogin() {
    return hasSharedLogin
        && taken.getLast().fit() == Fit.UNLIKE
        && taken.getLast().answer().filter(each -> !each.isServerError()).isPresent();
  }

  /** Sends the next step, and again while its usual answer may still come. */
  public Taken take(Client client) {
    while (true) {
      Exchange request = request(client.now());
      Optional<Answer> answer = client.send(request);
      Optional<Taken> done = hear(request, answer, client.now());
      if (done.isPresent()) {
        return done.get();
      }
      client.pause(POLL_NANOS * Math.min(10, tries.size()));
    }
  }

  /** Takes steps while the next one passes a test, and all so far have worked. */
  public void advance(Client client, Predicate<Step> mayTake) {
    while (hasWorked() && next().filter(mayTake).isPresent()) {
      take(client);
    }
  }

  /**
   * Begins a second user who will send the next step too, for the same record. It has the values of
   * this one, except for those of its own steps.
   */
  public Optional<FlowRun> rival() {
    return next()
        .flatMap(write -> Rival.of(flow, write))
        .map(own -> {
          Map<Variable, String> shared = new HashMap<>(values);
          own.steps()
              .forEach(step -> shared.keySet().removeIf(each -> each.step() == step.number()));
          return users.resume(own, shared);
        });
  }

  public Flow flow() {
    return flow;
  }

  /** Takes the remaining steps, and returns the one at which it has stopped for a worse answer. */
  public Optional<Taken> finish(Client client, Fit least) {
    while (next().isPresent()) {
      Taken step = take(client);
      if (!step.fit().isAtLeast(least)) {
        return Optional.of(step);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether each answer so far was usual, apart from numbers that other users may change.
   */
  public boolean hasWorked() {
    return taken.stream().allMatch(each -> each.fit().isAtLeast(Fit.OTHER_NUMBERS));
  }

  public List<Taken> taken() {
    return List.copyOf(taken);
  }

  Map<Variable, String> values() {
    return values;
  }
}
