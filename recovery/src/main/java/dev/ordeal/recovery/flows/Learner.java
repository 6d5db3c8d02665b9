package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.overlaps.TestRequest;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Turns the requests of a run of the tests into steps. It sends nothing. */
public final class Learner {
  private static final long SECOND = 1_000_000_000L;

  /** A read that comes this long after the request before it may have waited for an effect. */
  private static final long PAUSE_NANOS = SECOND / 20;

  private static final long LONGEST_PATIENCE_NANOS = 30 * SECOND;

  /** A browser sends these beside the requests that its tests are about. */
  private static final Pattern INCIDENTAL =
      Pattern.compile(
          "(?:HEAD|OPTIONS) |GET [^ ?]*\\.(?:m?js|css|png|jpe?g|gif|webp|svg|ico|woff2?|ttf|map)[ ?]");

  /** Ordeal frames each request itself, has no cache, and needs no compression. */
  private static final Pattern OMITTED_HEADER =
      Pattern.compile(
          "(?im)^(?:content-length|transfer-encoding|expect|accept-encoding|if-none-match|if-modified-since):.*\\R");

  /** The same second or minute may be in two runs by chance. */
  private static final Predicate<String> HAS_TIME =
      Pattern.compile("\\d:\\d\\d|\\d{4}-\\d\\d-\\d\\d").asPredicate();

  private static final int NOT_MODIFIED = 304;

  private final RecordedRun run;
  private final Vocabulary other;
  private final List<TestRequest> requests = new ArrayList<>();
  private final Map<Call.Request, String> leftOut = new LinkedHashMap<>();

  /**
   * Prepares to learn the later of two runs that have passed.
   *
   * @param earlier shows which values are constant
   */
  public Learner(RecordedRun earlier, RecordedRun later) {
    run = later;
    other = new Vocabulary(TestRequest.in(earlier));
    for (TestRequest each : TestRequest.in(later)) {
      Optional<Answer> answer = each.last().answer();
      if (INCIDENTAL.matcher(each.first().head()).lookingAt()
          || answer.filter(found -> found.status() == NOT_MODIFIED).isPresent()) {
        continue;
      }
      if (answer.isEmpty() || !each.first().isSent()) {
        leftOut.put(each.name(), "Ordeal has seen no answer to it");
      } else if (!other.has(each.name())) {
        leftOut.put(each.name(), "the tests do not send it in every run");
      } else {
        requests.add(each);
      }
    }
  }

  /** Returns the requests that can become no step, each with the reason. */
  Map<Call.Request, String> leftOut() {
    return leftOut;
  }

  /** Returns the steps, in which each user has its own version of some constants. */
  List<Step> steps(Set<String> fixedNames) {
    Variables variables = new Variables(other, fixedNames);
    List<Step.Request> templates = new ArrayList<>();
    for (TestRequest each : requests) {
      String head = each.first().head();
      int end = head.indexOf('\n') + 1;
      templates.add(
          variables.add(
              each,
              head.substring(0, end),
              BasicCredentials.opened(OMITTED_HEADER.matcher(head.substring(end)).replaceAll(""))));
    }
    return IntStream.range(0, requests.size())
        .mapToObj(number -> {
          TestRequest request = requests.get(number);
          return new Step(
              number,
              request,
              templates.get(number),
              variables.givenBy(number),
              expectation(number, variables.echoedBy(number)),
              new Step.Route(run.servers(request.first()), run.reachedBy(request.first())));
        })
        .toList();
  }

  private Expectation expectation(int number, Set<Variable> echoes) {
    TestRequest request = requests.get(number);
    Answer answer = request.last().answer().orElseThrow();
    long waitedNanos =
        request.last().beganNanos() - requests.get(Math.max(0, number - 1)).first().beganNanos();
    return new Expectation(
        answer,
        answer.pairs().stream()
            .filter(other.pairsOf(request.name())::contains)
            .filter(HAS_TIME.negate())
            .collect(Collectors.toSet()),
        echoes,
        request.isRead() && (!request.first().equals(request.last()) || waitedNanos >= PAUSE_NANOS),
        Math.min(LONGEST_PATIENCE_NANOS, SECOND + 3 * waitedNanos));
  }
}
