package dev.ordeal.harness.junit;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.transport.DockerHttpClient;
import dev.ordeal.environments.simulated.jvm.TestBed;
import dev.ordeal.junit.docker.EngineRequest;
import dev.ordeal.junit.world.EngineConnection;
import dev.ordeal.simulator.ProgramClasses;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DefaultDockerClientConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientImpl;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * Connects Testcontainers to the simulation's engine. It finds this strategy by itself, and passes
 * it over outside the simulation.
 */
public final class SimulatedDocker extends DockerClientProviderStrategy {
  /** Only its host is used, as the one that has the mapped ports. */
  private static final String ADDRESS = "tcp://localhost:2375";

  private Optional<DockerClient> client = Optional.empty();

  /** Drops, from the run's own copy of the settings, what would lead to a real engine first. */
  public SimulatedDocker() {
    if (isInside()) {
      TestcontainersConfiguration settings = TestcontainersConfiguration.getInstance();
      for (String key :
          List.of("tc.host", "docker.host", "dockerconfig.source", "docker.client.strategy")) {
        settings.getUserProperties().remove(key);
        settings.getClasspathProperties().remove(key);
      }
    }
  }

  static boolean isInside() {
    return SimulatedDocker.class.getClassLoader() instanceof ProgramClasses classes
        && classes.getName().equals(TestBed.HOST);
  }

  @Override
  protected boolean isApplicable() {
    return isInside();
  }

  @Override
  protected int getPriority() {
    return Integer.MAX_VALUE;
  }

  @Override
  protected boolean isPersistable() {
    return false;
  }

  @Override
  protected boolean test() {
    return true;
  }

  @Override
  public String getDescription() {
    return "Ordeal's simulation";
  }

  @Override
  public TransportConfig getTransportConfig() {
    return TransportConfig.builder().dockerHost(URI.create(ADDRESS)).build();
  }

  @Override
  public DockerClient getDockerClient() {
    if (client.isEmpty()) {
      client = Optional.of(Transport.newClient());
    }
    return client.get();
  }

  private static final class Transport implements DockerHttpClient {
    static DockerClient newClient() {
      // The client demands a registry and a user, although it logs in nowhere.
      return DockerClientImpl.getInstance(
          new DefaultDockerClientConfig.Builder()
              .withDockerHost(ADDRESS)
              .withRegistryUrl(ADDRESS)
              .withRegistryUsername("")
              .build(),
          new Transport());
    }

    @Override
    public Response execute(Request request) {
      try {
        byte[] body = request.body() == null ? new byte[0] : request.body().readAllBytes();
        return new Received(
            EngineConnection.call(new EngineRequest(request.method(), request.path(), body)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() {}
  }

  private record Received(EngineConnection.Answer answer) implements DockerHttpClient.Response {
    @Override
    public int getStatusCode() {
      return answer.status();
    }

    @Override
    public Map<String, List<String>> getHeaders() {
      return Map.of();
    }

    @Override
    public InputStream getBody() {
      return answer.body();
    }

    @Override
    public void close() {
      try {
        answer.body().close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
