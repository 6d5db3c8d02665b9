package dev.ordeal.environments;

import dev.ordeal.environments.egress.Egress;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.nemesis.Evidence;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * A deployment of a stack, in whose containers test commands can run. All methods are called in the
 * thread of the trial's loop.
 */
public interface Containers {
  /** The folder in each container to which the Antithesis SDKs write. */
  String SDK_FOLDER = "/.ordeal-sdk";

  String SDK_FILE = "sdk.jsonl";

  /** How much of the end of a real program's output is kept. A list of items can be long. */
  int OUTPUT_CHARS = 1 << 24;

  /** How many of the last lines of a container are searched for evidence. */
  int LOG_LINES = 50_000;

  /** Returns the variables that make every process write to {@link #SDK_FILE} in a folder. */
  static Map<String, String> sdkVariables(String folder) {
    return new TreeMap<>(
        Map.of(
            "ANTITHESIS_OUTPUT_DIR",
            folder,
            "ANTITHESIS_SDK_LOCAL_OUTPUT",
            folder + "/" + SDK_FILE));
  }

  /** Returns all containers, nodes or not, with the replicas of a service in their order. */
  List<Container> containers();

  /** Whether a container runs, and if not, whether its restart policy will start it. */
  enum Life {
    RUNNING,
    RESTARTING,
    STOPPED
  }

  /**
   * The present state of a container.
   *
   * @param upNanos the time since its last start
   * @param exitCode how its last process ended; meaningless while it runs
   * @param crashes describes each time that it has ended by itself with an error
   * @param isHealthy whether it has a health check, and the latest one has passed
   * @param unready says why some of its pods get no requests
   */
  record Status(
      String service,
      Life life,
      long upNanos,
      int exitCode,
      List<String> crashes,
      boolean isHealthy,
      Optional<String> unready) {
    /** Creates the state of a container outside of Kubernetes. */
    public Status(
        String service,
        Life life,
        long upNanos,
        int exitCode,
        List<String> crashes,
        boolean isHealthy) {
      this(service, life, upNanos, exitCode, crashes, isHealthy, Optional.empty());
    }
  }

  /** A running container whose health check does not pass. */
  record Unhealthy(String service, boolean isStarting) {}

  /** Returns the containers that Docker calls starting or unhealthy. */
  default List<Unhealthy> unhealthy() {
    return List.of();
  }

  /** Returns the states of the {@link #containers}, in their order. */
  List<Status> statuses();

  /** Starts a command on this machine, from which only real containers can be reached. */
  default Execution runOnHost(List<String> command) {
    throw new UnsupportedOperationException("a command on the host needs Docker");
  }

  /** Cuts or delays the connections from commands on this machine to a node's published ports. */
  default void hinderHost(String node, boolean isCut, long delayNanos) {}

  /**
   * Returns the taps of this stack.
   *
   * @param tests the service whose calls are requests of the tests
   */
  default CallTaps taps(Optional<String> tests) {
    throw new UnsupportedOperationException("breaking a call needs Docker");
  }

  /** Returns the way out of a real copy of a stack. */
  default Optional<Egress> egress() {
    return Optional.empty();
  }

  /** Opens a way to these services that outlasts their faults. All of them must run. */
  default RequestSender sender(Set<String> services) throws EnvironmentException {
    throw new UnsupportedOperationException("sending requests again needs Docker");
  }

  /**
   * Starts a stack that has not run yet, and kills a service or job at one of its calls.
   *
   * @param call its number among the calls to the services that it depends on, from 1
   */
  default InterruptedStart interruptStart(String service, int call) {
    throw needsCompose();
  }

  /**
   * Says how a recovery may differ on Docker.
   *
   * @param isLong whether its faults lasted long enough for work to pile up
   */
  default List<String> caveats(boolean isLong) {
    return List.of();
  }

  /** Returns why a failure may not show on Docker. */
  default List<String> caveatsOfFailure() {
    return List.of();
  }

  /** Says which service a slow start is waiting for. */
  default Optional<String> slowest() {
    return Optional.empty();
  }

  /** Kills the containers of any service, at the end of a trial. */
  void killForGood(String service);

  /**
   * Gives services that were killed for good containers in which no program runs, but which tests
   * on the host can enter.
   */
  default void leaveIdle(List<String> services) {
    throw new UnsupportedOperationException("tests on the host need Docker");
  }

  /**
   * Says so if commands on the host have tried to start or stop the stack, or have removed a part
   * of it.
   *
   * @param isStarting whether the tests are in their first runs; a container that vanishes later is
   *     hardly their doing
   */
  default Optional<String> interference(boolean isStarting) {
    return Optional.empty();
  }

  /**
   * Replaces the container of a stopped node as Compose does, with the image of {@code upgrade-to}
   * if that is for it.
   *
   * @return the files that the old one had written outside of its volumes
   */
  default CompletionStage<List<String>> recreate(String node) {
    throw needsCompose();
  }

  /** Kills a node so that no peer hears of it. */
  default CompletionStage<Evidence> silentKill(String node) {
    throw needsCompose();
  }

  /**
   * A line of a container's output, which may hold secrets. Its time is that of the trial's loop.
   */
  record LogEntry(long nanos, String text) {}

  /** Returns what the containers of a service have printed. */
  List<LogEntry> log(String service);

  /** An established TCP connection, as one of its ends sees it. */
  record Socket(HostPort local, HostPort remote) {}

  /**
   * The network of a running container.
   *
   * @param attempts counts its tries to connect to each address, since some earlier time
   */
  record NetworkView(
      String service, List<String> addresses, List<Socket> sockets, Map<String, Long> attempts) {}

  /**
   * Looks at all containers whose network can be seen. From now on, it counts the attempts to reach
   * them and these addresses.
   */
  default List<NetworkView> traffic(List<String> formerAddresses) {
    return List.of();
  }

  /** Gives a stopped node an address that no container has had, and returns it. */
  default String move(String node) {
    throw needsCompose();
  }

  /** Resets a node's connections to other hosts, and returns how many there were. */
  default int resetConnections(String node) {
    throw needsCompose();
  }

  /** Sets whether a node's DNS queries get no answer. */
  default void dropLookUps(String node, boolean drops) {
    throw needsCompose();
  }

  /** Returns how many queries were dropped since that was last turned on. */
  default long droppedLookUps(String node) {
    throw needsCompose();
  }

  private static UnsupportedOperationException needsCompose() {
    return new UnsupportedOperationException("this needs a Compose file");
  }

  /** A container, across its restarts. */
  interface Container {
    String service();

    /** Returns its name as a node; empty if faults spare it. */
    Optional<String> node();

    /**
     * Returns the executable files and the symbolic links in the subfolders of a folder, as {@code
     * subfolder/name}; none if there is no such folder.
     */
    default List<String> executables(String folder) {
      throw needsCompose();
    }

    default boolean hasFile(String path) {
      throw needsCompose();
    }

    /** Returns whether other hosts can connect to this TCP port. */
    default boolean listens(int port) {
      throw needsCompose();
    }

    /** Starts a command with the container's user, variables and folder. */
    Execution run(List<String> command);

    /**
     * Returns the lines that its processes have written to {@link #SDK_FILE} since the last call.
     * Most SDKs truncate that file and write at their own offset, which must lose no line.
     */
    default List<String> newSdkLines() {
      throw needsCompose();
    }
  }

  /** A program that was started in a container. */
  interface Execution {
    /** Completes in any thread, and exceptionally only if the environment has failed. */
    CompletionStage<Exit> exit();

    /** Kills the program and the processes that it has started; {@link #exit} then completes. */
    void kill();

    /** Returns what a program that has not ended has printed, if that can be known. */
    default String outputSoFar() {
      return "";
    }
  }

  /**
   * How a program ended.
   *
   * @param code as a shell reports it; empty if the container did not run, or stopped first
   * @param output standard output and standard error, or their end
   */
  record Exit(OptionalInt code, String output) {}
}
