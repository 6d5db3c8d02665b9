package dev.ordeal.harness.cli;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the client of a known system needs, and a Compose file may not give it. No note shows a
 * value of the file, since it may be a secret.
 */
record DraftNotes(List<DraftService> nodes) {
  Stream<String> of(KnownSystem system) {
    List<Optional<String>> notes =
        switch (system) {
          case POSTGRES ->
              List.of(
                  copy("PGUSER", "POSTGRES_USER|POSTGRESQL_USERNAME|PATRONI_SUPERUSER_USERNAME"),
                  copy("PGDATABASE", "POSTGRES_DB|POSTGRESQL_DATABASE"),
                  copy(
                          "PGPASSWORD",
                          "POSTGRES(?:QL)?_PASSWORD|PATRONI_SUPERUSER_PASSWORD|PGPASSWORD_SUPERUSER")
                      .or(() ->
                          unless(
                              "AUTH_METHOD=trust",
                              "Set PGPASSWORD if the servers ask for a password.")));
          case GALERA, MYSQL ->
              List.of(
                  copy("MYSQL_PWD", "(?:MYSQL|MARIADB)_ROOT_PASSWORD")
                      .or(() -> unless("ALLOW_EMPTY", "Set MYSQL_PWD if root has a password.")));
          case REDIS ->
              List.of(
                  copy("REDISCLI_AUTH", "(?:REDIS|VALKEY)_PASSWORD")
                      .or(() ->
                          when(
                              "requirepass|\\.conf",
                              "Set REDISCLI_AUTH if the servers ask for a password.")),
                  when(
                      "cluster-enabled yes|^REDIS_NODES=",
                      "The built-in client needs a single master: for Redis Cluster, write a program."));
          case NATS ->
              List.of(
                  unless(
                      "-js\\b|-jetstream", "JetStream must be on, and no command has --jetstream."),
                  when(
                      "--(user|auth)|^NATS_(PASSWORD|TOKEN)=",
                      "Set NATS_USER and NATS_PASSWORD, or NATS_TOKEN."));
          case RABBITMQ ->
              List.of(
                  copy("RABBITMQ_DEFAULT_USER", "RABBITMQ_(?:DEFAULT_USER|USERNAME)"),
                  copy("RABBITMQ_DEFAULT_VHOST", "RABBITMQ_(?:DEFAULT_)?VHOST"),
                  copy("RABBITMQ_DEFAULT_PASS", "RABBITMQ_(?:DEFAULT_PASS|PASSWORD)")
                      .or(() ->
                          Optional.of(
                              "Set RABBITMQ_DEFAULT_USER and RABBITMQ_DEFAULT_PASS unless guest may log in.")));
          case KAFKA ->
              List.of(
                  Optional.of(
                      "On this port each broker must advertise an address that leads to it from this machine, such as its container's IP address. The name of a service does not."),
                  when("SASL|SSL", "The port must be that of a PLAINTEXT listener."));
          case HAZELCAST ->
              List.of(
                  copy("HZ_CLUSTERNAME", "HZ_CLUSTERNAME"),
                  unless(
                      "CPMEMBERCOUNT",
                      "The CP subsystem must be on, or Hazelcast promises no linearizability."));
          case ETCD, ZOOKEEPER ->
              List.of(
                  when(
                      "ROOT_PASSWORD=|ENABLE_AUTH=yes|https://",
                      "The built-in client knows neither logins nor TLS."));
          case CONSUL ->
              List.of(
                  nodes.stream().allMatch(node -> node.has("-client[= ]"))
                      ? Optional.empty()
                      : Optional.of(
                          "Each agent must accept clients from outside its container, as with -client=0.0.0.0."));
          case MONGODB, CASSANDRA -> List.of();
        };
    return notes.stream().flatMap(Optional::stream);
  }

  private Optional<String> copy(String variable, String sources) {
    return nodes.stream()
        .flatMap(node -> node.find("^(" + sources + ")=."))
        .findFirst()
        .map(source -> "Set %s to the value of the nodes' %s.".formatted(variable, source));
  }

  private Optional<String> when(String pattern, String note) {
    return nodes.stream().anyMatch(node -> node.has(pattern))
        ? Optional.of(note)
        : Optional.empty();
  }

  private Optional<String> unless(String pattern, String note) {
    return when(pattern, note).isPresent() ? Optional.empty() : Optional.of(note);
  }
}
