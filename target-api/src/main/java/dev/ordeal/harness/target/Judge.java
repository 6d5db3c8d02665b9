package dev.ordeal.harness.target;

/** What drives a trial, and decides its verdict. */
public enum Judge {
  CLIENTS("register", "Then all nodes come back, and each reads what was written."),
  TEST_COMMANDS(
      TestCommandsTarget.NAME,
      "All nodes come back at the end, and before an eventually_ or finally_ command."),
  TESTS(
      TestCommandsTarget.NAME,
      "The tests must pass before the first step, and again once all services are back.");

  private final String workload;
  private final String ending;

  Judge(String workload, String ending) {
    this.workload = workload;
    this.ending = ending;
  }

  public static Judge of(Target target) {
    if (TestSuite.of(target).isPresent()) {
      return TESTS;
    }
    return TargetAbilities.of(target).has(TestCommandsTarget.class) ? TEST_COMMANDS : CLIENTS;
  }

  public boolean hasClients() {
    return this == CLIENTS;
  }

  /** Returns the workload of a scenario that names none. */
  public String workload() {
    return workload;
  }

  /** Says what follows the last step of a scenario. */
  public String ending() {
    return ending;
  }
}
