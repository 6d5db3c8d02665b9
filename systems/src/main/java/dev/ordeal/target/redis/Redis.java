package dev.ordeal.target.redis;

import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Server;
import java.util.stream.Stream;

/** This machine's Redis for an application to use. */
public final class Redis {
  private Redis() {}

  /**
   * Returns a server that forces each write to disk.
   *
   * @param options of {@code redis-server}, such as {@code "--appendfsync", "everysec"}
   */
  public static Server server(String... options) {
    return Server.of(view ->
            Launch.of(
                Stream.concat(
                        Stream.of(
                            "redis-server",
                            "--bind",
                            view.bind(Server.CLIENT).host(),
                            "--protected-mode",
                            "no",
                            "--dir",
                            view.dataDirectory(),
                            "--appendonly",
                            "yes",
                            "--appendfsync",
                            "always"),
                        Stream.of(options))
                    .toList()))
        .needing("redis-server", "redis-server")
        .port(6379)
        .readyIf("PING\r\n", "+PONG")
        .url("redis://%s");
  }
}
