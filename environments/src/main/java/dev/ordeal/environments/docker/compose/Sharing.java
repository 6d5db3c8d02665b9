package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.egress.SharedHosts;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code --share} allows one trial to use as it is, although it is the user's. */
final class Sharing {
  private final List<String> allowed;
  private final SharedHosts hosts;
  private final Set<String> offered = new TreeSet<>();
  private final Set<String> used = new TreeSet<>();

  /** Why the trial cannot have its own, by name. */
  private final Map<String, String> refused = new LinkedHashMap<>();

  private final Set<String> dispensable = new TreeSet<>();
  private int refusals;

  Sharing(List<String> allowed) {
    this(allowed, SharedHosts.NONE);
  }

  /** Takes some of the names as hosts, unless they turn out to be resources. */
  Sharing(List<String> allowed, SharedHosts hosts) {
    this.allowed = allowed;
    this.hosts = hosts;
  }

  SharedHosts hosts() {
    return hosts;
  }

  /** Returns whether the trial uses something of the user's that its copies would have to share. */
  boolean usesResources() {
    return !used.isEmpty();
  }

  /** Returns whether the user has named a volume, network, container, port or absolute path. */
  boolean allows(String name) {
    offered.add(name);
    List<String> matching =
        allowed.stream()
            .filter(each ->
                each.equals(name)
                    || (each.contains("/")
                        && Path.of(each).toAbsolutePath().normalize().toString().equals(name)))
            .toList();
    used.addAll(matching);
    return !matching.isEmpty();
  }

  /** Records that the trial cannot run unless this is shared. */
  void require(String name, String why) {
    if (!allows(name)) {
      refused.putIfAbsent(name, why);
      refusals++;
    }
  }

  int refusals() {
    return refusals;
  }

  /**
   * Notes that leaving a service out would help, if the count of refusals has grown while it was
   * read.
   */
  void mayLeaveOut(String service, int before) {
    if (refusals > before) {
      dispensable.add(service);
    }
  }

  /** Refuses, in one line, all that is required but not allowed. */
  void check() throws EnvironmentException {
    if (!refused.isEmpty()) {
      throw refusal(String.join("; ", refused.values()), refused.keySet());
    }
  }

  /** Refuses a name that nothing has asked about. */
  void checkNames() throws EnvironmentException {
    for (String name : allowed) {
      if (!used.contains(name) && !hosts.names().contains(name)) {
        throw EnvironmentException.refusal(
            "--share: the trial uses nothing called '%s'%s; it also takes hosts, such as api.example.org"
                .formatted(name, offered.isEmpty() ? "" : ", only " + String.join(", ", offered)));
      }
    }
  }

  EnvironmentException refusal(String why, Collection<String> names) {
    return EnvironmentException.refusal(
        "%s: change that,%s or let the trial use and change yours with --share %s"
            .formatted(
                why,
                dispensable.isEmpty()
                    ? ""
                    : dispensable.stream()
                        .collect(
                            Collectors.joining(
                                ",without:",
                                " end --compose with ,without:",
                                " if the tests do not need that,")),
                Stream.concat(used.stream(), names.stream()).collect(Collectors.joining(","))));
  }
}
