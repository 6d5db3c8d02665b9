package dev.ordeal.compatibility;

import dev.ordeal.harness.cli.OrdealAccess;
import dev.ordeal.harness.serve.RunStoreServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the routes of {@code ordeal serve}. */
class ServeTests {
  @Test
  void the_routes_of_the_release_answer(@TempDir Path store) throws IOException {
    OrdealAccess.run(
        "test",
        "--on=sim",
        "--name=old",
        "--seed=1",
        "--nodes=1",
        "--nemesis=none",
        "--rate=20",
        "--time-limit=1s",
        "--store=" + store);
    Path run = store.resolve("old/latest").toRealPath();
    // The route /report is for runs without one.
    Files.delete(run.resolve("report.html"));
    try (RunStoreServer server = RunStoreServer.start(store, 0)) {
      HttpProbe probe = new HttpProbe(server.address());
      Release.tryEach(
          "serve-routes.txt",
          line -> probe.send(line.replace("TIME", run.getFileName().toString())));
    }
  }
}
