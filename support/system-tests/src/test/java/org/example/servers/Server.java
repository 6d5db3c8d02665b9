package org.example.servers;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import java.util.List;
import java.util.stream.Stream;

/**
 * A server from Maven Central that holds a set of numbers. Each subclass is a source file among the
 * resources of this package, whose lines {@code // needs GROUP:ARTIFACT:VERSION} name its
 * libraries. So a build downloads only the servers that it runs, and their libraries never meet. A
 * line {@code // uses NAME} names another source file, which has the program of the nodes.
 */
public abstract class Server {
  /** The port for clients, unless {@link #ports} says otherwise. */
  public static final int PORT = 7000;

  private ClassPath classPath;

  /** Called by reflection. */
  protected Server() {}

  /** A client's connection to a node. */
  @SuppressWarnings("try") // Clients are not interrupted.
  public interface Connection extends AutoCloseable {
    /** Adds a number to the set. */
    void add(long number) throws Exception;

    /** Returns the whole set. */
    List<Long> read() throws Exception;
  }

  final void setClassPath(ClassPath compiled) {
    classPath = compiled;
  }

  /** Returns the classes of this source file, and then its libraries. */
  protected final ClassPath classPath() {
    return classPath;
  }

  /** Returns a program with that class path. */
  protected final JavaProgram java(String mainClass) {
    return JavaProgram.of(classPath, mainClass);
  }

  /**
   * Returns the options that open these packages of {@code java.base}, which have blanks between
   * them.
   */
  protected static String[] opens(String packages) {
    return Stream.of(packages.split(" ", -1))
        .map(each -> "--add-opens=java.base/" + each + "=ALL-UNNAMED")
        .toArray(String[]::new);
  }

  /** Starts the nested class {@code Node} with the node's host, and then those of all nodes. */
  public Launch launch(NodeView view) throws Exception {
    JavaProgram node = java(getClass().getName() + "$Node").arguments(view.bind("client").host());
    for (String each : view.nodes()) {
      node = node.arguments(view.address(each, "client").host());
    }
    return Launch.of(node.command(view));
  }

  /** Connects to a node; by default to one that uses {@code Items} over HTTP. */
  public Connection connect(ClientView view) throws Exception {
    return web(view.address("client"));
  }

  /** Connects to a node that serves {@code Items} over HTTP at the given address. */
  protected static Connection web(HostPort address) {
    return new WebConnection(address);
  }

  /** Throws unless the node can serve; it may create the set. */
  @SuppressWarnings("try")
  public void prepare(ClientView view) throws Exception {
    try (Connection connection = connect(view)) {
      connection.read();
    }
  }

  /** Returns its ports; the one for clients is called {@code client}. */
  public List<Port> ports() {
    return List.of(
        new Port("client", PORT, Port.Role.CLIENT), new Port("peer", PORT + 1, Port.Role.PEER));
  }

  /** Returns how many nodes it runs on. */
  public int nodes() {
    return 1;
  }

  /**
   * Returns the faults that it is run with. A single server is n1, and n2 relays some clients to
   * it.
   */
  public String faults() {
    return nodes() == 1 ? "kill:n1,partition" : "kill,partition";
  }
}
