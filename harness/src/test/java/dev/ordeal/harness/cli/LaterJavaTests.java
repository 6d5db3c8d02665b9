package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LaterJavaTests {
  @TempDir private Path classes;

  @Test
  void a_target_that_is_compiled_for_a_later_java_is_refused() throws Exception {
    int present = Runtime.version().feature();
    byte[] later;
    // A JVM reads the version of a class before its name.
    try (InputStream any = getClass().getResourceAsStream("LaterJavaTests.class")) {
      later = ByteBuffer.wrap(any.readAllBytes()).putShort(6, (short) (present + 45)).array();
    }
    Files.write(Files.createDirectory(classes.resolve("shop")).resolve("Store.class"), later);
    Files.writeString(
        Files.createDirectories(classes.resolve("META-INF/services"))
            .resolve("dev.ordeal.harness.target.Target"),
        "shop.Store");

    Result result = Result.inOwnJvm(Map.of(), "test", "--on=sim", "--classpath=" + classes);

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_ARGUMENTS);
    assertThat(result.err())
        .endsWith(
            ("ordeal: shop.Store is compiled for Java %d, but is loaded by Java %d: compile it with"
                    + " --release %2$d, or set JAVA_HOME to JDK %1$d or newer\n")
                .formatted(present + 1, present));
  }
}
