package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;

/**
 * Begins the request that creates a container.
 *
 * <p>The client looks up credentials for the image that a request begins with. If that name has no
 * registry, Testcontainers searches for an engine of its own choice, and writes the result into the
 * user's home directory. Creating needs no credentials, so the request begins with another name.
 */
public final class NewContainer {
  private static final String NAME_WITH_REGISTRY = "localhost/none";

  private NewContainer() {}

  public static CreateContainerCmd of(DockerClient client, String image) {
    return client.createContainerCmd(NAME_WITH_REGISTRY).withImage(image);
  }
}
