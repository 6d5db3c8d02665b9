package dev.ordeal.junit.docker;

import dev.ordeal.history.text.Json;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A call of the Engine API. */
@SuppressWarnings("ArrayRecordComponent") // Requests are never compared.
public record EngineRequest(String method, String address, byte[] body) {
  /** The label of a container that has the frames of the code that created it. */
  public static final String ORIGIN = "dev.ordeal.origin";

  /** Returns the path without the API's version. */
  String path() {
    return decoded(address.split("\\?", 2)[0]).replaceFirst("^/v[\\d.]+", "");
  }

  Optional<String> parameter(String name) {
    return Stream.of(address.split("[?&]", -1))
        .filter(each -> each.startsWith(name + "="))
        .findFirst()
        .map(each -> decoded(each.substring(name.length() + 1)));
  }

  boolean has(String flag) {
    return parameter(flag).filter(value -> value.matches("1|true")).isPresent();
  }

  JsonNode json() throws IOException {
    return Json.checked(() -> Json.JSON.readTree(body));
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }
}
