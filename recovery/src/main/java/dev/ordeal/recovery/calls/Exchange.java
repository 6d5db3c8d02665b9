package dev.ordeal.recovery.calls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.targetapi.request.HttpMessage;
import java.io.ByteArrayOutputStream;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** A request of the tests and its answer, as far as they have come. Thread-safe. */
public final class Exchange implements CallTaps.Observer {
  /** A request of this size may be longer than what the taps report. */
  private static final int LONGEST_RESENT = 200 << 10;

  private final Call.Request request;
  private final String service;
  private final int port;
  private final long beganNanos;
  private final AtomicLong freeBytes;
  private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
  private final ByteArrayOutputStream answer = new ByteArrayOutputStream();

  /** The service that received the request, and each service that was called on its behalf. */
  private final Set<String> services = new HashSet<>();

  private Optional<Answer> parsed = Optional.empty();
  private boolean isWhole;
  private boolean hasEnded;
  private boolean isClosed;
  private volatile boolean isResent;

  /**
   * Begins one.
   *
   * @param isRepeatable false if the request is not plain HTTP, or must not be sent twice
   * @param freeBytes what all exchanges of its run may still keep
   */
  Exchange(
      Call.Request request,
      String service,
      int port,
      long beganNanos,
      boolean isRepeatable,
      AtomicLong freeBytes) {
    this.beganNanos = beganNanos;
    this.request = request;
    this.service = service;
    this.port = port;
    this.freeBytes = freeBytes;
    isWhole = isRepeatable;
    services.add(service);
  }

  /** Returns an exchange for the same request, which has not been sent yet. */
  Exchange again(long nanos, AtomicLong free) {
    Exchange again = new Exchange(request, service, port, nanos, /* isRepeatable= */ false, free);
    again.isResent = true;
    return again;
  }

  /**
   * Returns an exchange of the same name and service, for other bytes that are still to be sent.
   */
  public Exchange with(byte[] bytes, long nanos) {
    Exchange other =
        new Exchange(
            request,
            service,
            port,
            nanos,
            /* isRepeatable= */ true,
            new AtomicLong(4L * Answer.MOST_BYTES));
    other.sent(bytes);
    return other;
  }

  /** Returns an exchange for a further try of the same bytes. */
  public Exchange retry(long nanos) {
    return with(bytes(), nanos);
  }

  /** Returns whether it is a further copy of a request. */
  public boolean isResent() {
    return isResent;
  }

  byte[] bytes() {
    return sent.toByteArray();
  }

  int port() {
    return port;
  }

  public String service() {
    return service;
  }

  /** Returns the words and numbers of the request's path and body, and of its answer. */
  public Set<String> tokens() {
    String text = sent.toString(ISO_8859_1);
    Set<String> all = new HashSet<>(Answer.tokensOf(text.lines().findFirst().orElse("")));
    all.addAll(Answer.tokensOf(text.substring(Math.max(0, text.indexOf("\r\n\r\n")))));
    answer().map(Answer::tokens).ifPresent(all::addAll);
    return all;
  }

  /** Returns the request's first line and its headers, each with its line break. */
  public synchronized String head() {
    String text = sent.toString(ISO_8859_1);
    int end = text.indexOf("\r\n\r\n");
    return end < 0 ? "" : text.substring(0, end + 2);
  }

  /** Returns its first line. */
  public String line() {
    return head().lines().findFirst().orElse("");
  }

  /** Returns the last part of its path. */
  public String lastSegment() {
    return line().replaceFirst("/?(?:[?#]\\S*)? HTTP.*", "").replaceFirst(".*/", "");
  }

  /** Returns the request's body, with a character for each byte. */
  public synchronized String body() {
    return message().map(HttpMessage::body).orElse("");
  }

  /** Returns whether all of the request has been recorded. */
  public synchronized boolean isSent() {
    return message().filter(HttpMessage::isWhole).isPresent();
  }

  private Optional<HttpMessage> message() {
    return HttpMessage.request(sent.toString(ISO_8859_1));
  }

  public long beganNanos() {
    return beganNanos;
  }

  public Call.Request request() {
    return request;
  }

  public boolean isRead() {
    return request.name().startsWith("GET ") || request.name().startsWith("HEAD ");
  }

  public synchronized boolean isRepeatable() {
    return isWhole && sent.size() < LONGEST_RESENT;
  }

  /** Returns whether its service has begun to answer it, or has closed its connection. */
  public synchronized boolean hasEnded() {
    return hasEnded;
  }

  public synchronized Optional<Answer> answer() {
    parsed = parsed.or(() -> Answer.of(answer.toByteArray()));
    return parsed;
  }

  synchronized Set<String> services() {
    return Set.copyOf(services);
  }

  synchronized boolean involves(String caller) {
    return services.contains(caller);
  }

  synchronized void involve(String dependency) {
    services.add(dependency);
  }

  @Override
  public synchronized void sent(byte[] bytes) {
    if (freeBytes.addAndGet(-bytes.length) >= 0) {
      sent.writeBytes(bytes);
    } else {
      isWhole = false;
    }
  }

  @Override
  public synchronized void answered(byte[] bytes) {
    hasEnded |= !Answer.isInterim(bytes);
    parsed = Optional.empty();
    if (freeBytes.addAndGet(-bytes.length) >= 0) {
      answer.writeBytes(bytes);
    }
  }

  @Override
  public synchronized void closed(boolean byCaller) {
    hasEnded |= !byCaller;
    isClosed |= !byCaller;
  }

  /** Returns whether no more of its answer is to come. */
  public synchronized boolean isComplete() {
    return isClosed || answer().filter(Answer::isWhole).isPresent();
  }
}
