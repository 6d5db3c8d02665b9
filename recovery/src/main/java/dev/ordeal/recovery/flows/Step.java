package dev.ordeal.recovery.flows;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.overlaps.TestRequest;
import dev.ordeal.runner.walk.Call;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A request of the tests that Ordeal has learned to send with values of its own. Immutable. */
public final class Step {
  /** The three parts of a request in HTTP/1, without the headers of its framing. */
  record Request(Template line, Template headers, Template body) {}

  /**
   * Where a request leads.
   *
   * @param servers the services that work on it from its beginning to its end
   * @param reached all services that it leads to; empty where Ordeal sees no calls
   */
  public record Route(Set<String> servers, Optional<Set<String>> reached) {}

  private static final int FIRST_ERROR = 400;

  private final int number;
  private final TestRequest recorded;
  private final Request request;
  private final Map<Variable, Locator> gives;
  private final Expectation expected;
  private final Route route;

  /** Creates the step that has this number in its run. */
  Step(
      int number,
      TestRequest recorded,
      Request request,
      Map<Variable, Locator> gives,
      Expectation expected,
      Route route) {
    this.number = number;
    this.recorded = recorded;
    this.request = request;
    this.gives = gives;
    this.expected = expected;
    this.route = route;
  }

  Step expecting(Expectation other) {
    return new Step(number, recorded, request, gives, other, route);
  }

  /** Returns it with the values that the tests have sent, which only their copy knows. */
  Step asRecorded() {
    UnaryOperator<Template> fixed = part -> Template.of(part.filled(Variable::recorded));
    return new Step(
        number,
        recorded,
        new Request(
            fixed.apply(request.line), fixed.apply(request.headers), fixed.apply(request.body)),
        Map.of(),
        expected,
        route);
  }

  public int number() {
    return number;
  }

  public Call.Request name() {
    return recorded.name();
  }

  /** Returns its name as for a call, which counts each poll and has no operation. */
  public Call.Request requestOfRun() {
    return recorded.first().request();
  }

  public boolean isRead() {
    return recorded.isRead();
  }

  public Route route() {
    return route;
  }

  /** Returns whether its usual answer may take a while to come about. */
  public boolean waits() {
    return expected.waits();
  }

  /** Returns whether an answer is the kind that the tests have got, whatever values it shows. */
  public boolean accepts(Answer answer) {
    return expected.fitOf(answer, isRead(), Map.of()) != Fit.UNLIKE;
  }

  boolean isRefused() {
    return expected.recorded().status() >= FIRST_ERROR;
  }

  TestRequest recorded() {
    return recorded;
  }

  Expectation expected() {
    return expected;
  }

  Map<Variable, Locator> gives() {
    return gives;
  }

  Stream<Variable> uses() {
    return Stream.concat(subjects(), credentials());
  }

  /** Returns the variables of its address and its body. Those of its headers only name its user. */
  Stream<Variable> subjects() {
    return Stream.concat(request.line.variables(), request.body.variables());
  }

  Exchange filled(Function<Variable, String> values, long nowNanos) {
    String body = request.body.filled(values);
    String length =
        body.isEmpty() && recorded.first().isRead()
            ? ""
            : "Content-Length: " + body.length() + "\r\n";
    String headers = BasicCredentials.encoded(request.headers.filled(values));
    return recorded
        .first()
        .with(
            (request.line.filled(values) + headers + length + "\r\n" + body).getBytes(ISO_8859_1),
            nowNanos);
  }

  /** Returns the variables of its headers. */
  Stream<Variable> credentials() {
    return request.headers.variables();
  }
}
