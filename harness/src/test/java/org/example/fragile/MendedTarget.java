package org.example.fragile;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.JavaImage;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Versions of the {@link FragileTarget}. Versions 1 and 3 survive an empty file, version 2 does
 * not, and version 4 only as a local process. Version 5 never starts.
 */
public record MendedTarget(Settings settings, FragileTarget fragile) implements Target {
  private static final Setting<String> VERSION =
      new Setting<>("version", ValueType.oneOf("1", "2", "3", "4", "5"), "2", "The version");

  /** Version 2. */
  public MendedTarget() {
    this(Settings.of(VERSION), new FragileTarget());
  }

  /** Deletes an empty file before it starts. */
  public static final class Server {
    private Server() {}

    /** Takes the arguments of {@link FragileServer}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
      File file = new File(arguments[1], "starts");
      if (file.length() == 0) {
        Files.deleteIfExists(file.toPath());
      }
      FragileServer.main(arguments);
    }
  }

  @Override
  public String name() {
    return "mended";
  }

  @Override
  public String description() {
    return "fragile servers in several versions";
  }

  @Override
  public Target with(Settings chosen) {
    return new MendedTarget(chosen, new FragileTarget());
  }

  @Override
  public String version() {
    return settings.get(VERSION);
  }

  @Override
  public List<Port> ports() {
    return fragile.ports();
  }

  @Override
  public Image image() {
    return JavaImage.of("ordeal/mended:test", ClassPath.of().withClassesOf(Server.class));
  }

  @Override
  public Launch launch(NodeView view) {
    if (version().equals("2") || (version().equals("4") && view.isAddressShared())) {
      return fragile.launch(view);
    }
    HostPort address = view.bind("echo");
    String port = version().equals("5") ? "none" : "" + address.port();
    return Launch.of(
        JavaProgram.of(ClassPath.of().withClassesOf(Server.class), Server.class.getName())
            .arguments(port, view.dataDirectory(), address.host())
            .command(view));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return fragile.ready(view);
  }

  @Override
  public Client client(int process, ClientView view) {
    return fragile.client(process, view);
  }
}
