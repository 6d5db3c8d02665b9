package dev.ordeal.environments.docker;

import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Target;
import java.util.Map;

/** Targets that cannot be launched. */
final class BrokenTarget {
  private BrokenTarget() {}

  /** Returns a target whose program is not in its image. */
  static Target command(String program) {
    return new BeaconTarget() {
      @Override
      public Launch launch(NodeView view) {
        return Launch.of(program);
      }
    };
  }

  /** Returns a target whose image prints a line and then fails to build. */
  static Target build(String step) {
    return new BeaconTarget() {
      @Override
      public Image image() {
        String dockerfile =
            "FROM debian:bookworm-slim\nRUN echo the build says this && " + step + "\n";
        return new Image("ordeal/broken:test", dockerfile, Map.of());
      }
    };
  }
}
