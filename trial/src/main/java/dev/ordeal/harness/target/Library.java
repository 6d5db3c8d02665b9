package dev.ordeal.harness.target;

import java.util.Optional;

/**
 * A library that a project must add itself, such as the client of a system. A target that needs one
 * returns {@link #missing} from {@link Target#refusal(String)}.
 *
 * <p>This type is API.
 *
 * @param coordinates what to add, as Maven names it
 * @param className one of its classes
 */
public record Library(String coordinates, String className) {

  /**
   * Returns one line that names the dependency to add; empty if it is on the class path.
   *
   * @param user what needs it, such as {@code target redis}
   */
  public Optional<String> missing(String user) {
    return isIn(Library.class.getClassLoader())
            || isIn(Thread.currentThread().getContextClassLoader())
        ? Optional.empty()
        : Optional.of(
            user
                + " needs a library that is not on the class path: add the dependency "
                + coordinates);
  }

  private boolean isIn(ClassLoader loader) {
    return loader != null && loader.getResource(className.replace('.', '/') + ".class") != null;
  }
}
