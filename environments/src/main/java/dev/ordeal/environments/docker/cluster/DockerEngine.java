package dev.ordeal.environments.docker.cluster;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.github.dockerjava.api.DockerClient;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.DockerConfig.Context;
import dev.ordeal.targetapi.log.Log;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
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
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.dockerclient.UnixSocketClientProviderStrategy;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * Finds this machine's container engine. The first of these decides: {@code DOCKER_HOST}, {@code
 * DOCKER_CONTEXT}, an engine of Testcontainers' properties that answers, and Docker's current
 * context. Without them it tries the usual sockets, rootless Docker and Docker Desktop.
 *
 * <p>Testcontainers is used for the search only. Its reaper is not started: the environment labels
 * everything it creates, and finds and removes it by these labels.
 */
public final class DockerEngine {
  /** Only an engine that hangs uses it up: a missing one is noticed at once. */
  private static final Duration SEARCH_LIMIT = Duration.ofSeconds(30);

  /** How long an engine that worked before may stay silent before the trial gives up on it. */
  public static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final String UNIX = "unix://";

  private DockerEngine() {}

  /**
   * An engine that the user has chosen. No other engine may take its place.
   *
   * @param words how it was chosen
   */
  record Choice(String address, String words) {
    static Choice ofHost(String address) {
      return new Choice(address, DockerConfig.HOST + "=" + address);
    }

    static Choice of(Context context) {
      return new Choice(
          context.address(),
          "Docker's context '%s', %s".formatted(context.name(), context.address()));
    }
  }

  /**
   * Returns the engine.
   *
   * @throws EnvironmentException if no engine is running, it does not answer in time, or Docker's
   *     context is not of this machine
   */
  public static Engine find() throws EnvironmentException {
    quieten();
    Optional<Context> context = DockerConfig.ofThisUser().context();
    Optional<Choice> choice =
        DockerConfig.variable(DockerConfig.HOST)
            .map(Choice::ofHost)
            .or(() -> context.map(Choice::of));
    String ofDocker = choice.map(Choice::address).orElse(DockerConfig.DEFAULT_ADDRESS);
    try {
      return await(
          EngineRequest.send("search", () -> search(ways(context), ofDocker)),
          SEARCH_LIMIT,
          choice);
    } catch (EnvironmentException e) {
      if (context.isEmpty() || context.get().isLocal()) {
        throw e;
      }
      throw new EnvironmentException(
          ("%s, is not a socket of this machine, and gets no faults unasked: set DOCKER_CONTEXT=default"
                  + " for this machine's engine, or name the other with DOCKER_HOST or --engines")
              .formatted(Choice.of(context.get()).words()),
          e);
    }
  }

  /** Waits for a search, and explains to the user why it failed. */
  static Engine await(Future<Engine> search, Duration limit, Optional<Choice> choice)
      throws EnvironmentException {
    try {
      return search.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new EnvironmentException(notRunning(choice, DockerEngine::isForbidden), e.getCause());
    } catch (TimeoutException e) {
      throw new EnvironmentException(
          "the container engine did not answer within %d s (%s): restart Docker (systemctl restart docker), or use --on local"
              .formatted(limit.toSeconds(), tried(choice)),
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
  public static void requireAnswer(DockerClient client, Duration limit)
      throws EnvironmentException {
    answer(() -> client.pingCmd().exec(), limit);
  }

  /**
   * Returns the answer to a question.
   *
   * @throws EnvironmentException if there is none within the limit
   */
  static <T> T answer(Callable<T> question, Duration limit) throws EnvironmentException {
    Future<T> asked = EngineRequest.send("question", question);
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

  /** Not Testcontainers' own search, which writes its result into the user's home directory. */
  private static Engine search(List<Supplier<TransportConfig>> ways, String ofDocker) {
    RuntimeException none = new IllegalStateException("no engine answers");
    for (Supplier<TransportConfig> way : ways) {
      try {
        TransportConfig transport = way.get();
        DockerClient client = DockerClientProviderStrategy.getClientForConfig(transport);
        client.pingCmd().exec();
        return new Engine("", client, Engine.LOOPBACK, Optional.of(endpoint(transport, ofDocker)));
      } catch (RuntimeException e) {
        none.addSuppressed(e);
      }
    }
    throw none;
  }

  private static EngineEndpoint endpoint(TransportConfig transport, String ofDocker) {
    String address = transport.getDockerHost().toString().replaceFirst("^https?:", "tcp:");
    String folder =
        TestcontainersConfiguration.getInstance()
            .getEnvVarOrUserProperty(
                "docker.cert.path", System.getProperty("user.home") + "/.docker");
    Optional<String> certificates =
        address.startsWith("tcp:") && transport.getSslConfig() != null
            ? Optional.of(Path.of(folder).toAbsolutePath().toString())
            : Optional.empty();
    return new EngineEndpoint(address, certificates, address.equals(ofDocker), transport);
  }

  @SuppressWarnings("deprecation") // Testcontainers has no other way to try them one by one.
  private static List<Supplier<TransportConfig>> ways(Optional<Context> context) {
    Supplier<TransportConfig> configured =
        () -> new EnvironmentAndSystemPropertyClientProviderStrategy().getTransportConfig();
    if (DockerConfig.variable(DockerConfig.HOST).isPresent()) {
      return List.of(configured);
    }
    List<Supplier<TransportConfig>> ways = new ArrayList<>();
    if (DockerConfig.variable(DockerConfig.CONTEXT).isEmpty()) {
      ways.add(() -> new TestcontainersHostPropertyClientProviderStrategy().getTransportConfig());
      if (TestcontainersConfiguration.getInstance().getEnvVarOrUserProperty("docker.host", null)
          != null) {
        ways.add(configured);
      }
    }
    if (context.isEmpty()) {
      ways.add(() -> new RootlessDockerClientProviderStrategy().getTransportConfig());
      ways.add(() -> new UnixSocketClientProviderStrategy().getTransportConfig());
      ways.add(() -> new DockerDesktopClientProviderStrategy().getTransportConfig());
      ways.add(() -> new NpipeSocketClientProviderStrategy().getTransportConfig());
    } else if (context.get().isLocal()) {
      ways.add(
          () -> TransportConfig.builder().dockerHost(URI.create(context.get().address())).build());
    }
    return ways;
  }

  /**
   * Explains why no engine was found.
   *
   * @param forbidden tells whether a socket exists that this user has no access to
   */
  static String notRunning(Optional<Choice> choice, Predicate<Path> forbidden) {
    for (Path socket : sockets(choice)) {
      if (forbidden.test(socket)) {
        return "no access to the container engine (permission denied: "
            + socket
            + "): add your user to the socket's group (usually docker), or use --on local";
      }
    }
    return "no container engine is running (%s): start Docker (systemctl start docker), or use --on local"
        .formatted(tried(choice));
  }

  private static String tried(Optional<Choice> choice) {
    return "tried "
        + choice
            .map(Choice::words)
            .orElse(
                "/var/run/docker.sock, the rootless socket and Docker Desktop; for Podman, Colima or Rancher Desktop, set DOCKER_HOST");
  }

  private static List<Path> sockets(Optional<Choice> choice) {
    String host = choice.map(Choice::address).orElse(DockerConfig.DEFAULT_ADDRESS);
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
