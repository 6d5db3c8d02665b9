package dev.ordeal.recovery.table;

import dev.ordeal.environments.RealStack;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How many copies can run.
 *
 * @param starts how many of them may start at a time
 * @param limit says what limits them, if that is not the user's choice
 */
public record Room(int copies, int starts, Optional<String> limit) {
  public static String oneCopy(String why) {
    return "Ordeal uses one copy of the stack, since " + why;
  }

  /** Measures the first copy, which can take seconds. */
  static Room measure(Command.Measure asked, RealStack.Copies copies) throws IOException {
    OptionalInt chosen = asked.setup().copies();
    if (asked.setup().isAlone() || copies.obstacle().isPresent()) {
      return one(copies.obstacle().filter(any -> !asked.setup().isAlone()));
    }
    if (copies.keepsClients()) {
      return one(
          Optional.of(
              "a program on this machine stays connected to the stack between two runs of the tests"));
    }
    if (chosen.isPresent()) {
      return new Room(
          chosen.getAsInt(), Runtime.getRuntime().availableProcessors(), Optional.empty());
    }
    RealStack.Fit fit = copies.fit();
    return fit.obstacle().isPresent()
        ? one(fit.obstacle())
        : new Room(fit.copies(), fit.starts(), Optional.empty());
  }

  private static Room one(Optional<String> why) {
    return new Room(1, 1, why.map(Room::oneCopy));
  }
}
