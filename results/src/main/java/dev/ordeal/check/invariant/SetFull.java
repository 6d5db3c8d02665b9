package dev.ordeal.check.invariant;

import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.anomaly.Anomaly.Involved;
import dev.ordeal.check.anomaly.Observed;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.check.invariant.SetElements.Element;
import dev.ordeal.history.Call;
import dev.ordeal.model.Action;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a set loses no element, like Jepsen's checker of the same name. It compares the
 * elements of {@code add} with the results of {@code read}, which returns the whole set.
 *
 * <p>An element is known once its add was acknowledged or a read returned it. The element is lost
 * if the last read that began after this does not return it; if another node returned it at the
 * same time, the replica is only stale, which is invalid too. The element is late if an earlier one
 * of these reads does not return it but the last one does; the verdict mentions late elements and
 * stays valid. An element that a read returns twice, or that no operation added, is invalid.
 */
final class SetFull implements Invariant<SetElements> {
  @Override
  public String name() {
    return "set-full";
  }

  @Override
  public String asks() {
    return "what was added to a set is in the reads that follow, once, and nothing else";
  }

  @Override
  public SetElements count(List<Call> calls) {
    return new SetElements(calls);
  }

  /** The elements of all sets together. */
  private static final class Sum {
    private final List<Element> lost = new ArrayList<>();
    private final List<Element> stale = new ArrayList<>();
    private long acknowledged;
    private long known;
    private long read;
    private long late;
    private long latestNanos;

    Sum(List<SetElements> sets) {
      for (SetElements set : sets) {
        set.elements().forEach(this::add);
      }
    }

    private void add(Element element) {
      acknowledged += element.isAcknowledged() ? 1 : 0;
      known += element.isKnown() ? 1 : 0;
      read += element.isAcknowledged() && element.isRead() ? 1 : 0;
      late += element.lateNanos() > 0 ? 1 : 0;
      latestNanos = Math.max(latestNanos, element.lateNanos());
      if (element.isLost()) {
        (element.stillReturnedBy().isPresent() ? stale : lost).add(element);
      }
    }
  }

  @Override
  public Finding conclude(List<SetElements> sets) {
    Sum sum = new Sum(sets);
    List<Finding> wrong = new ArrayList<>();
    if (!sum.lost.isEmpty()) {
      wrong.add(lost(sum, sets.size()));
    }
    if (!sum.stale.isEmpty()) {
      wrong.add(stale(sum.stale));
    }
    for (SetElements set : sets) {
      addOdd("element never added", set.unexpected(), wrong);
      addOdd("duplicate element", set.twice(), wrong);
    }
    if (!wrong.isEmpty()) {
      return together(wrong);
    }
    long unread = sets.stream().filter(set -> !set.isReadAtAll()).count();
    return unread > 0
        ? Finding.unknown("No read succeeded" + Wording.onKeys(unread, sets.size()) + ".")
        : Finding.valid(valid(sum, sets.size()));
  }

  private static void addOdd(String kind, Map<Object, Call> elements, List<Finding> wrong) {
    boolean duplicate = kind.startsWith("duplicate");
    for (Map.Entry<Object, Call> element : elements.entrySet()) {
      Call read = element.getValue();
      String value = Action.inWords(element.getKey());
      String sentence =
          Observed.who(read)
              + " returned "
              + value
              + (duplicate ? " twice" : "")
              + " in a read of "
              + Observed.object(read, "set")
              + " "
              + Phrases.at(read)
              + (duplicate ? "" : ", but " + value + " had not been added");
      wrong.add(Finding.invalid(Anomaly.of(kind, sentence, new Involved("wrong", read)), ""));
    }
  }

  /** Combines findings: the sentences of the first one, and the number of the others by kind. */
  private static Finding together(List<Finding> wrong) {
    Finding first = wrong.get(0);
    List<Involved> involved = new ArrayList<>();
    wrong.forEach(finding -> involved.addAll(finding.anomaly().involved()));
    Anomaly anomaly = new Anomaly(first.anomaly().kind(), first.anomaly().headline(), involved);
    String more = first.words().substring(first.anomaly().headline().length()).strip();
    Set<String> others = new LinkedHashSet<>();
    for (Finding finding : wrong.subList(1, wrong.size())) {
      others.add(finding.anomaly().kind());
    }
    List<String> counted = new ArrayList<>();
    for (String kind : others) {
      long count =
          wrong.stream().skip(1).filter(each -> each.anomaly().kind().equals(kind)).count();
      counted.add(kind + " (" + Phrases.number(count) + ")");
    }
    String also = counted.isEmpty() ? "" : "Also found: " + String.join(", ", counted) + ".";
    return Finding.invalid(anomaly, (more + " " + also).strip());
  }

  private static Finding lost(Sum sum, int sets) {
    List<Involved> involved = new ArrayList<>();
    sum.lost.forEach(element -> involved.add(new Involved("lost", element.add())));
    Set<Call> reads = new LinkedHashSet<>();
    sum.lost.forEach(element -> reads.add(element.missingFrom()));
    reads.forEach(read -> involved.add(new Involved("read without it", read)));
    boolean allAcknowledged = sum.lost.stream().allMatch(Element::isAcknowledged);
    String share =
        Phrases.number(sum.lost.size())
            + " of "
            + (allAcknowledged
                ? Phrases.count(sum.acknowledged, "acknowledged element")
                : Phrases.count(sum.known, "element") + " that were acknowledged or read");
    if (sum.lost.size() == 1) {
      return Finding.invalid(
          Anomaly.of("lost element", one(sum.lost.get(0)), involved), "That is " + share + ".");
    }
    long hit = sum.lost.stream().map(element -> element.add().operation().key()).distinct().count();
    String where = sets == 1 ? "" : " of " + hit + " of " + Phrases.count(sets, "set");
    return Finding.invalid(
        Anomaly.of("lost elements", share + " are missing from the last reads" + where, involved),
        Wording.elements(
            sum.lost.stream().map(Element::add).toList(),
            sum.lost.stream().map(Element::shownBy).toList(),
            allAcknowledged ? "acknowledged" : "acknowledged or read"));
  }

  private static Finding stale(List<Element> elements) {
    Element first = elements.getFirst();
    Call present = first.stillReturnedBy().orElseThrow();
    Call missing = first.missingFrom();
    return Finding.invalid(
        Anomaly.of(
            Anomaly.STALE_REPLICA,
            "%s returned %s in its last read of %s, but %s did not; Ordeal watched until %s it was %s"
                .formatted(
                    Observed.who(present),
                    Action.inWords(first.add().operation().value()),
                    Observed.object(missing, "set"),
                    Observed.who(missing),
                    Phrases.after(first.shownBy(), missing),
                    first.isAcknowledged() ? "added" : "first read"),
            new Involved("missing", first.add()),
            new Involved("read with it", present),
            new Involved("read without it", missing)),
        elements.size() == 1
            ? ""
            : "That holds for " + Phrases.count(elements.size(), "element") + ".");
  }

  private static String one(Element element) {
    Call known = element.shownBy();
    Call missing = element.missingFrom();
    String value = Action.inWords(element.add().operation().value());
    return value
        + (element.isAcknowledged() ? " was added to " : " was read from ")
        + Observed.object(known, "set")
        + " "
        + Wording.atAndThrough(known)
        + ", but the read "
        + Phrases.at(missing)
        + " did not return it";
  }

  private static String valid(Sum sum, int sets) {
    String of = sets == 1 ? "" : " of " + Phrases.count(sets, "set");
    String all = Phrases.number(sum.acknowledged) + " acknowledged elements" + of + " were read";
    return "No element lost: "
        + (sum.read == sum.acknowledged
            ? "all " + all + "."
            : Phrases.number(sum.read)
                + " of "
                + all
                + "; the others were acknowledged after the last read began.")
        + (sum.late == 0
            ? ""
            : " "
                + Phrases.count(sum.late, "element")
                + " appeared late, up to "
                + Phrases.duration(sum.latestNanos)
                + " after the acknowledgement.");
  }
}
