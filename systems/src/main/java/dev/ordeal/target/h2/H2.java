package dev.ordeal.target.h2;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Server;

/**
 * A JDBC database for an application to use. It is empty at first and belongs to the user who
 * connects first. It writes each commit to its file at once, so a kill loses no commit. H2 does not
 * force commits to disk, so a simulation test gives it a disk that loses no write.
 */
public final class H2 {
  private static final int PORT = 9092;
  private static final int HEAP_MEGABYTES = 128;

  private H2() {}

  /** Returns a server of version 2.3.232. */
  public static Server server() {
    return server("2.3.232");
  }

  /** Returns a server of a version from Maven Central. */
  public static Server server(String version) {
    return Server.of(
            view -> {
              HostPort address = view.bind(Server.CLIENT);
              return Launch.of(
                  JavaProgram.of(
                          ClassPath.maven("com.h2database:h2:" + version), "org.h2.tools.Server")
                      .heap(HEAP_MEGABYTES)
                      .property("h2.bindAddress", address.host())
                      .arguments("-tcp", "-tcpAllowOthers", "-tcpPort", "" + address.port())
                      .arguments("-ifNotExists", "-baseDir", view.dataDirectory())
                      .command(view));
            })
        .port(PORT)
        .keepingWrites()
        .probingClients()
        .probedByClients()
        .url("jdbc:h2:tcp://%s/app;WRITE_DELAY=0;DB_CLOSE_DELAY=-1");
  }
}
