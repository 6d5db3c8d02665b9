package dev.ordeal.environments.compose;

import dev.ordeal.environments.docker.compose.ComposeFiles;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.environments.simulated.container.MountSource;
import dev.ordeal.environments.simulated.container.Volumes;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.stack.Replica;
import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.StackSettings;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.UpgradableTarget;
import dev.ordeal.targetapi.shell.Shell;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A stack as the simulator runs it: its unpacked images, its networks and its containers. */
public final class SimulatedStack {
  private final ComposeSnapshot snapshot;
  private final ComposeSystem system;
  private final ComposeLayout layout;
  private final ComposeImages images;
  private final Settings given;
  private final Settings recorded;

  SimulatedStack(ComposeSnapshot snapshot, Settings given) {
    this.snapshot = snapshot;
    this.given = given;
    system = snapshot.system();
    layout = ComposeLayout.of(system.stack(), given);
    ComposeImages ofFile = new ComposeImages(snapshot.digests());
    images =
        ChosenImage.name(given)
            .map(image ->
                ofFile.replacing(servingReplicas(), image, snapshot.otherImages().get(image)))
            .orElse(ofFile);
    String upgrade =
        upgradeTo()
            .map(image ->
                ",upgrade-to@" + ComposeImages.shortened(snapshot.otherImages().get(image)))
            .orElse("");
    recorded =
        given
            .with(ComposeSettings.IMAGES, images.text() + upgrade)
            .with(ComposeSettings.CONFIG, images.configHash(system, snapshot.mountedFiles()));
  }

  /**
   * Reads the files of some settings.
   *
   * @throws IllegalArgumentException with one line, if they cannot be simulated
   */
  static ComposeSnapshot read(Target clients, Settings given) {
    String files = given.get(ComposeSettings.FILES);
    try {
      return ComposeSnapshot.of(
          files,
          Stream.of(ChosenImage.SETTING, UpgradableTarget.UPGRADE_TO)
              .flatMap(image -> StackSettings.given(given, image).stream())
              .toList());
    } catch (NotSimulatedException e) {
      String target =
          Judge.of(clients).hasClients() ? " --target " + Shell.quoted(clients.name()) : "";
      String rest =
          e.services().isEmpty()
              ? ""
              : "; this simulates the rest: "
                  + Shell.ordeal(
                      "test",
                      "--on",
                      "sim",
                      "--compose",
                      ComposeFiles.parse(files).without(e.services()).toString())
                  + target;
      throw new IllegalArgumentException(
          "%s cannot be simulated: %s%s; this runs it on Docker: %s"
              .formatted(
                  files,
                  e.getMessage(),
                  rest,
                  target.isEmpty()
                      ? Shell.ordeal("explore", "--on", "docker", "--compose", files)
                          + " (for test commands: test in place of explore)"
                      : Shell.ordeal("test", "--on", "docker", "--compose", files) + target),
          e);
    }
  }

  private Optional<String> upgradeTo() {
    return StackSettings.given(given, UpgradableTarget.UPGRADE_TO);
  }

  private List<Replica> servingReplicas() {
    return layout.serving().stream().map(layout.nodes()::get).toList();
  }

  public ComposeSnapshot snapshot() {
    return snapshot;
  }

  public ComposeNetworks networks() {
    return system.networks();
  }

  public List<CachedImage> images() {
    return images.digests().keySet().stream().map(images::of).toList();
  }

  public CachedImage image(String service) {
    return images.of(service);
  }

  /** Returns the given settings, with those that record what runs. */
  Settings recorded() {
    return recorded;
  }

  ContainerSpec container(Replica replica, Volumes volumes) {
    return system.container(replica, images::of, volumes);
  }

  /** Says what the simulation leaves out. */
  List<String> notes() {
    List<String> notes = new ArrayList<>(snapshot.notes());
    List<String> inMemory =
        system.paths(layout.nodes().values(), images::of, MountSource.InMemory.class::isInstance);
    if (!inMemory.isEmpty()) {
      notes.add(
          "a restart empties each tmpfs (%s), so the system is not to blame for data lost there"
              .formatted(String.join(", ", inMemory)));
    }
    if (upgradeTo().isPresent()) {
      notes.add(
          "an upgrade keeps only %s, so the system is not to blame for data lost elsewhere"
              .formatted(
                  String.join(
                      ", ",
                      system.paths(
                          layout.nodes().values(), images::of, ComposeMounts::keepsData))));
    }
    return notes;
  }

  /**
   * Says how the system differs from what the scenario or run has recorded, from which it was read.
   */
  List<String> differences() {
    Function<Setting<String>, Stream<String>> changed =
        setting ->
            StackSettings.given(given, setting)
                .filter(then -> !then.equals(recorded.get(setting)))
                .stream();
    return Stream.concat(
            changed
                .apply(ComposeSettings.IMAGES)
                .map(then ->
                    "NOT the same images as recorded: %s then, and %s now"
                        .formatted(then, recorded.get(ComposeSettings.IMAGES))),
            changed
                .apply(ComposeSettings.CONFIG)
                .map(any ->
                    "NOT the same configuration as recorded: a command, a variable, a mounted file or another setting of a service differs"))
        .toList();
  }

  /** Returns a service that an upgrade replaces, and that has no volume. */
  Optional<String> losingData(SimulatedStack next) {
    return servingReplicas().stream()
        .filter(replica ->
            system.paths(List.of(replica), images::of, ComposeMounts::keepsData).isEmpty())
        .map(replica -> replica.service().name())
        .filter(name -> !next.images.digests().get(name).equals(images.digests().get(name)))
        .findFirst();
  }
}
