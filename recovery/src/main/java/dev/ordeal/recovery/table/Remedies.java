package dev.ordeal.recovery.table;

import dev.ordeal.environments.RealStack;
import dev.ordeal.recovery.TrafficNote;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.cells.TrafficMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Chooses what to change when the tests fail without a fault. Until the first fault nothing is
 * lost, so the stack may start again for each remedy in turn. A table that has had faults begins
 * again only once, and so with milder traffic and one copy at once.
 */
final class Remedies {
  /**
   * A change.
   *
   * @param proof if the tests may be flaky, the note that follows once they have kept passing alone
   */
  record Remedy(Setup setup, Optional<String> proof) {}

  private final RealStack.Copies copies;
  private final Consumer<Command> output;
  private boolean hasBegunAgain;

  Remedies(RealStack.Copies copies, Consumer<Command> output) {
    this.copies = copies;
    this.output = output;
  }

  /**
   * Returns the remedy, if one is left.
   *
   * @param milder the next milder traffic, if any request was repeated
   */
  Optional<Remedy> find(
      Setup setup,
      RecoveryResult unfit,
      Optional<TrafficMode> milder,
      boolean wasAmongCopies,
      boolean hadFaults) {
    if (hadFaults && hasBegunAgain) {
      return Optional.empty();
    }
    hasBegunAgain |= hadFaults;
    Optional<? extends RealStack> withJobs =
        setup.stack().withNewJobs(unfit.details().jobs(), this::note);
    if (withJobs.isPresent()) {
      return Optional.of(new Remedy(setup.with(withJobs.get()), Optional.empty()));
    }
    boolean isFlaky = unfit.otherCause() == OtherCause.FLAKY_TESTS;
    Optional<TrafficMode> traffic =
        milder
            .filter(any -> unfit.outcome() == Outcome.UNUSABLE_TESTS)
            .map(mode -> isFlaky ? TrafficMode.TESTS : mode);
    // Only tests on the host could pass because they reach another copy.
    boolean mayBeCopies =
        wasAmongCopies
            && !(unfit.otherCause() == OtherCause.TRAFFIC && traffic.isPresent())
            && (unfit.outcome() != Outcome.CANNOT_FAIL
                || setup.stack().suite().orElseThrow().usesHost());
    if (traffic.isEmpty() && !mayBeCopies) {
      return Optional.of(new Remedy(setup.alone(), Optional.empty()))
          .filter(any -> !isFlaky && copies.runAlone())
          .map(remedy ->
              alone(
                  remedy,
                  "the tests may need a container_name, which only one copy can have: "
                      + unfit.words()));
    }
    Setup next = traffic.map(setup::with).orElse(setup);
    if (isFlaky) {
      return Optional.of(ruleOutFlakes(mayBeCopies ? next.alone() : next, setup));
    }
    traffic.ifPresent(mode -> noteLowered(mode, unfit));
    Remedy lowered = new Remedy(next, Optional.empty());
    return Optional.of(
        mayBeCopies
            ? alone(
                lowered,
                "the tests were unreliable while other copies ran. They may keep state on this machine that is valid for only one copy, or the machine may be too small: "
                    + unfit.words())
            : lowered);
  }

  /** A single failure blames nothing until the tests have run without traffic and other copies. */
  private Remedy ruleOutFlakes(Setup next, Setup before) {
    if (next.isAlone()) {
      copies.runAlone();
    }
    output.accept(
        new Command.Say(
            "the tests failed once without any fault, so Ordeal runs them alone on a fresh stack to see whether they are flaky"));
    List<String> changes = new ArrayList<>();
    if (next.isAlone() && !before.isAlone()) {
      changes.add("uses one copy of the stack");
    }
    if (next.traffic() != before.traffic()) {
      changes.add("repeats no request");
    }
    return new Remedy(
        next,
        Optional.of(
            "the tests failed once without any fault, but kept passing when they ran alone. So Ordeal "
                + String.join(" and ", changes)));
  }

  private void noteLowered(TrafficMode mode, RecoveryResult unfit) {
    String why = "the tests were unreliable while Ordeal repeated their requests: " + unfit.words();
    note(
        mode == TrafficMode.READS
            ? "Ordeal begins again and repeats only reads, since " + why
            : TrafficNote.ofTests(why).words());
  }

  private Remedy alone(Remedy remedy, String why) {
    copies.runAlone();
    note(Room.oneCopy(why));
    return new Remedy(remedy.setup().alone(), remedy.proof());
  }

  private void note(String words) {
    output.accept(new Command.Note(words));
  }
}
