package dev.ordeal.environments.docker.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.Containers;
import dev.ordeal.harness.Await;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SdkFoldersTests {
  @Test
  void a_process_that_truncates_the_file_loses_no_line_of_another() throws Exception {
    try (SdkFolders folders = new SdkFolders()) {
      Path file = folders.add("db").resolve(Containers.SDK_FILE);
      try (Writer server = Files.newBufferedWriter(file)) {
        server.append("early\nla").flush();
        Await.until("the file is renamed", () -> !Files.exists(file));
        Files.writeString(file, "other\n");

        assertThat(folders.newLines("db")).containsExactly("early", "other");
        server.append("te\n");
      }
      assertThat(folders.newLines("db2")).isEmpty();
      assertThat(folders.newLines("db")).containsExactly("late");
    }
  }
}
