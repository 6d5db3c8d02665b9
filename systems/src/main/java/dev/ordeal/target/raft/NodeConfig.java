package dev.ordeal.target.raft;

import java.io.IOException;
import java.io.Reader;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * What a node reads at its start: a file of properties. Runs in the processes of nodes, so it uses
 * nothing but the JDK.
 */
public final class NodeConfig {
  static final String NAME = "name";
  static final String MEMBERS = "members";
  static final String LISTEN = "listen";
  static final String CLIENTS = "clients";
  static final String DATA = "data";
  static final String JOINS = "joins";

  private final Properties lines = new Properties();

  /** Reads the file that {@link NamedNodes} has written. */
  public NodeConfig(Path file) throws IOException {
    try (Reader reader = Files.newBufferedReader(file)) {
      lines.load(reader);
    }
  }

  /** Returns the value of a setting, which must be there. */
  public String setting(String name) {
    String value = lines.getProperty(name);
    if (value == null) {
      throw new IllegalArgumentException("no setting " + name);
    }
    return value;
  }

  /** Returns the value of a setting that is a whole number. */
  public int number(String name) {
    return Integer.parseInt(setting(name));
  }

  /** Returns the value of a setting that is true or false. */
  public boolean flag(String name) {
    return Boolean.parseBoolean(setting(name));
  }

  /** Returns the name of the node. */
  public String name() {
    return setting(NAME);
  }

  /** Returns whether the node is added to a running cluster. */
  public boolean joins() {
    return lines.containsKey(JOINS);
  }

  /** Returns all nodes as {@code NAME:PORT}, separated by commas. */
  public String members() {
    return setting(MEMBERS);
  }

  /** Returns the address on which the node listens for others. */
  public InetSocketAddress listen() {
    return address(setting(LISTEN));
  }

  /** Returns the address on which the node listens for clients. */
  public InetSocketAddress clients() {
    return address(setting(CLIENTS));
  }

  /** Returns the directory that survives a restart. */
  public Path data() {
    return Path.of(setting(DATA));
  }

  /** Returns the address that a text {@code HOST:PORT} means. */
  public static InetSocketAddress address(String text) {
    int colon = text.lastIndexOf(':');
    return new InetSocketAddress(
        text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }
}
