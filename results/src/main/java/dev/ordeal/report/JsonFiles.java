package dev.ordeal.report;

import static dev.ordeal.history.text.Json.JSON;

import dev.ordeal.history.version.LaterVersionException;
import dev.ordeal.history.version.StoredFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Reads the small JSON files of runs, which may be damaged or replaced. */
final class JsonFiles {

  /** Far more than a valid file has; protects the memory of the server. */
  private static final long BYTES_MAX = 4_000_000;

  private JsonFiles() {}

  /**
   * Returns the JSON object in a file, or adds the reason to the problems and returns a missing
   * node.
   *
   * @throws LaterVersionException if the run is of a later version
   */
  static JsonNode read(Path file, List<String> problems) throws LaterVersionException {
    JsonNode json = object(file, problems);
    StoredFormat.RUN.check(file.getFileName().toString(), json.path("version").asString(""));
    return json;
  }

  private static JsonNode object(Path file, List<String> problems) {
    try (InputStream in = open(file)) {
      if (Files.size(file) > BYTES_MAX) {
        problems.add(file.getFileName() + " is too large.");
        return MissingNode.getInstance();
      }
      JsonNode json = JSON.readTree(in.readAllBytes());
      if (json.isObject()) {
        return json;
      }
      problems.add(file.getFileName() + " is not a JSON object.");
    } catch (JacksonException e) {
      problems.add(file.getFileName() + " is not valid JSON: " + e.getOriginalMessage());
    } catch (NoSuchFileException e) {
      problems.add(file.getFileName() + " does not exist.");
    } catch (IOException e) {
      problems.add(DiskFailure.of("read", file.getFileName(), e).getMessage() + ".");
    }
    return MissingNode.getInstance();
  }

  /** Opens a regular file; a link could lead out of the store, and a pipe might never end. */
  static InputStream open(Path file) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException("it is not a regular file");
    }
    return Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS);
  }
}
