package dev.ordeal.harness.target;

import java.nio.file.Path;
import java.util.Map;

/**
 * Says how the container image of a target is built.
 *
 * @param tag name of the image, with a tag: {@code ordeal/paxos:0.1.0}
 * @param dockerfile content of its Dockerfile
 * @param context files that the Dockerfile copies, by their name in the build context
 */
public record Image(String tag, String dockerfile, Map<String, Path> context) {

  /** Copies the map. */
  public Image {
    context = Map.copyOf(context);
  }

  /** Returns an image with packages of Debian 12, whose services are not started. */
  public static Image debian(String... packages) {
    String dockerfile =
        """
        FROM debian:bookworm-slim

        RUN printf '#!/bin/sh\\nexit 101\\n' > /usr/sbin/policy-rc.d \\
            && chmod +x /usr/sbin/policy-rc.d \\
            && apt-get update \\
            && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends %s \\
            && rm -rf /var/lib/apt/lists/*
        """
            .formatted(String.join(" ", packages));
    return new Image("ordeal/" + String.join("-", packages) + ":bookworm", dockerfile, Map.of());
  }
}
