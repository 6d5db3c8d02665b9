package dev.ordeal.recovery.calls;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A write that was answered as usual in spite of a broken call, and the later request at which the
 * tests have missed its effect. That request is sent again, since the effect may only be late.
 */
public final class MissedEffect {
  private static final Pattern TIME_OF_DAY = Pattern.compile("\\d:\\d\\d");

  /** Tests that leave more time between a write and a read may be sleeping on purpose. */
  private static final long AT_ONCE_NANOS = 190_000_000L;

  private final Exchange write;
  private final Exchange read;
  private final Answer missed;
  private final UsualAnswers usual;
  private final boolean lookedUsual;

  /** The answers to the read since then, at least a second apart. */
  private final List<Answer> later = new ArrayList<>();

  private MissedEffect(Exchange write, Exchange read, UsualAnswers usual) {
    this.write = write;
    this.read = read;
    this.usual = usual;
    missed = read.answer().orElseThrow();
    lookedUsual = !usual.isLacking(read.request(), missed);
  }

  /**
   * Looks at a run that has failed. It finds nothing if the tests have got an honest error, or have
   * read what they wrote.
   */
  public static Optional<MissedEffect> in(RecordedRun run, UsualAnswers usual) {
    List<Exchange> all = run.requests();
    return run.hit()
        .flatMap(hit -> writeOf(hit, all))
        .filter(write -> !write.isRead() && write.isRepeatable() && usual.isUsual(write))
        .filter(write -> write.answer().filter(Answer::isRead).isPresent())
        .flatMap(write ->
            readAmong(all.subList(all.indexOf(write) + 1, all.size()), usual)
                .filter(read -> read.isRepeatable() && read.answer().isPresent())
                .map(read -> new MissedEffect(write, read, usual)))
        .filter(effect -> !effect.lookedUsual || !effect.showsWrite(effect.missed));
  }

  /** A call that belongs to no request may do the work of the last write. */
  private static Optional<Exchange> writeOf(RecordedRun.Hit hit, List<Exchange> all) {
    return hit.call()
        .cause()
        .or(() -> last(all.stream().limit(hit.requests()).filter(each -> !each.isRead()).toList()));
  }

  /**
   * Returns the first request with an unusual answer. An old value looks as usual as the new one,
   * so otherwise it is the last read.
   */
  private static Optional<Exchange> readAmong(List<Exchange> later, UsualAnswers usual) {
    List<Exchange> known = later.stream().filter(each -> usual.knows(each.request())).toList();
    List<Exchange> unusual = known.stream().filter(each -> !usual.isUsual(each)).toList();
    if (!unusual.isEmpty()) {
      return Optional.of(unusual.get(0));
    }
    return later.stream().allMatch(Exchange::isRepeatable)
        ? last(known.stream().filter(Exchange::isRead).toList()).or(() -> last(known))
        : Optional.empty();
  }

  private static Optional<Exchange> last(List<Exchange> some) {
    return some.stream().reduce((earlier, next) -> next);
  }

  private boolean showsWrite(Answer answer) {
    return usual.missingValues(write, read.request(), answer).stream()
        .anyMatch(count -> count <= 0);
  }

  /**
   * Returns whether the read lacks what was written. Otherwise it looks as it always does, and the
   * tests may have failed for another reason, such as a limit of latency.
   */
  public boolean isEvident() {
    return !lookedUsual
        || (missed.isRead() && usual.missingValues(write, read.request(), missed).isPresent());
  }

  /** Returns whether the tests have sent the read just after the write, and only once. */
  public boolean isExpectedAtOnce(RecordedRun run) {
    return usual.quickestNanos(write.request(), read.request()) < AT_ONCE_NANOS
        && run.requests().stream()
            .filter(each -> each.beganNanos() >= write.beganNanos())
            .noneMatch(each -> !each.equals(read) && each.line().equals(read.line()));
  }

  public Exchange write() {
    return write;
  }

  public Exchange read() {
    return read;
  }

  /** Returns whether the read has failed for a reason that is likely to pass with the fault. */
  public boolean mayBeOutage() {
    return missed.isServerError();
  }

  /** Hears what the read has got when it was sent again. */
  public void add(Answer answer) {
    // Only the first and the last two are compared.
    if (later.size() > 2) {
      later.remove(1);
    }
    later.add(answer);
  }

  /** Returns whether the read was answered twice, and nothing says that the effect has come. */
  public boolean persists() {
    return later.size() >= 2 && !isExplained();
  }

  /**
   * Returns whether the latest answers show the effect, or another error than the tests have got.
   */
  public boolean isExplained() {
    if (later.isEmpty()) {
      return false;
    }
    Answer now = later.get(later.size() - 1);
    if (lookedUsual) {
      return now.status() == missed.status()
          && (showsWrite(now) || (later.size() >= 2 && hasOtherValues()));
    }
    return now.status() != missed.status()
        || usual.isUsual(read.request(), now)
        || !now.words().equals(missed.words());
  }

  /** A token that differs between two answers in a row, such as a nonce, says nothing. */
  private boolean hasOtherValues() {
    Set<String> before = values(later.get(later.size() - 2));
    Set<String> now = values(later.get(later.size() - 1));
    Set<String> gone = values(missed);
    gone.retainAll(values(later.get(0)));
    gone.addAll(missed.words());
    gone.removeAll(before);
    gone.removeAll(now);
    now.retainAll(before);
    return !gone.isEmpty() || !values(missed).containsAll(now);
  }

  private static Set<String> values(Answer answer) {
    return answer.tokens().stream()
        .filter(TIME_OF_DAY.asPredicate().negate())
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Says what the read has got, without any of its values. */
  public String words() {
    return "%s got %s%s"
        .formatted(
            read.request().words(),
            missed.status(),
            lookedUsual
                ? isEvident() ? " without the written value" : " as usual"
                : missed.status() >= 300 ? "" : " without its usual content");
  }
}
