package dev.ordeal.environments.simulated.container;

import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.environments.stack.HealthOverride;
import dev.ordeal.environments.stack.RestartPolicy;
import dev.ordeal.simulator.linux.Container;
import dev.ordeal.simulator.linux.ContainerOptions;
import dev.ordeal.simulator.linux.Exec;
import dev.ordeal.simulator.linux.Mount;
import dev.ordeal.simulator.linux.Ulimit;
import dev.ordeal.simulator.net.Attachment;
import dev.ordeal.workload.settings.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Applies settings to an image by Docker's rules, for Compose files, Testcontainers and target
 * files. What is not set, or is empty, stays as the image has it.
 */
public final class ContainerDefinition {
  private final String name;
  private final CachedImage image;
  private final Map<String, String> variables;
  private final Map<String, MountSource> mounts = new TreeMap<>();
  private List<String> command;
  private Optional<ImageConfig.HealthCheck> healthCheck;
  private Optional<String> user = Optional.empty();
  private Optional<String> folder = Optional.empty();
  private Optional<String> stopSignal = Optional.empty();
  private Optional<String> hostName = Optional.empty();
  private ContainerOptions options = ContainerOptions.NONE;
  private boolean readOnly;
  private boolean init;

  /** Begins a container, whose name no other one in its simulation has. */
  public ContainerDefinition(String name, CachedImage image) {
    this.name = name;
    this.image = image;
    ImageConfig config = image.config();
    variables = new TreeMap<>(config.variables());
    command = config.commandLine(Optional.empty(), List.of());
    healthCheck = config.healthCheck();
    config.volumes().forEach(path -> mount(path, MountSource.anonymous(name, path, false)));
  }

  /** An entry point also discards the image's command, unless it is an empty list. */
  public ContainerDefinition command(Optional<List<String>> ownEntryPoint, List<String> own) {
    command = image.config().commandLine(ownEntryPoint, own);
    return this;
  }

  /** A variable without a value removes that of the image. */
  public void variable(String variable, Optional<String> value) {
    value.ifPresentOrElse(text -> variables.put(variable, text), () -> variables.remove(variable));
  }

  /** Replaces what is mounted at that path. */
  public void mount(String path, MountSource source) {
    mounts.put(MountSource.normal(path), source);
  }

  public ContainerDefinition health(HealthOverride own) {
    healthCheck = own.appliedTo(image.config());
    return this;
  }

  public ContainerDefinition user(Optional<String> own) {
    user = own;
    return this;
  }

  public ContainerDefinition folder(Optional<String> own) {
    folder = own;
    return this;
  }

  public ContainerDefinition stopSignal(Optional<String> own) {
    stopSignal = own;
    return this;
  }

  public ContainerDefinition hostName(Optional<String> own) {
    hostName = own;
    return this;
  }

  public ContainerDefinition options(ContainerOptions own) {
    options = own;
    return this;
  }

  public ContainerDefinition readOnly(boolean own) {
    readOnly = own;
    return this;
  }

  public ContainerDefinition init(boolean own) {
    init = own;
    return this;
  }

  /** Returns the resource that Docker calls so. */
  public static Ulimit ulimit(String name) {
    List<String> names =
        Stream.of(Ulimit.values()).map(each -> each.name().toLowerCase(Locale.ROOT)).toList();
    if (!names.contains(name)) {
      throw new IllegalArgumentException(Nearest.unknown("ulimit", name, names));
    }
    return Ulimit.valueOf(name.toUpperCase(Locale.ROOT));
  }

  public Map<String, String> variables() {
    return new TreeMap<>(variables);
  }

  /** Returns what the simulated kernel needs. */
  public Container container(Volumes volumes) {
    List<Mount> mounted = new ArrayList<>();
    mounts.forEach((path, source) -> {
      if (source instanceof MountSource.Named named) {
        mounted.add(new Mount.OfVolume(path, volumes.named(named.volume()), named.readOnly()));
      } else if (source instanceof MountSource.Bound bound) {
        mounted.add(new Mount.OfVolume(path, volumes.copyOf(bound.file()), bound.readOnly()));
      } else if (source instanceof MountSource.InMemory tmpfs) {
        mounted.add(tmpfs.at(path, image.files()));
      } else if (source instanceof MountSource.EngineSocket) {
        mounted.add(new Mount.Socket(path));
      }
    });
    ImageConfig config = image.config();
    return new Container(
        image.files(),
        mounted,
        user.or(config::user).orElse(""),
        folder.or(config::workingFolder).orElse(""),
        hostName,
        stopSignal.or(config::stopSignal).orElse(""),
        readOnly,
        init,
        options);
  }

  /**
   * Returns all that is needed to run it.
   *
   * @throws IllegalArgumentException if it has no command
   */
  public ContainerSpec spec(
      Volumes volumes, Attachment network, RestartPolicy restart, List<Exec> startHooks) {
    List<String> words = new ArrayList<>(command);
    if (words.isEmpty()) {
      throw new IllegalArgumentException(
          "container " + name + " needs a command, since its image has none");
    }
    Map<String, MountSource.Text> files = new TreeMap<>();
    mounts.forEach((path, source) -> {
      if (source instanceof MountSource.Text text) {
        files.put(path, text);
      }
    });
    return new ContainerSpec(
        container(volumes), words, variables(), files, network, healthCheck, restart, startHooks);
  }
}
