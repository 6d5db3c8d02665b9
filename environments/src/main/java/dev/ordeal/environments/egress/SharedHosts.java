package dev.ordeal.environments.egress;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The hosts that {@code --share} declares safe.
 *
 * @param names each a name or an address, perhaps with a port
 */
public record SharedHosts(List<String> names) {
  public static final SharedHosts NONE = new SharedHosts(List.of());

  /** Docker Desktop, Podman and Lima resolve their names without any {@code extra_hosts}. */
  public static final Set<String> NAMES_OF_MACHINE =
      Set.of(
          "host-gateway",
          Destination.MACHINE,
          "gateway.docker.internal",
          "host.containers.internal",
          "host.lima.internal");

  /** The name under which this machine's namespaces and addresses are shared. */
  public static final String HOST = "host";

  /** The name that shares the outside as a whole. */
  public static final String ALL = "all-hosts";

  /** Returns whether a value of {@code --share} has the form of a host. */
  public static boolean isHost(String name) {
    return name.equals(HOST)
        || name.equals(ALL)
        || name.matches(
            "[\\w-]+(\\.[\\w-]+)+(:\\d+)?|[\\w-]+:\\d+|\\p{XDigit}*:[\\p{XDigit}:]*:\\p{XDigit}+");
  }

  /** Returns one spelling for all names of this machine, and any other name in lower case. */
  public static String normal(String host) {
    String name = host.toLowerCase(Locale.ROOT);
    return name.equals(HOST) || NAMES_OF_MACHINE.contains(name) ? Destination.MACHINE : name;
  }

  public boolean covers(String host, int port) {
    return names.stream()
        .map(each -> each.replaceFirst("^([^:]*):" + port + "$", "$1"))
        .anyMatch(each -> normal(each).equals(normal(host)));
  }

  /** Returns whether any port of a host is shared. */
  public boolean mentions(String host) {
    return names.stream().anyMatch(each -> normal(each.split(":", 2)[0]).equals(normal(host)));
  }
}
