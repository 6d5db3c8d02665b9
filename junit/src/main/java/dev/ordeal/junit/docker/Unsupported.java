package dev.ordeal.junit.docker;

/** Names something that Docker would do, and that the simulation cannot. */
final class Unsupported extends Exception {
  private static final long serialVersionUID = 1;

  Unsupported(String what) {
    super(what + " cannot be simulated: leave it out, or keep this test a plain @Test.");
  }
}
