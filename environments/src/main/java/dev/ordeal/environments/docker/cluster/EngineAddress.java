package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.transport.SSLConfig;
import dev.ordeal.environments.EnvironmentException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.EnvironmentAndSystemPropertyClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;

/**
 * The address of a container engine: {@code tcp://HOST:PORT}, {@code ssh://[USER@]HOST[:PORT]} or
 * {@code unix:///SOCKET}.
 *
 * <p>As for the command {@code docker}, {@code DOCKER_TLS_VERIFY} and {@code DOCKER_CERT_PATH} say
 * whether {@code tcp} uses TLS, and where the certificates are.
 */
public record EngineAddress(URI uri) {
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(30);

  /**
   * Reads an address.
   *
   * @throws IllegalArgumentException with one line that says what was expected
   */
  static EngineAddress parse(String text) {
    try {
      URI uri = new URI(text);
      boolean isValid =
          switch (String.valueOf(uri.getScheme())) {
            case "tcp" -> uri.getHost() != null && uri.getPort() > 0;
            case "ssh" -> uri.getHost() != null;
            case "unix" -> uri.getHost() == null && uri.getPath() != null;
            default -> false;
          };
      if (isValid) {
        return new EngineAddress(uri);
      }
    } catch (URISyntaxException notAnAddress) {
      // Explained below.
    }
    throw new IllegalArgumentException(
        "expected the address of a container engine, as in tcp://host:2376, ssh://user@host or"
            + " unix:///var/run/docker.sock, found '"
            + text
            + "'");
  }

  /**
   * Connects to the engine.
   *
   * @throws EnvironmentException with its address, if it does not answer
   */
  public Engine connect() throws EnvironmentException {
    DockerEngine.quieten();
    Engine engine =
        switch (uri.getScheme()) {
          case "ssh" -> new Engine(uri.toString(), client(SshTunnel.open(uri)), uri.getHost());
          case "tcp" -> new Engine(uri.toString(), client(uri), uri.getHost());
          default -> new Engine(uri.toString(), client(uri), Engine.LOOPBACK);
        };
    engine.requireAnswer(CONNECT_LIMIT);
    return engine;
  }

  private DockerClient client(URI socket) throws EnvironmentException {
    try {
      // Testcontainers asks the engine for its version here.
      return DockerEngine.answer(
          () -> DockerClientProviderStrategy.getClientForConfig(transport(socket)), CONNECT_LIMIT);
    } catch (EnvironmentException e) { // Such as certificates that are not there.
      throw new EnvironmentException(uri + ": " + e.getMessage(), e);
    }
  }

  @SuppressWarnings("deprecation") // Testcontainers has no other way to read the certificates.
  private static TransportConfig transport(URI socket) {
    SSLConfig tls =
        socket.getScheme().equals("unix")
            ? null
            : new EnvironmentAndSystemPropertyClientProviderStrategy()
                .getTransportConfig()
                .getSslConfig();
    return TransportConfig.builder()
        .dockerHost(socket)
        .sslConfig(tls == null ? null : () -> patient(tls.getSSLContext()))
        .build();
  }

  /** The context is null if a certificate is missing. */
  private static SSLContext patient(SSLContext tls) {
    return tls == null ? null : PatientTls.of(tls);
  }

  /** Returns the addresses in a list separated by commas. */
  public static List<EngineAddress> list(String text) {
    return Stream.of(text.split(",", -1)).map(String::strip).map(EngineAddress::parse).toList();
  }
}
