package dev.ordeal.harness.environment.docker;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.github.dockerjava.api.DockerClient;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.log.Log;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.DockerDesktopClientProviderStrategy;
import org.testcontainers.dockerclient.EnvironmentAndSystemPropertyClientProviderStrategy;
import org.testcontainers.dockerclient.NpipeSocketClientProviderStrategy;
import org.testcontainers.dockerclient.RootlessDockerClientProviderStrategy;
import org.testcontainers.dockerclient.TestcontainersHostPropertyClientProviderStrategy;
import org.testcontainers.dockerclient.UnixSocketClientProviderStrategy;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * Finds this machine's container engine the way Testcontainers does: {@code DOCKER_HOST}, its own
 * properties, the usual sockets, rootless Docker and Docker Desktop.
 *
 * <p>Testcontainers is used for the search only. Its reaper is not started: the environment labels
 * everything it creates, and finds and removes it by these labels.
 */
final class DockerEngine {
  /**
   * Leaves a busy machine time to load the client's classes. Only an engine that hangs uses it up:
   * a missing one is noticed at once.
   */
  private static final Duration SEARCH_LIMIT = Duration.ofSeconds(30);

  /** How long an engine that worked before may stay silent before the trial gives up on it. */
  static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final String UNIX = "unix://";

  private DockerEngine() {}

  /**
   * Returns a client for the engine.
   *
   * @throws EnvironmentException if no engine is running, or it does not answer in time
   */
  static DockerClient find() throws EnvironmentException {
    quieten();
    return await(begin("search", DockerEngine::search), SEARCH_LIMIT, namedHost());
  }

  /** Waits for a search, and explains to the user why it failed. */
  static DockerClient await(Future<DockerClient> search, Duration limit, String host)
      throws EnvironmentException {
    try {
      return search.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new EnvironmentException(notRunning(host, DockerEngine::isForbidden), e.getCause());
    } catch (TimeoutException e) {
      throw new EnvironmentException(
          "the container engine did not answer within %d s (%s): restart Docker (systemctl restart docker), or use --on local"
              .formatted(limit.toSeconds(), tried(host)),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentException("interrupted while looking for a container engine", e);
    }
  }

  /**
   * Checks that an engine that was found before still answers. Other requests have no time limit,
   * so without this check an engine that hangs would hang the harness too.
   *
   * @throws EnvironmentException if it does not answer within the limit
   */
  static void requireAnswer(DockerClient client, Duration limit) throws EnvironmentException {
    answer(() -> client.pingCmd().exec(), limit);
  }

  /**
   * Returns the answer to a question.
   *
   * @throws EnvironmentException if there is none within the limit
   */
  static <T> T answer(Callable<T> question, Duration limit) throws EnvironmentException {
    FutureTask<T> asked = begin("question", question);
    try {
      return asked.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new EnvironmentException(EngineError.of(e.getCause()), e);
    } catch (TimeoutException e) {
      throw new EnvironmentException(
          "the engine does not answer within %d ms".formatted(limit.toMillis()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentException("interrupted while asking the container engine", e);
    }
  }

  /** Sends a request in a thread of its own, which may wait for the answer forever. */
  private static <T> FutureTask<T> begin(String name, Callable<T> question) {
    FutureTask<T> asked = new FutureTask<>(question);
    Thread thread = new Thread(asked, "ordeal-docker-" + name);
    thread.setDaemon(true);
    thread.start();
    return asked;
  }

  /** Not Testcontainers' own search, which writes its result into the user's home directory. */
  private static DockerClient search() {
    RuntimeException none = new IllegalStateException("no engine answers");
    for (Supplier<DockerClientProviderStrategy> way : ways()) {
      try {
        DockerClient client = way.get().getDockerClient();
        client.pingCmd().exec();
        return client;
      } catch (RuntimeException e) {
        none.addSuppressed(e);
      }
    }
    throw none;
  }

  /** If the user names an engine, no other engine may take its place. */
  @SuppressWarnings("deprecation") // Testcontainers has no other way to try them one by one.
  private static List<Supplier<DockerClientProviderStrategy>> ways() {
    if (namedHost() != null) {
      return List.of(EnvironmentAndSystemPropertyClientProviderStrategy::new);
    }
    List<Supplier<DockerClientProviderStrategy>> ways = new ArrayList<>();
    ways.add(TestcontainersHostPropertyClientProviderStrategy::new);
    if (TestcontainersConfiguration.getInstance().getEnvVarOrProperty("docker.host", null)
        != null) {
      ways.add(EnvironmentAndSystemPropertyClientProviderStrategy::new);
    }
    ways.add(RootlessDockerClientProviderStrategy::new);
    ways.add(UnixSocketClientProviderStrategy::new);
    ways.add(DockerDesktopClientProviderStrategy::new);
    ways.add(NpipeSocketClientProviderStrategy::new);
    return ways;
  }

  /** Returns whether the environment or Testcontainers' own properties ask for TLS. */
  static boolean isConfiguredForTls() {
    quieten();
    return TestcontainersConfiguration.getInstance().getEnvVarOrProperty("docker.tls.verify", null)
        != null;
  }

  private static String namedHost() {
    String host = System.getenv("DOCKER_HOST");
    return host == null || host.isBlank() ? null : host;
  }

  /**
   * Explains why no engine was found.
   *
   * @param host the engine that the user named, or null
   * @param forbidden tells whether a socket exists that this user has no access to
   */
  static String notRunning(String host, Predicate<Path> forbidden) {
    for (Path socket : sockets(host)) {
      if (forbidden.test(socket)) {
        return "no access to the container engine (permission denied: "
            + socket
            + "): add your user to the socket's group (usually docker), or use --on local";
      }
    }
    return "no container engine is running (%s): start Docker (systemctl start docker), or use --on local"
        .formatted(tried(host));
  }

  private static String tried(String host) {
    return host == null
        ? "tried /var/run/docker.sock, the rootless socket and Docker Desktop; for Podman, Colima or Rancher Desktop, set DOCKER_HOST"
        : "tried DOCKER_HOST=" + host;
  }

  private static List<Path> sockets(String host) {
    if (host == null) {
      return List.of(Path.of("/var/run/docker.sock"));
    }
    return host.startsWith(UNIX) ? List.of(Path.of(host.substring(UNIX.length()))) : List.of();
  }

  private static boolean isForbidden(Path socket) {
    return Files.exists(socket) && !Files.isWritable(socket);
  }

  /**
   * Silences Testcontainers, which logs stack traces for what we say in one line, and docker-java,
   * which logs every byte. A level that the user has set for their loggers is kept.
   */
  static void quieten() {
    if (Log.usesLogback()) {
      quieten("org.testcontainers", Level.OFF);
      quieten("com.github.dockerjava", Level.WARN);
    }
  }

  private static void quieten(String name, Level level) {
    if (LoggerFactory.getLogger(name) instanceof Logger logger && logger.getLevel() == null) {
      logger.setLevel(level);
    }
  }
}
