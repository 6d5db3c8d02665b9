package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request.Method;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.cluster.EngineEndpoint;
import dev.ordeal.history.text.Json;
import java.io.IOException;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives a new replica the number of the one that it replaces. Compose counts on from the highest
 * number, and keeps it in a label that cannot be changed, so the container is created once more.
 * That uses the engine's own JSON, because docker-java would drop the settings that it does not
 * know.
 */
final class ContainerRenumbering implements AutoCloseable {
  private static final int SHORT_ID = 12;
  private static final int FIRST_ERROR_STATUS = 400;

  private final DockerHttpClient http;

  ContainerRenumbering(EngineEndpoint engine) {
    http =
        new ZerodepDockerHttpClient.Builder()
            .dockerHost(engine.transport().getDockerHost())
            .sslConfig(engine.transport().getSslConfig())
            .build();
  }

  /** Creates a twin of a container that has never run, with this name and number. */
  void createTwin(String id, String name, String number) throws IOException, EnvironmentException {
    JsonNode original =
        send(DockerHttpClient.Request.builder().method(Method.GET), "/containers/" + id + "/json");
    String shortId = id.substring(0, SHORT_ID);
    String formerName = original.path("Name").asString("").substring(1);
    ObjectNode twin = (ObjectNode) original.get("Config");
    twin.set("HostConfig", original.get("HostConfig"));
    twin.withObjectProperty("Labels").put(ProjectContainers.NUMBER, number);
    if (twin.path("Hostname").asString("").equals(shortId)) {
      twin.remove("Hostname");
    }
    Map<String, ObjectNode> networks =
        ComposeConfig.section((ObjectNode) original.get("NetworkSettings"), "Networks");
    for (ObjectNode endpoint : networks.values()) {
      if (!endpoint.path("Aliases").isEmpty()) {
        endpoint
            .withArrayProperty("Aliases")
            .removeIf(alias ->
                alias.asString("").equals(shortId) || alias.asString("").equals(formerName))
            .add(name);
      }
    }
    // Before Docker 25, a container is created with one network, and joins the others afterwards.
    String first = original.at("/HostConfig/NetworkMode").asString("");
    if (networks.containsKey(first)) {
      twin.putObject("NetworkingConfig")
          .putObject("EndpointsConfig")
          .set(first, networks.remove(first));
    }
    String created = post("/containers/create?name=" + name, twin).path("Id").asString("");
    for (Map.Entry<String, ObjectNode> each : networks.entrySet()) {
      post(
          "/networks/" + each.getKey() + "/connect",
          Json.JSON
              .createObjectNode()
              .put("Container", created)
              .set("EndpointConfig", each.getValue()));
    }
  }

  private JsonNode post(String path, JsonNode body) throws IOException, EnvironmentException {
    return send(
        DockerHttpClient.Request.builder()
            .method(Method.POST)
            .putHeader("Content-Type", "application/json")
            .bodyBytes(Json.JSON.writeValueAsBytes(body)),
        path);
  }

  private JsonNode send(DockerHttpClient.Request.Builder request, String path)
      throws IOException, EnvironmentException {
    try (DockerHttpClient.Response response = http.execute(request.path(path).build())) {
      JsonNode answer = Json.checked(() -> Json.JSON.readTree(response.getBody().readAllBytes()));
      if (response.getStatusCode() >= FIRST_ERROR_STATUS) {
        throw new EnvironmentException(
            "cannot give a new replica its number: " + answer.path("message").asString(""));
      }
      return answer;
    }
  }

  @Override
  public void close() throws IOException {
    http.close();
  }
}
