package org.example.versioned;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The target file of a {@link VersionedServer}. */
public final class VersionedFile {
  private VersionedFile() {}

  /** Writes it, with the last argument of each version. */
  public static Path write(Path folder, String first, String next) throws IOException {
    String command =
        "java, -cp, '%s', %s, '${host}', '${port}', '${data}'"
            .formatted(
                Path.of("target/test-classes").toAbsolutePath(), VersionedServer.class.getName());
    return Files.writeString(
        folder.resolve("store.yml"),
        """
        port: 8378
        http:
          read: {request: 'GET /${key}', absent: 404}
          write: {request: 'PUT /${key}', body: '${value}'}
        node: {command: [%s, %s]}
        upgrade: {command: [%1$s, %s], rollback: true}
        maintenance:
          compact: {request: POST /compact}
          misspelt: {request: POST /compcat}
        """
            .formatted(command, first, next));
  }
}
