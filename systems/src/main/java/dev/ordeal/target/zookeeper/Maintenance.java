package dev.ordeal.target.zookeeper;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.MaintainedTarget.Task;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.Adler32;

/** What operators ask of a running server, and what the server needs for that. */
record Maintenance(Settings settings, String version) {
  static final Setting<Boolean> ADMIN =
      new Setting<>(
          "admin",
          ValueType.flag(),
          false,
          "Whether servers answer all four-letter words and, from 3.9, run the AdminServer");
  static final Port PORT = new Port("admin", 8080, Port.Role.CLIENT);

  private static final int LIMIT_MILLIS = 9_000;

  /** A snapshot ends with its checksum and the text "/". */
  private static final int SEAL_BYTES = Long.BYTES + Integer.BYTES + 1;

  private boolean hasAdminServer() {
    return settings.get(ADMIN) && hasSnapshotCommand();
  }

  private boolean hasSnapshotCommand() {
    return !Version.isBefore(version, "3.9.0");
  }

  /**
   * Returns the libraries that ZooKeeper's distribution has, and its artifact does not bring. They
   * do not depend on the setting, since a search loads all classes again whenever the class path
   * changes.
   */
  List<String> libraries() {
    return hasSnapshotCommand()
        ? List.of(
            Version.isBefore(version, "3.10.0")
                ? "org.eclipse.jetty:jetty-servlet:9.4.58.v20250814"
                : "org.eclipse.jetty.ee10:jetty-ee10-servlet:12.1.12",
            "com.fasterxml.jackson.core:jackson-databind:2.22.3")
        : List.of();
  }

  /** Uses properties, since an upgrade must keep the file in which a server notes its members. */
  JavaProgram configured(JavaProgram server, NodeView view) {
    if (!settings.get(ADMIN)) {
      return server;
    }
    HostPort address = view.bind(PORT.name());
    return server
        .property("zookeeper.admin.enableServer", Boolean.toString(hasAdminServer()))
        .property("zookeeper.admin.serverAddress", address.host())
        .property("zookeeper.admin.serverPort", Integer.toString(address.port()))
        .property("zookeeper.admin.snapshot.enabled", "true")
        .property("zookeeper.admin.rateLimiterIntervalInMS", "0");
  }

  List<Task> tasks() {
    Task monitor =
        new Task(
            "monitor", view -> new ServerStatus(view.address(ZooKeeperTarget.CLIENT)).monitor());
    if (hasAdminServer()) {
      return List.of(monitor, new Task("snapshot", Maintenance::snapshot));
    }
    return settings.get(ADMIN) ? List.of(monitor) : List.of();
  }

  /** Takes a backup: the server writes a snapshot among its own, and sends it. */
  private static void snapshot(ClientView view) throws IOException {
    HttpURLConnection http =
        (HttpURLConnection)
            URI.create("http://" + view.address(PORT.name()) + "/commands/snapshot?streaming=true")
                .toURL()
                .openConnection(Proxy.NO_PROXY);
    http.setConnectTimeout(LIMIT_MILLIS);
    http.setReadTimeout(LIMIT_MILLIS);
    http.setRequestProperty("Connection", "close");
    // The command needs a user with all rights on the root, which everyone has here.
    http.setRequestProperty("Authorization", "digest ordeal:ordeal");
    try {
      requireWhole(http.getInputStream().readAllBytes());
    } finally {
      http.disconnect();
    }
  }

  static void requireWhole(byte[] snapshot) throws IOException {
    int content = snapshot.length - SEAL_BYTES;
    Adler32 sum = new Adler32();
    sum.update(snapshot, 0, Math.max(0, content));
    if (content <= 0 || ByteBuffer.wrap(snapshot).getLong(content) != sum.getValue()) {
      throw new IOException(
          "the snapshot of " + snapshot.length + " bytes does not end with its checksum");
    }
  }
}
