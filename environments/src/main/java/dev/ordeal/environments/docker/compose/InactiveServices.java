package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.EnvironmentException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Offers the services of inactive profiles to {@code docker compose run} in tests on the host. Most
 * tests use none, so one that cannot be isolated is left out, and never a reason to refuse the
 * stack.
 */
final class InactiveServices {
  private final StackIsolation isolation;
  private final Supplier<Sharing> sharing;
  private final List<String> notes = new ArrayList<>();

  InactiveServices(StackIsolation isolation, Supplier<Sharing> sharing) {
    this.isolation = isolation;
    this.sharing = sharing;
  }

  /** Returns a copy of the configuration of the active services that has the inactive ones too. */
  ComposeConfig addedTo(ComposeConfig active, ComposeFiles file) {
    ComposeConfig all = active.copy();
    try {
      ComposeConfig written = file.withAllProfiles(isolation.project());
      Set<String> running = active.services().keySet();
      for (String name : written.services().keySet()) {
        if (!running.contains(name)) {
          add(name, written, running, all);
        }
      }
    } catch (EnvironmentException e) {
      leaveOutAll(e);
    }
    return all;
  }

  private void add(String name, ComposeConfig written, Set<String> running, ComposeConfig all) {
    List<String> others =
        written.services().keySet().stream()
            .filter(each -> !each.equals(name) && !running.contains(each))
            .toList();
    ComposeConfig part = written.copy();
    part.root().withObjectProperty("services").remove(others);
    try {
      part = part.without(others);
      isolation.apply(part.copy(), sharing.get());
    } catch (EnvironmentException e) {
      notes.add("the tests cannot run service %s: %s".formatted(name, e.getMessage()));
      return;
    }
    for (String section :
        Stream.of("services", "volumes", "networks", "configs", "secrets")
            .filter(part.root()::hasNonNull)
            .toList()) {
      ObjectNode entries = all.root().withObjectProperty(section);
      ComposeConfig.section(part.root(), section).forEach(entries::putIfAbsent);
    }
  }

  void leaveOutAll(EnvironmentException why) {
    notes.add("the tests cannot run the services of inactive profiles: " + why.getMessage());
  }

  /** Names those that are left out, with the reasons. */
  List<String> notes() {
    return notes;
  }
}
