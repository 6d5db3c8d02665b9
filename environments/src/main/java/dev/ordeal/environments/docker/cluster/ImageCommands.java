package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.PullImageCmd;
import com.github.dockerjava.api.model.AuthConfig;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.RegistryAuthLocator;

/**
 * Begins the commands for which the client looks up an image's credentials.
 *
 * <p>If the image's name has no registry, that look-up makes Testcontainers search for an engine of
 * its own choice, and write the result into the user's home directory. So each command begins with
 * a name that has a registry, and gets its real image afterwards.
 */
public final class ImageCommands {
  private static final String NAME_WITH_REGISTRY = "localhost/none";

  private ImageCommands() {}

  public static CreateContainerCmd createContainer(DockerClient client, String image) {
    return client.createContainerCmd(NAME_WITH_REGISTRY).withImage(image);
  }

  static PullImageCmd pull(DockerClient client, String image) {
    DockerImageName name = DockerImageName.parse(image);
    DockerImageName located =
        name.getRegistry().isEmpty() ? name.withRegistry(AuthConfig.DEFAULT_SERVER_ADDRESS) : name;
    return client
        .pullImageCmd(NAME_WITH_REGISTRY)
        .withRepository(image)
        .withAuthConfig(RegistryAuthLocator.instance().lookupAuthConfig(located, null));
  }
}
