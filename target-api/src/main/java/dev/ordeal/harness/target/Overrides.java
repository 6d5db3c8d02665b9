package dev.ordeal.harness.target;

/** Tells which of two forms of a method a target implements. */
final class Overrides {
  private Overrides() {}

  /** Returns whether the target has left the default of this interface in place. */
  static boolean inherits(Object target, Class<?> from, String method, Class<?>... parameters) {
    try {
      return target.getClass().getMethod(method, parameters).getDeclaringClass().equals(from);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(target.getClass().getName() + " must implement Target", e);
    }
  }
}
