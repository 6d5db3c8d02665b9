package dev.ordeal.harness.cli;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The systems that {@code init} recognizes. Each text is a regular expression. */
enum KnownSystem {
  KAFKA(
      9092,
      "kafka(-native)?|cp-(enterprise-)?kafka|cp-server|confluent-local",
      "kafka-server-start|^KAFKA_\\w*LISTENERS=",
      "^KAFKA_(?:CFG_)?(?:ADVERTISED_)?LISTENERS=(?:CONTROLLER[^,]*,)?[^,\\n]*:"),
  POSTGRES(
      5432,
      "postgres(ql)?(-repmgr)?|postgis|pgvector|timescaledb(-ha)?|patroni|spilo.*",
      "\\bpatroni /|^PATRONI_NAME=|(\\A|exec )postgres\\b",
      "^PGPORT=|^POSTGRESQL_PORT_NUMBER=|^PATRONI_POSTGRESQL_LISTEN=.*:|(?:\\A|postgres |pg_isready ).*?(?<!mkdir )(?:-p |-c port=|--port[= ])"),
  GALERA(3306, "mariadb-galera|percona-xtradb-cluster", "--wsrep", "--port=|^MARIADB_PORT_NUMBER="),
  MYSQL(
      3306,
      "mysql(-server)?|mariadb|percona(-server)?",
      "\\b(mysqld|mariadbd)\\s",
      "--port[= ]|^(?:MYSQL|MARIADB)_(?:TCP_PORT|PORT_NUMBER)="),
  REDIS(
      6379,
      "(redis|valkey|keydb)(-cluster|-stack(-server)?)?",
      "(redis|valkey)-server\\s",
      "--port |^(?:REDIS|VALKEY)_PORT_NUMBER=|-cli .*-p "),
  NATS(4222, "nats", "nats-server\\s", "(?<!\\S)(?:-p|--?port)[= ]|^NATS_CLIENT_PORT_NUMBER="),
  RABBITMQ(5672, "rabbitmq", "rabbitmq-server\\s", "^RABBITMQ_NODE_PORT(?:_NUMBER)?="),
  HAZELCAST(5701, "hazelcast(-enterprise)?", "\\bhz start", "^HZ_NETWORK_PORT_PORT="),
  MONGODB(
      27017,
      "mongo|mongodb(-sharded|-community-server)?|percona-server-mongodb",
      "\\bmongod\\s",
      "--port[= ]|^MONGODB_PORT_NUMBER="),
  CASSANDRA(9042, "cassandra|scylla", "\\bcassandra -f", "^CASSANDRA_CQL_PORT_NUMBER="),
  CONSUL(8500, "consul", "\\bconsul agent", "-http-port[= ]|^CONSUL_HTTP_PORT_NUMBER="),
  ETCD(
      2379,
      "etcd",
      "\\A(\\S*/)?etcd\\s|-listen-client-urls",
      "(?i:listen.client.urls)[= ][^,\\s]*:"),
  ZOOKEEPER(
      2181,
      "(cp-)?zookeeper",
      "zkServer.sh start|zookeeper-server-start",
      "^ZOO(?:KEEPER)?_(?:CLIENT_PORT|PORT|PORT_NUMBER)=");

  private final int usualPort;
  private final String images;
  private final String sign;
  private final String beforePort;

  KnownSystem(int usualPort, String images, String sign, String beforePort) {
    this.usualPort = usualPort;
    this.images = images;
    this.sign = sign;
    this.beforePort = beforePort;
  }

  /** The command counts before the image, since one image may hold several servers. */
  static Optional<KnownSystem> of(DraftService service) {
    if (service.command().startsWith("haproxy")) {
      return Optional.empty();
    }
    return first(each -> service.has(each.sign))
        .or(() -> first(each -> service.program().matches(each.images)));
  }

  /** Guesses a system by its usual port, which a proxy has too. */
  static Optional<KnownSystem> guess(List<Integer> ports) {
    return first(each -> each != GALERA && ports.contains(each.usualPort));
  }

  private static Optional<KnownSystem> first(Predicate<KnownSystem> test) {
    return Stream.of(values()).filter(test).findFirst();
  }

  /** Returns its name, which is also that of its target if there is one. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether other systems keep their state in it. */
  boolean coordinates() {
    return this == CONSUL || this == ETCD || this == ZOOKEEPER;
  }

  int usualPort() {
    return usualPort;
  }

  /** Returns the port for clients that a service's settings name. */
  Optional<Integer> configuredPort(DraftService service) {
    return DraftService.numbers(service.find("(?:" + beforePort + ")(\\d+)")).stream().findFirst();
  }
}
