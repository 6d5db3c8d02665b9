package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.JsonHttp;
import dev.ordeal.harness.target.Target;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** Whose libraries the classes of {@code --classpath} see in Ordeal's JVM. */
class ClassPathOptionTests {

  private static final String JACKSON = "tools.jackson.databind.cfg.PackageVersion";

  @TempDir private Path classes;

  private ClassLoader loader() {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Properties properties = (Properties) System.getProperties().clone();
    try {
      CommandLine.populateCommand(new ClassPathOption(), "--classpath", classes.toString())
          .addToClassPath();
      return Thread.currentThread().getContextClassLoader();
    } finally {
      Thread.currentThread().setContextClassLoader(before);
      System.setProperties(properties);
    }
  }

  private void addClass(String name) throws IOException {
    compile(name.replaceFirst("(.*)\\.(.*)", "package $1; class $2 { int own; }"));
  }

  private void compile(String code) throws IOException {
    Path source = Files.writeString(classes.resolve("Own.java"), code);
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
        .isZero();
  }

  @Test
  void another_jackson_comes_first_also_for_json_http() throws Exception {
    addClass(JACKSON);
    addClass("tools.jackson.databind.json.JsonMapper");
    addClass(JsonHttp.class.getName());
    ClassLoader loader = loader();

    assertThat(loader.loadClass(JACKSON)).hasDeclaredFields("own");
    assertThat(
            loader
                .loadClass(JsonHttp.class.getName())
                .getMethod("get", String.class)
                .getReturnType())
        .isSameAs(loader.loadClass(JsonNode.class.getName()));
    assertThat(loader.loadClass(Target.class.getName())).isSameAs(Target.class);
  }

  @Test
  void another_netty_comes_first() throws Exception {
    addClass("io.netty.util.Version");
    Files.createFile(
        Files.createDirectory(classes.resolve("META-INF")).resolve("io.netty.versions.properties"));

    assertThat(loader().loadClass("io.netty.util.Version")).hasDeclaredFields("own");
  }

  @Test
  void the_same_jackson_is_shared() throws Exception {
    String file = JACKSON.replace('.', '/') + ".class";
    Files.createDirectories(classes.resolve(file).getParent());
    try (InputStream in = JsonNode.class.getResourceAsStream("/" + file)) {
      Files.copy(in, classes.resolve(file));
    }

    assertThat(loader().loadClass(JsonNode.class.getName())).isSameAs(JsonNode.class);
  }
}
