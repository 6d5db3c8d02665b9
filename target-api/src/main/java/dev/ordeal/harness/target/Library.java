package dev.ordeal.harness.target;

import dev.ordeal.targetapi.maven.FetchedLibraries;
import java.util.Optional;

/**
 * A library that a project must add itself, such as the client of a system. A target that needs one
 * returns {@link #missing} from {@link Target#refusal(String)}.
 *
 * @param coordinates what to add, as Maven names it
 * @param className one of its classes
 */
public record Library(String coordinates, String className) {

  /**
   * Returns one line that names the dependency to add; empty if it is on the class path. The
   * runnable jar fetches it first.
   *
   * @param user what needs it, such as {@code target redis}
   */
  public Optional<String> missing(String user) {
    if (isIn(Library.class.getClassLoader())
        || isIn(Thread.currentThread().getContextClassLoader())) {
      return Optional.empty();
    }
    if (FetchedLibraries.isPossible()) {
      return FetchedLibraries.fetch(coordinates, className)
          .map(why -> "%s needs %s, which cannot be fetched: %s".formatted(user, coordinates, why));
    }
    return Optional.of(
        user + " needs a library that is not on the class path: add the dependency " + coordinates);
  }

  private boolean isIn(ClassLoader loader) {
    return loader != null && loader.getResource(className.replace('.', '/') + ".class") != null;
  }
}
