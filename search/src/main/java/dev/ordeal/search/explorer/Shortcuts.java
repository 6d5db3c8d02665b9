package dev.ordeal.search.explorer;

import dev.ordeal.environments.Shortcut;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.scenario.RunOutcome;
import dev.ordeal.runner.scenario.Scenario;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The shortcuts that a search still takes, and its run to compare next with one that takes none.
 * Thread-safe.
 */
public final class Shortcuts {
  /**
   * A comparison can cost as much as eight runs, and a search that fails needs none. So the first
   * waits for this many.
   */
  private static final int CHOICE = 32;

  private static final int COMPARE_EVERY = 200;

  /** A pass rests on valid runs. */
  private static final Comparator<Sample> MOST_RELEVANT =
      Comparator.comparing(Sample::isValid).thenComparingInt(sample -> sample.used().size());

  private static final Comparator<Sample> CHEAPEST =
      MOST_RELEVANT.thenComparingDouble(sample -> -price(sample));

  /** A shortcut can change only the code that a run has reached. */
  private final Comparator<Sample> mostTelling =
      MOST_RELEVANT.thenComparingDouble(sample -> uncomparedMessages(sample) / price(sample));

  private final BitSet comparedMessages = new BitSet();
  private final List<String> notes = new ArrayList<>();

  /** The shortcuts that were turned off, each with the trial that showed why. */
  private final Map<SearchShortcut, SeedPath> stopped = new EnumMap<>(SearchShortcut.class);

  private boolean hasPassedOnOwnJvms;

  /** The shortcuts that change how containers start, until a run has used them. */
  private final Set<Shortcut> untried = EnumSet.of(Shortcut.KEPT_DISKS, Shortcut.HOSTED_JAVA);

  private Optional<Sample> next = Optional.empty();
  private Optional<Sample> required = Optional.empty();
  private Optional<Sample> probe = Optional.empty();
  private final Set<Shortcut> compared = EnumSet.noneOf(Shortcut.class);

  /** The cheapest run for each shortcut that was used, but by no compared run. */
  private final Map<Shortcut, Sample> unchecked = new EnumMap<>(Shortcut.class);

  private int uncompared;
  private boolean hasSamples;
  private boolean isOutdated;

  /**
   * Returns whether a shortcut was turned off after runs had taken it, so that they prove nothing.
   */
  synchronized boolean isOutdated() {
    return isOutdated;
  }

  /** Returns whether a search without a finding must begin again; if so, it counts as begun. */
  public synchronized boolean beginsAgain() {
    if (!isOutdated) {
      return false;
    }
    forgetSamples();
    return true;
  }

  /** Forgets the runs so far, for a search that begins again. */
  public synchronized void forgetSamples() {
    isOutdated = false;
    probe = Optional.empty();
    hasSamples = false;
    next = Optional.empty();
    required = Optional.empty();
    compared.clear();
    unchecked.clear();
    uncompared = 0;
  }

  /** Returns a sentence for each shortcut that was turned off, or could not be checked in full. */
  public synchronized List<String> notes() {
    return List.copyOf(notes);
  }

  /** Returns the space with the world's shortcuts off, if they were turned off. */
  public synchronized ExplorationSpace applyTo(ExplorationSpace space) {
    Map<String, Object> off = new TreeMap<>();
    stopped.keySet().forEach(each -> off.putAll(each.off));
    return space.withWorld(off);
  }

  /** Returns a view of a simulator that keeps classes, unless that was turned off. */
  public synchronized TrialSimulator applyTo(TrialSimulator simulator) {
    return newClassesSince().isEmpty() ? simulator.keepingClasses() : simulator;
  }

  synchronized TrialPlan applyTo(TrialPlan plan) {
    TrialPlan rest = plan;
    for (SearchShortcut each : stopped.keySet()) {
      rest = each.without(rest);
    }
    return rest;
  }

  /** Returns a scenario without the world's shortcuts, if its run had none. */
  public static Scenario asIn(RunOutcome run, Scenario scenario) {
    return SearchShortcut.allowedBy(run.plan())
            .containsAll(SearchShortcut.allowedBy(scenario.plan()))
        ? scenario
        : scenario.with(run.plan());
  }

  /** Returns the trial whose two runs differed; all later ones load new classes. */
  synchronized Optional<SeedPath> newClassesSince() {
    return Optional.ofNullable(stopped.get(SearchShortcut.KEPT_CLASSES));
  }

  synchronized void stop(SearchShortcut shortcut, SeedPath path, SearchListener listener) {
    if (stopped.putIfAbsent(shortcut, path) == null) {
      // A setting of the world puts in doubt what the probe has learned too.
      isOutdated |= hasSamples || shortcut != SearchShortcut.KEPT_CLASSES;
      note(path, shortcut.whyStopped, listener);
    }
  }

  /** Returns the probe if it is this trial and has failed, so that it need not run again. */
  synchronized Optional<Sample> failedProbe(SeedPath path) {
    return probe.filter(
        run -> run.trial().path().equals(path) && run.outcome().failure().isPresent());
  }

  synchronized boolean hasPassedOnOwnJvms() {
    return hasPassedOnOwnJvms;
  }

  synchronized void passedOnOwnJvms(SeedPath path, SearchListener listener) {
    hasPassedOnOwnJvms = true;
    note(
        path,
        "also passed a short run on the image's own JVM; other trials ran Java on JDK 25",
        listener);
  }

  /**
   * Returns whether this is the first run on kept disks or with hosted Java, and has no verdict.
   */
  synchronized boolean doubtsStart(Sample sample) {
    boolean isFirst = untried.removeAll(sample.used());
    return isFirst && !sample.isValid() && sample.outcome().failure().isEmpty();
  }

  synchronized void note(SeedPath path, String words, SearchListener listener) {
    notes.add("Seed %s %s.".formatted(path, words));
    listener.note(path, words);
  }

  /** Takes in a run that counts without a comparison of its own. */
  synchronized void add(Sample sample) {
    // Another thread may have turned a shortcut off during this run.
    isOutdated |= stopped.keySet().stream().anyMatch(sample::took);
    hasSamples |= !sample.used().isEmpty();
    SeedPath.Kind kind = sample.trial().path().kind();
    if (kind == SeedPath.Kind.PROBE) {
      probe = Optional.of(sample);
    } else if (!sample.used().isEmpty()) {
      uncompared++;
      hasPassedOnOwnJvms |=
          kind == SeedPath.Kind.CELL
              && sample.isValid()
              && sample.hasUsed(Shortcut.TUNED_JAVA)
              && !sample.hasUsed(Shortcut.HOSTED_JAVA);
      if (sample.isValid() && !hasPassedOnOwnJvms) {
        compared.remove(Shortcut.HOSTED_JAVA);
      }
      next = Optional.of(BinaryOperator.maxBy(mostTelling).apply(sample, next.orElse(sample)));
      // The probe has a far larger budget than a trial, so it stands in only for a long walk.
      Sample cheapest =
          probe
              .filter(run ->
                  kind == SeedPath.Kind.LONG
                      && run.isValid()
                      && run.used().containsAll(sample.used()))
              .orElse(sample);
      sample
          .used()
          .forEach(each -> unchecked.merge(each, cheapest, BinaryOperator.maxBy(CHEAPEST)));
      unchecked.keySet().removeAll(compared);
    }
  }

  /** Reserves the next comparison for the best run so far; later runs cannot replace it. */
  public synchronized void requireOneSoFar() {
    required = next;
    next = Optional.empty();
  }

  /** Returns whether a run has used a shortcut that no run taken for a comparison has. */
  synchronized boolean hasUnchecked() {
    return !unchecked.isEmpty();
  }

  /** Takes the run to compare, if it is time for that. */
  synchronized Optional<Sample> due() {
    return uncompared >= (compared.isEmpty() ? CHOICE : COMPARE_EVERY) ? last() : Optional.empty();
  }

  /** Takes a run to compare before the search passes; there may be several. */
  synchronized Optional<Sample> last() {
    return take(required.or(() -> next)).or(this::cheapest);
  }

  /** Takes the cheapest run that checks a shortcut for the first time. */
  synchronized Optional<Sample> cheapest() {
    return take(unchecked.values().stream().max(CHEAPEST));
  }

  private Optional<Sample> take(Optional<Sample> chosen) {
    Optional<Sample> taken = chosen.filter(any -> !isOutdated);
    taken.ifPresent(sample -> {
      next = next.filter(any -> required.isPresent());
      required = Optional.empty();
      uncompared = 0;
      compared.addAll(sample.used());
      unchecked.keySet().removeAll(compared);
      comparedMessages.or(messages(sample));
    });
    return taken;
  }

  private int uncomparedMessages(Sample sample) {
    BitSet kinds = (BitSet) messages(sample).clone();
    kinds.andNot(comparedMessages);
    return kinds.cardinality();
  }

  /** Penalizes long runs, which are expensive to repeat: twice the length costs a fifth more. */
  private static double price(Sample sample) {
    return Math.pow(1.0 + sample.outcome().run().map(run -> run.trace().events()).orElse(0L), 0.25);
  }

  private static BitSet messages(Sample sample) {
    return sample.outcome().run().map(SimulatedTrial::footprint).orElseGet(BitSet::new);
  }
}
