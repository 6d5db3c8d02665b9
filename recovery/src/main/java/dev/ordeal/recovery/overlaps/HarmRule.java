package dev.ordeal.recovery.overlaps;

import dev.ordeal.recovery.overlaps.Harm.Kind;
import dev.ordeal.recovery.overlaps.Reading.Result;
import dev.ordeal.recovery.overlaps.RunAnswers.Answered;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether an order of requests explains the answers to an overlap. Every application has
 * harmless differences, so the answers to the overlapping requests count only by their results and
 * ids. Their values count in the requests that follow.
 *
 * @param plain the runs without a copy
 * @param varying the values that change from run to run
 */
public record HarmRule(Overlapped seen, OverlapMap map, Order plain, Set<Order.Field> varying) {
  private static final Pattern ID =
      Pattern.compile("(?:.*[._])?(?:[a-z]*ids?|\\w*I[dD]s?|key|slug|url|Location)(?:\\[\\])?");

  /** A write that changes nothing may or may not raise these. */
  private static final Pattern VERSION =
      Pattern.compile("(?i).*(?:version|revision|\\b_?rev|etag)");

  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,9}(?:\\.\\d+)?");

  /** Returns the harm that is left if the best of these orders is taken as the explanation. */
  public Optional<Harm> judge(List<Order> orders) {
    List<List<Harm>> all = orders.stream().map(this::against).toList();
    if (isAsWithoutCopy() || all.stream().anyMatch(List::isEmpty)) {
      return Optional.empty();
    }
    Comparator<Harm> byKind = Comparator.comparing(Harm::kind);
    return all.stream()
        .sorted(Comparator.comparingInt(List::size))
        .map(some -> Collections.min(some, byKind))
        .max(byKind);
  }

  /** Returns whether the copy is a read or was refused, and the tests have not noticed it. */
  public boolean isAsWithoutCopy() {
    return (seen.copy().is(Result.REFUSAL)
            || (isRead(seen.step().request()) && seen.copy().is(Result.SUCCESS)))
        && ofTests(plain).isEmpty();
  }

  /**
   * Returns the harms that this order does not explain. A request that it never reached is not
   * compared.
   */
  public List<Harm> against(Order order) {
    if (order.runs().stream().anyMatch(run -> run.copy().isEmpty())) {
      return List.of();
    }
    List<Harm> harms = new ArrayList<>();
    order.readingOfCopy().flatMap(alone -> ofResult(seen.copy(), alone)).ifPresent(harms::add);
    harms.addAll(ofTwins(order));
    harms.addAll(ofTests(order));
    return harms;
  }

  private boolean isRead(Call.Request name) {
    return map.find(name).filter(each -> !each.isRead()).isEmpty();
  }

  private List<Harm> ofTests(Order order) {
    List<Harm> harms = new ArrayList<>();
    boolean hasConflict =
        seen.later().stream().anyMatch(each -> each.reading().isRateLimit())
            || (seen.copy().is(Result.REFUSAL)
                && !isRead(seen.step().request())
                && hasSucceeded(order.readingOfCopy()));
    boolean isSameSoFar = true;
    for (Answered each : seen.during()) {
      Optional<Reading> alone = order.reading(each.name());
      alone.flatMap(other -> ofResult(each, other)).ifPresent(harms::add);
      hasConflict |=
          !each.is(Result.SUCCESS)
              && !isRead(each.name())
              && hasSucceeded(plain.reading(each.name()))
              && hasSucceeded(alone);
      isSameSoFar &=
          alone
              .filter(other ->
                  other.words().equals(each.reading().words())
                      && changes(each, other).findAny().isEmpty())
              .isPresent();
    }
    if (hasConflict) {
      return harms; // After an honest refusal or a rate limit, the rest cannot be compared.
    }
    for (Answered each : seen.later()) {
      order.reading(each.name()).ifPresent(alone -> harms.addAll(ofLater(each, alone)));
    }
    if (harms.isEmpty()
        && isSameSoFar
        && !seen.later().isEmpty()
        && seen.answers().failure().isPresent()
        && order.alwaysPasses()) {
      harms.add(
          new Harm(
              kindOfWrongData(),
              seen.later().get(seen.later().size() - 1).name(),
              Optional.empty(),
              Optional.empty()));
    }
    return harms;
  }

  private static boolean hasSucceeded(Optional<Reading> reading) {
    return reading.filter(each -> each.result() == Result.SUCCESS).isPresent();
  }

  /** Compares the results of a request that has overlapped another. */
  private Optional<Harm> ofResult(Answered got, Reading alone) {
    // A call that has queued behind the held reply may have timed out, which is Ordeal's doing.
    if (got.is(Result.SERVER_ERROR)
        && alone.result() != Result.SERVER_ERROR
        && !seen.sharesConnection()) {
      return Optional.of(byResult(Kind.SERVER_ERROR, got, alone));
    }
    return Optional.of(byResult(Kind.ACCEPTED_TWICE, got, alone))
        .filter(any -> got.is(Result.SUCCESS) && alone.result() != Result.SUCCESS)
        .filter(any ->
            map.find(got.name()).filter(each -> !each.isRead() && !each.isDeletion()).isPresent())
        .filter(any ->
            seen.copy().is(Result.SUCCESS)
                && seen.during().stream()
                    .findFirst()
                    .filter(other -> other.is(Result.SUCCESS))
                    .isPresent());
  }

  private static String resultWords(Answered got, Reading alone) {
    return "%s got %s; one at a time, %s"
        .formatted(got.name().words(), got.reading().words(), alone.words());
  }

  private Harm byResult(Kind kind, Answered got, Reading alone) {
    return new Harm(
        kind,
        got.name(),
        Optional.empty(),
        Optional.of(resultWords(got, alone))
            .filter(any -> seen.step().isLate() || !got.name().equals(seen.step().request())));
  }

  /** Compares what a write and its copy say of each other, where both have succeeded. */
  private List<Harm> ofTwins(Order order) {
    Call.Request name = seen.step().request();
    Optional<Reading> original = seen.answers().find(name).map(Answered::reading);
    Reading copy = seen.copy().reading();
    if (isRead(name)
        || seen.step().isLate()
        || !Stream.of(original, Optional.of(copy), order.reading(name), order.readingOfCopy())
            .allMatch(HarmRule::hasSucceeded)) {
      return List.of();
    }
    List<Harm> harms = new ArrayList<>();
    for (String path : copy.values().keySet()) {
      boolean isSame = copy.value(path).equals(original.orElseThrow().value(path));
      List<Boolean> areSameAlone =
          order.runs().stream()
              .map(run ->
                  run.copy()
                      .orElseThrow()
                      .reading()
                      .value(path)
                      .equals(run.find(name).orElseThrow().reading().value(path)))
              .toList();
      if (areSameAlone.contains(isSame)) {
        continue;
      }
      if (!isSame && ID.matcher(path).matches() && varying.contains(new Order.Field(name, path))) {
        harms.add(
            byValue(
                Kind.ACCEPTED_TWICE,
                name,
                path,
                "the two answers differ in %s; one at a time, they name the same".formatted(path)));
      } else if (isSame && isLostCount(path, order)) {
        harms.add(
            byValue(
                Kind.LOST_UPDATE,
                name,
                path,
                "both answers have the same %s; one at a time, the second has another"
                    .formatted(path)));
      }
    }
    return harms;
  }

  /**
   * Two answers may also have the same number if both have read it after both have written. That is
   * ruled out if the copy had not written yet, or if the number is the one of a single write.
   */
  private boolean isLostCount(String path, Order order) {
    Call.Request name = seen.step().request();
    List<String> value = seen.copy().reading().value(path);
    boolean countsChangedRows =
        value.equals(List.of("1"))
            && Stream.of(order.reading(name), order.readingOfCopy())
                .anyMatch(each -> each.orElseThrow().value(path).equals(List.of("0")));
    return isNumber(value)
        && !countsChangedRows
        && seen.waiting().isEmpty()
        && (varying.contains(new Order.Field(name, path))
            ? !ID.matcher(path).matches()
                && seen.callsUntilHeld().stream().allMatch(CallRole::cannotWrite)
            : isAsPlain(name, path, value));
  }

  private static boolean isNumber(List<String> value) {
    return value.size() == 1 && NUMBER.matcher(value.get(0)).matches();
  }

  private boolean isAsPlain(Call.Request name, String path, List<String> value) {
    return plain.reading(name).filter(each -> each.value(path).equals(value)).isPresent();
  }

  private static Harm byValue(Kind kind, Call.Request request, String path, String words) {
    return new Harm(kind, request, Optional.of(path), Optional.of(words));
  }

  /** Compares the answers to a request that has come after the overlap. */
  private List<Harm> ofLater(Answered got, Reading alone) {
    if (!got.is(alone.result())) {
      String words = resultWords(got, alone);
      Kind kind =
          switch (got.reading().result()) {
            case SERVER_ERROR -> Kind.SERVER_ERROR;
            case SUCCESS -> seen.step().isTwin() ? kindOfWrongData() : Kind.BACK_FROM_DELETION;
            case REFUSAL -> kindOfWrongData();
          };
      return List.of(new Harm(kind, got.name(), Optional.empty(), Optional.of(words)));
    }
    return changes(got, alone).map(path -> ofValue(got, alone, path)).toList();
  }

  private Stream<String> changes(Answered got, Reading alone) {
    return got.reading()
        .differences(alone)
        .filter(path ->
            !varying.contains(new Order.Field(got.name(), path))
                && !VERSION.matcher(path).matches());
  }

  /** Only numbers and flags are quoted, since any other value may be a secret. */
  private Harm ofValue(Answered got, Reading alone, String path) {
    List<String> value = got.reading().value(path);
    boolean isPublic =
        Secrets.maskedName(path).equals(path)
            && Stream.of(value, alone.value(path))
                .allMatch(each ->
                    each.size() == 1
                        && each.get(0).matches("-?\\d{1,5}(?:\\.\\d{1,2})?|true|false|null"));
    // One at a time, the second of two twins has changed nothing, and now it has moved a count.
    boolean isDoneTwice =
        seen.step().isTwin()
            && !isRead(seen.step().request())
            && isAsPlain(got.name(), path, alone.value(path))
            && isNumber(value)
            && !value.equals(List.of("0"));
    return byValue(
        isDoneTwice ? Kind.ACCEPTED_TWICE : kindOfWrongData(),
        got.name(),
        path,
        isPublic
            ? "in the answer to %s, %s is %s; one at a time, %s"
                .formatted(got.name().words(), path, value.get(0), alone.value(path).get(0))
            : "in the answer to %s, %s is not what any order gives"
                .formatted(got.name().words(), path));
  }

  private Kind kindOfWrongData() {
    return isRead(seen.step().request()) ? Kind.OLD_DATA : Kind.LOST_UPDATE;
  }
}
