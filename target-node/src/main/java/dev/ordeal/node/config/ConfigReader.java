package dev.ordeal.node.config;

import dev.ordeal.node.eventual.StampClock;
import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.json.JsonException;
import dev.ordeal.node.json.JsonReader;
import dev.ordeal.node.paxos.ReadMode;
import dev.ordeal.node.paxos.ReadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads and validates the configuration file of a node. */
public final class ConfigReader {

  /** Names appear in file headers, metrics and logs, so their characters are restricted. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  private static final int PORT_MAX = 65_535;

  /** Each partition costs heartbeats, so a larger number is most likely a mistake. */
  private static final int PARTITIONS_MAX = 1024;

  private static final int MILLIS_MAX = 600_000;

  private static final String CLOCK_DRIFT = "clockDriftPercent";

  private final JsonFields fields;

  private ConfigReader(JsonFields fields) {
    this.fields = fields;
  }

  /**
   * Reads a file.
   *
   * @throws BadConfigException if the file cannot be read or is invalid
   */
  public static NodeConfig read(Path file) throws BadConfigException {
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(file);
    } catch (NoSuchFileException e) {
      throw new BadConfigException("no such file: " + file);
    } catch (IOException e) {
      throw new BadConfigException("cannot read " + file + ": " + e.getMessage());
    }
    try {
      return parse(bytes);
    } catch (BadConfigException e) {
      throw new BadConfigException(file + ": " + e.getMessage());
    }
  }

  /**
   * Reads the content of a configuration file.
   *
   * @throws BadConfigException if it is invalid
   */
  public static NodeConfig parse(byte[] json) throws BadConfigException {
    Object value;
    try {
      value = JsonReader.read(json);
    } catch (JsonException e) {
      throw new BadConfigException(e.getMessage());
    }
    return new ConfigReader(new JsonFields("", value)).config();
  }

  private NodeConfig config() throws BadConfigException {
    String cluster = name("cluster");
    String node = name("node");
    Endpoint client = listener("client");
    Endpoint peer = listener("peer");
    List<String> members = members(node);
    NodeConfig config =
        new NodeConfig(
            cluster,
            node,
            client,
            peer,
            fields.has("admin") ? Optional.of(listener("admin")) : Optional.empty(),
            members,
            fields.has("founders") ? names("founders") : members,
            peers(node, members),
            secret(),
            path("dataDirectory"),
            fields.flag("rejoinEmpty"),
            fields.has("trace") ? Optional.of(path("trace")) : Optional.empty(),
            storage(),
            format(),
            fields.number("partitions", 1, PARTITIONS_MAX, 8),
            fields.number("replicas", 1, 99, 3),
            fields.number("virtualNodes", 1, 4096, 128),
            tags(),
            reads(),
            clockDrift(),
            stamps(),
            fields.number("heartbeatMillis", 1, MILLIS_MAX, 50),
            fields.number("guardMillis", 1, MILLIS_MAX, 300),
            fields.number("electionTimeoutMillisMin", 1, MILLIS_MAX, 400),
            fields.number("electionTimeoutMillisMax", 1, MILLIS_MAX, 800),
            fields.number("requestTimeoutMillis", 1, MILLIS_MAX, 2000),
            plant());
    fields.rejectOthers();
    checkTimers(config);
    return config;
  }

  private String name(String field) throws BadConfigException {
    String name = fields.text(field);
    if (!NAME.matcher(name).matches()) {
      throw fields.error(field, "expected a name of letters, digits and . _ -, at most 64");
    }
    return name;
  }

  private Endpoint listener(String field) throws BadConfigException {
    JsonFields listener = fields.object(field);
    Endpoint endpoint = new Endpoint(listener.text("host"), listener.number("port", 1, PORT_MAX));
    listener.rejectOthers();
    return endpoint;
  }

  private List<String> names(String field) throws BadConfigException {
    List<String> names = new ArrayList<>();
    for (Object each : fields.list(field)) {
      if (!(each instanceof String name) || !NAME.matcher(name).matches()) {
        throw fields.error(field, "expected a list of names");
      }
      if (names.contains(name)) {
        throw fields.error(field, "expected each node once");
      }
      names.add(name);
    }
    if (names.isEmpty()) {
      throw fields.error(field, "expected at least one node");
    }
    return names;
  }

  private List<String> members(String node) throws BadConfigException {
    List<String> members = names("members");
    if (!members.contains(node)) {
      throw fields.error("members", "expected node " + node + " among them");
    }
    return members;
  }

  private Map<String, Endpoint> peers(String node, List<String> members) throws BadConfigException {
    JsonFields peers = fields.object("peers");
    Map<String, Endpoint> endpoints = new TreeMap<>();
    for (String member : members) {
      if (!member.equals(node)) {
        endpoints.put(member, endpoint(peers, member));
      }
    }
    for (Object name : peers.names()) {
      if (!endpoints.containsKey(name)) {
        throw peers.error(name.toString(), "expected only the other members " + endpoints.keySet());
      }
    }
    return endpoints;
  }

  private static Endpoint endpoint(JsonFields peers, String member) throws BadConfigException {
    String text = peers.text(member);
    int colon = text.lastIndexOf(':');
    if (colon > 0) {
      try {
        int port = Integer.parseInt(text.substring(colon + 1));
        if (port >= 1 && port <= PORT_MAX) {
          return new Endpoint(text.substring(0, colon), port);
        }
      } catch (NumberFormatException e) {
        // Reported below.
      }
    }
    throw peers.error(member, "expected \"host:port\"");
  }

  private Optional<ClusterSecret> secret() throws BadConfigException {
    if (!fields.has("secret")) {
      return Optional.empty();
    }
    try {
      return Optional.of(new ClusterSecret(fields.text("secret")));
    } catch (IllegalArgumentException e) {
      // Does not show the value that it found, because it is secret.
      throw new BadConfigException("secret: " + e.getMessage());
    }
  }

  private Path path(String field) throws BadConfigException {
    try {
      return Path.of(fields.text(field));
    } catch (InvalidPathException e) {
      throw fields.error(field, "expected a path");
    }
  }

  private StorageMode storage() throws BadConfigException {
    if (!fields.has("storage")) {
      return StorageMode.DURABLE;
    }
    String code = fields.text("storage");
    for (StorageMode mode : StorageMode.values()) {
      if (mode.code().equals(code)) {
        return mode;
      }
    }
    throw fields.error("storage", "expected durable or writeback");
  }

  private FormatVersion format() throws BadConfigException {
    if (!fields.has("format")) {
      return FormatVersion.CURRENT;
    }
    int number = fields.number("format", 1, Short.MAX_VALUE);
    return FormatVersion.ofWire(number)
        .orElseThrow(() -> fields.error("format", "expected " + FormatVersion.range()));
  }

  /** Older programs have no tags. So an upgrade must not change where existing keys are. */
  private boolean tags() throws BadConfigException {
    if (!fields.has("tags") && format().allowsOlderNodes()) {
      throw fields.error(
          "tags", "format 3 needs it: false if the cluster has keys with braces, else true");
    }
    return !fields.has("tags") || fields.flag("tags");
  }

  private ReadMode reads() throws BadConfigException {
    if (!fields.has("reads")) {
      return ReadMode.INDEX;
    }
    ReadMode reads =
        ReadMode.of(fields.text("reads"))
            .orElseThrow(() -> fields.error("reads", "expected " + ReadMode.codes()));
    if (reads == ReadMode.LEASE && !fields.has(CLOCK_DRIFT)) {
      throw fields.error("reads", "a lease needs the field " + CLOCK_DRIFT);
    }
    return reads;
  }

  private OptionalInt clockDrift() throws BadConfigException {
    return fields.has(CLOCK_DRIFT)
        ? OptionalInt.of(fields.number(CLOCK_DRIFT, 0, ReadSettings.CLOCK_DRIFT_PERCENT_MAX))
        : OptionalInt.empty();
  }

  private StampClock stamps() throws BadConfigException {
    if (!fields.has("stamps")) {
      return StampClock.HYBRID;
    }
    return StampClock.of(fields.text("stamps"))
        .orElseThrow(
            () -> fields.error("stamps", "expected " + String.join(" or ", StampClock.codes())));
  }

  private Optional<String> plant() throws BadConfigException {
    return fields.has("plant") ? Optional.of(fields.text("plant")) : Optional.empty();
  }

  private void checkTimers(NodeConfig config) throws BadConfigException {
    if (config.guardMillis() < 2 * config.heartbeatMillis()) {
      throw fields.error(
          "guardMillis", "expected at least twice heartbeatMillis " + config.heartbeatMillis());
    }
    if (config.electionTimeoutMillisMin() <= config.guardMillis()) {
      throw fields.error(
          "electionTimeoutMillisMin", "expected more than guardMillis " + config.guardMillis());
    }
    if (config.electionTimeoutMillisMax() <= config.electionTimeoutMillisMin()) {
      throw fields.error(
          "electionTimeoutMillisMax",
          "expected more than electionTimeoutMillisMin " + config.electionTimeoutMillisMin());
    }
  }
}
