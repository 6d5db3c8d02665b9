package dev.ordeal.environments.compose;

/** Says that a Compose file has nothing by which a recovery could be judged. */
public final class NoTestsException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final String service;

  NoTestsException(String service) {
    super(
        "--compose needs --target, or tests to judge by: name their service with --set tests=SERVICE, or give a command, as in --set 'tests=%s: curl -f localhost'"
            .formatted(service));
    this.service = service;
  }

  /** Returns the lines that would give the file a smoke test. */
  public String example() {
    return """
    services:
      tests:
        image: curlimages/curl
        command: curl -fsS --max-time 5 http://%s:PORT/
        depends_on: [%1$s]
        profiles: [tests]
    """
        .formatted(service);
  }
}
