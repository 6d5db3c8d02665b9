package dev.ordeal.harness.cli;

import dev.ordeal.environments.stack.Stack;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The application in a Compose file that has more than a store and its tools.
 *
 * @param entry the service that its users probably talk to
 * @param servers all services that keep running, its stores too
 */
record DraftApplication(DraftService entry, List<DraftService> servers, boolean hasTests) {
  private static final Pattern PROXY = Pattern.compile("nginx.*|haproxy|traefik|envoy|caddy|httpd");
  private static final Pattern TOOL =
      Pattern.compile(
          "pgbouncer|pgpool|pgcat|proxysql|maxscale|pgadmin4?|adminer|phpmyadmin|mongo-express|redisinsight|redis-commander"
              + "|kafka-ui|kafdrop|akhq|cp-.*|zoonavigator|nats-box|management-center|prometheus|grafana|cadvisor|mailhog|mailpit|.*exporter");

  static Optional<DraftApplication> in(Stack stack, List<DraftService> all) {
    List<String> tests = stack.tests();
    List<DraftService> servers =
        all.stream()
            .filter(each ->
                !tests.contains(each.name())
                    && !each.isJob()
                    && !stack.jobs().contains(each.name()))
            .toList();
    List<DraftService> stores =
        servers.stream().filter(each -> KnownSystem.of(each).isPresent()).toList();
    List<DraftService> own =
        servers.stream()
            .filter(each -> !stores.contains(each) && !each.isHelper() && !each.runs(TOOL))
            .toList();
    boolean usesStore =
        !stores.isEmpty()
            && own.stream()
                .anyMatch(each ->
                    !each.runs(PROXY)
                        && (servers.stream().anyMatch(each::uses)
                            || (each.isBuilt() && each.hasPorts())));
    if (own.isEmpty() || (!usesStore && tests.isEmpty())) {
      return Optional.empty();
    }
    DraftService entry =
        Collections.max(
            own,
            Comparator.comparing((DraftService each) -> each.hasPorts())
                .thenComparing(each -> own.stream().noneMatch(other -> other.uses(each)))
                .thenComparing(each -> servers.stream().anyMatch(each::uses)));
    return Optional.of(new DraftApplication(entry, servers, !tests.isEmpty()));
  }

  /**
   * Returns the port of its entry, unless nothing suggests one. Variables mostly name the ports of
   * other services.
   */
  Optional<Integer> port() {
    return entry.declaredPorts().stream()
        .findFirst()
        .or(() -> Optional.of(80).filter(any -> entry.runs(PROXY)));
  }
}
