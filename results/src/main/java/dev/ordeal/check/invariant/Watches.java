package dev.ordeal.check.invariant;

import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.anomaly.Observed;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import dev.ordeal.model.Action;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A watch gets all changes in the range of revisions that it reports, each once and in order. It
 * may lag for any time. A change of unknown outcome is owed only once some watch has got it.
 */
final class Watches implements Invariant<Watches.Found> {
  /** How many changes the watches got, the nodes whose watches stayed behind, and what is wrong. */
  record Found(long delivered, List<String> behind, List<Anomaly> wrong) {}

  /** A change, and the call that showed it; a deletion has the value null. */
  private record Change(long revision, Object value, Call call) {
    String words() {
      return (value == null ? "the deletion" : "the value " + Action.inWords(value))
          + " at revision "
          + revision;
    }
  }

  private record Watch(Call call, long asked, long after, long upTo, List<Change> changes) {
    String node() {
      return Objects.requireNonNullElse(call.node(), "any node");
    }

    static Watch of(Call call) {
      if (!(call.operation().value() instanceof Long asked
          && call.result() instanceof Map<?, ?> result
          && result.get("after") instanceof Long after
          && result.get("up-to") instanceof Long upTo
          && result.get("changes") instanceof List<?> pairs)) {
        throw Wording.wrong(call, "an object with after, up-to and changes, for a given revision");
      }
      List<Change> changes = new ArrayList<>();
      for (Object each : pairs) {
        if (!(each instanceof List<?> pair
            && pair.size() == 2
            && pair.get(0) instanceof Long revision)) {
          throw Wording.wrong(call, "an object whose changes are pairs of a revision and a value");
        }
        changes.add(new Change(revision, pair.get(1), call));
      }
      return new Watch(call, asked, after, upTo, changes);
    }
  }

  @Override
  public String name() {
    return "watch";
  }

  @Override
  public String asks() {
    return "watches get changes in order, without gaps or repeats";
  }

  @Override
  public Found count(List<Call> calls) {
    List<Call> tried =
        calls.stream()
            .filter(call ->
                call.operation().f().equals("change") && call.outcome() != Call.Outcome.FAIL)
            .toList();
    List<Watch> watches =
        calls.stream()
            .filter(
                call -> call.operation().f().equals("watch") && call.outcome() == Call.Outcome.OK)
            .map(Watch::of)
            .toList();
    List<Change> made = tried.stream().flatMap(call -> acknowledged(call).stream()).toList();
    List<Change> delivered = watches.stream().flatMap(watch -> watch.changes.stream()).toList();

    List<Anomaly> wrong = new ArrayList<>();
    checkRevisions(made, wrong);
    NavigableMap<Long, Change> known = new TreeMap<>();
    for (Change change : Stream.concat(made.stream(), delivered.stream()).toList()) {
      Change first = known.putIfAbsent(change.revision, change);
      if (first != null && !Objects.equals(first.value, change.value)) {
        wrong.add(
            anomaly(
                "two changes at one revision",
                "%s had %s, but %s had %s"
                    .formatted(who(first.call), first.words(), who(change.call), change.words()),
                change.call,
                first.call));
      }
    }
    checkOrigins(known.values(), tried, wrong);
    watches.forEach(watch -> disorder(watch).or(() -> gap(watch, known)).ifPresent(wrong::add));
    return new Found(
        delivered.size(),
        made.isEmpty() ? List.of() : behind(watches, made.get(made.size() - 1)),
        wrong);
  }

  private static List<String> behind(List<Watch> watches, Change last) {
    Set<String> nodes = new TreeSet<>();
    watches.stream()
        .filter(watch -> watch.call.callIndex() > last.call.returnIndex())
        .forEach(watch -> nodes.add(watch.node()));
    watches.stream()
        .filter(watch -> watch.upTo >= last.revision)
        .forEach(watch -> nodes.remove(watch.node()));
    return List.copyOf(nodes);
  }

  private static Optional<Change> acknowledged(Call call) {
    if (call.indeterminate() || (call.operation().value() == null && call.result() == null)) {
      return Optional.empty();
    }
    if (!(call.result() instanceof Long revision)) {
      throw Wording.wrong(call, "its revision");
    }
    return Optional.of(new Change(revision, call.operation().value(), call));
  }

  /** The order of revisions must be that in which the changes were made. */
  private static void checkRevisions(List<Change> made, List<Anomaly> wrong) {
    Deque<Change> byReturn =
        new ArrayDeque<>(
            made.stream()
                .sorted(Comparator.comparingLong(each -> each.call.returnIndex()))
                .toList());
    NavigableMap<Long, Change> earlier = new TreeMap<>();
    for (Change change : made) {
      while (byReturn.element().call.returnIndex() < change.call.callIndex()) {
        earlier.put(byReturn.element().revision, byReturn.remove());
      }
      if (!earlier.isEmpty() && earlier.lastKey() >= change.revision) {
        Change last = earlier.lastEntry().getValue();
        wrong.add(
            anomaly(
                "revision went back",
                "%s acknowledged %s, after %s had acknowledged %s"
                    .formatted(who(change.call), change.words(), who(last.call), last.words()),
                change.call,
                last.call));
      }
    }
  }

  /** A change that only watches have seen needs a call of unknown outcome for itself. */
  private static void checkOrigins(
      Collection<Change> known, List<Call> tried, List<Anomaly> wrong) {
    Map<Object, Integer> unknown = new HashMap<>();
    tried.stream()
        .filter(Call::indeterminate)
        .forEach(call -> unknown.merge(call.operation().value(), 1, Integer::sum));
    for (Change change : known) {
      if (change.call.operation().f().equals("watch")
          && unknown.merge(change.value, -1, Integer::sum) < 0) {
        wrong.add(
            anomaly(
                "change never made",
                "a watch of %s got %s, which no client's change explains"
                    .formatted(who(change.call), change.words()),
                change.call));
      }
    }
  }

  private static Optional<Anomaly> disorder(Watch watch) {
    long last = Math.max(watch.asked, watch.after);
    Set<Long> seen = new HashSet<>();
    for (Change change : watch.changes) {
      boolean isNew = seen.add(change.revision) && change.revision > watch.asked;
      if (change.revision <= last) {
        return Optional.of(
            anomaly(
                isNew ? "change out of order" : "repeated change",
                "a watch of %s got %s, when it had reached revision %s"
                    .formatted(who(watch.call), change.words(), last),
                watch.call));
      }
      last = change.revision;
    }
    return watch.upTo < watch.after
        ? Optional.of(
            anomaly(
                "revision went back",
                "a watch of %s went from revision %s to %s"
                    .formatted(who(watch.call), watch.after, watch.upTo),
                watch.call))
        : Optional.empty();
  }

  private static Optional<Anomaly> gap(Watch watch, NavigableMap<Long, Change> known) {
    Set<Long> got = watch.changes.stream().map(Change::revision).collect(Collectors.toSet());
    long end = got.stream().reduce(watch.upTo, Math::max);
    return known.subMap(watch.after, false, end, true).values().stream()
        .filter(change -> !got.contains(change.revision))
        .findFirst()
        .map(missed ->
            anomaly(
                "missed change",
                "a watch of %s went from revision %s to %s without %s"
                    .formatted(who(watch.call), watch.after, end, missed.words()),
                watch.call,
                missed.call));
  }

  private static String who(Call call) {
    return Observed.who(call) + " " + Phrases.at(call);
  }

  private static Anomaly anomaly(String kind, String sentence, Call... calls) {
    return Anomaly.of(
        kind, sentence, Stream.of(calls).map(call -> new Anomaly.Involved("wrong", call)).toList());
  }

  @Override
  public Finding conclude(List<Found> keys) {
    Optional<Anomaly> wrong = keys.stream().flatMap(key -> key.wrong.stream()).findFirst();
    if (wrong.isPresent()) {
      return Finding.invalid(wrong.get(), "");
    }
    long delivered = keys.stream().mapToLong(Found::delivered).sum();
    if (delivered == 0) {
      return Finding.unknown("No watch got a change.");
    }
    List<String> behind = keys.stream().flatMap(key -> key.behind.stream()).distinct().toList();
    return behind.isEmpty()
        ? Finding.valid(
            "No change missed, repeated or out of order: watches got "
                + Phrases.count(delivered, "change")
                + ".")
        : Finding.unknown("No watch of " + String.join(" ", behind) + " got the last change.");
  }
}
