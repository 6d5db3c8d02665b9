package dev.ordeal.targetapi.file;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Target;
import dev.ordeal.targetapi.installed.SharedFiles;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.FileException;
import dev.ordeal.targetapi.yaml.Value;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The driver that a target file names, loaded at first use and isolated from Ordeal's libraries.
 */
@SuppressWarnings("ReferenceEquality")
final class JdbcDriver {
  private final Value artifact;
  private final Value url;
  private final Template address;
  private final Path folder;
  private final Properties login = new Properties();

  /** Null until it is loaded. */
  private Driver driver;

  JdbcDriver(Fields sql, Path folder, List<String> kept) {
    this.artifact = sql.required("driver");
    this.url = sql.required("url");
    this.folder = folder;
    if (!artifact.text().matches("[^:\\s]+(:[^:\\s]+){2}|.*\\.jar")) {
      throw artifact.wrong("expected group:artifact:version of Maven, or the path of a jar");
    }
    // A fixed address would send all clients to one server, which may not even be on trial.
    this.address =
        Template.read(
            url.checkedText(), Stream.concat(Stream.of("host", "port"), kept.stream()).toList());
    if (!address.uses("host")) {
      throw url.wrong("the URL must name the node: jdbc:…://${host}:${port}/…");
    }
    for (String key : List.of("user", "password")) {
      sql.optional(key).ifPresent(value -> login.setProperty(key, Variables.plain(value)));
    }
  }

  /** Returns why the driver cannot be used, with the position in the file. */
  Optional<String> refusal() {
    try {
      driver();
      return Optional.empty();
    } catch (FileException e) {
      return Optional.of(e.getMessage());
    }
  }

  Connection connect(HostPort node, Map<String, Object> kept) throws SQLException {
    Connection connection = driver().connect(url(node, kept), (Properties) login.clone());
    try {
      connection.setAutoCommit(true);
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  private String url(HostPort node, Map<String, Object> kept) {
    Map<String, Object> values = new HashMap<>(kept);
    values.putAll(Map.of("host", node.host(), "port", node.port()));
    return address.fill(values, UnaryOperator.identity());
  }

  private synchronized Driver driver() {
    if (driver == null) {
      try {
        driver = load();
      } catch (IOException | SQLException | ServiceConfigurationError | LinkageError e) {
        throw artifact.wrong("cannot load the driver: " + Exchange.shortened(e.toString()), e);
      }
    }
    return driver;
  }

  private Driver load() throws IOException, SQLException {
    for (Driver each : ServiceLoader.load(Driver.class, loader())) {
      if (each.acceptsURL(address.fill(any -> any.name().equals("host") ? "localhost" : "1"))) {
        return each;
      }
    }
    throw url.wrong(artifact.text() + " has no JDBC driver for such a URL");
  }

  private ClassLoader loader() throws IOException {
    ClassLoader own = JdbcDriver.class.getClassLoader();
    if (own != Target.class.getClassLoader()) {
      // A simulation has loaded this class again, with the jars first on its class path.
      return own;
    }
    List<URL> urls = new ArrayList<>();
    for (Path jar : jars()) {
      urls.add(jar.toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  List<Path> jars() {
    if (artifact.text().endsWith(".jar")) {
      Path jar = folder.resolve(artifact.text());
      SharedFiles.willRead(List.of(jar));
      if (!Files.isRegularFile(jar)) {
        throw artifact.wrong("there is no file " + jar);
      }
      return List.of(jar);
    }
    try {
      return ClassPath.maven(artifact.text()).entries();
    } catch (IllegalStateException e) {
      throw artifact.wrong(e.getMessage(), e);
    }
  }
}
