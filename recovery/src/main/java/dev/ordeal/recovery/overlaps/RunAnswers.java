package dev.ordeal.recovery.overlaps;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.runner.walk.Call;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * What one run of a flow has got.
 *
 * @param tests its requests that have been answered, in their order
 * @param copy the copy of one of them, if that has been sent
 * @param failure describes its first answer of another kind than usual
 */
public record RunAnswers(List<Answered> tests, Optional<Answered> copy, Optional<String> failure) {
  /** A request with its answer, and the calls that it has caused. */
  public record Answered(Call.Request name, Reading reading, List<Call> calls) {
    boolean is(Reading.Result result) {
      return reading.result() == result;
    }
  }

  /** A request of the tests, and the exchange of its copy. */
  public record SentCopy(TestRequest original, Exchange exchange) {}

  /** Reads the requests of a run that has ended, beside those of a run that has passed. */
  public static RunAnswers of(
      RecordedRun run,
      List<TestRequest> requests,
      Optional<SentCopy> copy,
      Optional<String> failure,
      List<TestRequest> usual) {
    Map<String, String> texts = Reading.textsOf(requests);
    Map<Call.Request, Answer> ofWrites = new HashMap<>();
    usual.stream()
        .filter(each -> !each.isRead())
        .forEach(
            each -> each.last().answer().ifPresent(answer -> ofWrites.put(each.name(), answer)));
    BiFunction<TestRequest, Exchange, Answered> read =
        (request, exchange) ->
            new Answered(
                request.name(),
                Reading.of(
                    exchange.answer(), Optional.ofNullable(ofWrites.get(request.name())), texts),
                run.answeredCalls(exchange));
    return new RunAnswers(
        requests.stream()
            .filter(each -> each.last().hasEnded())
            .map(each -> read.apply(each, each.last()))
            .toList(),
        copy.map(sent -> read.apply(sent.original(), sent.exchange())),
        failure);
  }

  Optional<Answered> find(Call.Request name) {
    return tests.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** Returns the requests from one up to another, or up to the last if the tests ended sooner. */
  List<Answered> span(Call.Request from, Call.Request to) {
    return tests.subList(0, tests.size() - after(to).size()).stream()
        .dropWhile(each -> !each.name().equals(from))
        .toList();
  }

  List<Answered> after(Call.Request name) {
    return tests.stream().dropWhile(each -> !each.name().equals(name)).skip(1).toList();
  }

  /** Returns the refusal of a request or of its copy, unless both were refused. */
  public Optional<Reading> refusalOfOneTwin(Call.Request name) {
    List<Answered> refused =
        Stream.concat(find(name).stream(), copy.stream())
            .filter(each -> each.is(Reading.Result.REFUSAL))
            .toList();
    return refused.stream().map(Answered::reading).filter(any -> refused.size() == 1).findFirst();
  }

  public boolean hasServerError() {
    return Stream.concat(tests.stream(), copy.stream())
        .anyMatch(each -> each.is(Reading.Result.SERVER_ERROR));
  }
}
