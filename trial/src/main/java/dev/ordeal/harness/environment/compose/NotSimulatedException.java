package dev.ordeal.harness.environment.compose;

/** Says what a Compose file has that only Docker can run. */
final class NotSimulatedException extends IllegalArgumentException {
  NotSimulatedException(String service, String what) {
    this("service " + service + " has " + what);
  }

  NotSimulatedException(String message) {
    super(message);
  }
}
