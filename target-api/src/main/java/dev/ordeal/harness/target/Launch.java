package dev.ordeal.harness.target;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Says how one node is started: what a unit file of the system's own package would say. Immutable;
 * each method returns a changed copy.
 *
 * <pre>{@code
 * Launch.of("mydb", "--config", view.configDirectory() + "/mydb.conf")
 *     .file("mydb.conf", "data " + view.dataDirectory())
 * }</pre>
 *
 * @param command the program and its arguments; run again as it is at every restart
 * @param environment variables to set, besides those that every process has
 * @param files content of the files to write into {@link NodeView#configDirectory} before the first
 *     start, by name
 * @param dataFiles content of the files that a node expects in an empty {@link
 *     NodeView#dataDirectory}, by name; written before the first start, and again after a wipe
 * @param logFiles files besides standard output and error that hold the node's log, as paths in the
 *     node's own file system
 * @param peersByName whether the program finds the nodes under their names: n1, n2 and so on
 * @param container the user and the limits of the node's container
 */
public record Launch(
    List<String> command,
    Map<String, String> environment,
    Map<String, String> files,
    Map<String, String> dataFiles,
    List<String> logFiles,
    boolean peersByName,
    Container container) {

  /** The name in {@link #files} of the script of {@link #preparedBy}. */
  public static final String PREPARATION = "ordeal-prepare.sh";

  /** Copies the collections. */
  public Launch {
    command = List.copyOf(command);
    environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
    files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
    dataFiles = Collections.unmodifiableMap(new LinkedHashMap<>(dataFiles));
    logFiles = List.copyOf(logFiles);
  }

  /**
   * Runs a program with these variables, files and logs; {@link #of} reads better. It is not
   * deprecated, because projects that call it compile with -Werror.
   */
  public Launch(
      List<String> command,
      Map<String, String> environment,
      Map<String, String> files,
      List<String> logFiles) {
    this(command, environment, files, Map.of(), logFiles, false, Container.UNLIMITED);
  }

  /** Runs a program, with empty directories for its configuration and data. */
  public static Launch of(List<String> command) {
    return new Launch(command, Map.of(), Map.of(), Map.of(), List.of(), false, Container.UNLIMITED);
  }

  /** Runs a program, with empty directories for its configuration and data. */
  public static Launch of(String... command) {
    return of(List.of(command));
  }

  /**
   * Runs several programs in one node, such as a server and the process that watches it. A fault
   * can end one of them alone, see {@link Target#programs}. When one ends by itself, the others are
   * killed. SIGTERM lets all of them end in order. Needs bash.
   */
  public static Launch together(NodeView view, Program... programs) {
    return of(ProgramScript.command(view, "run"))
        .file(ProgramScript.FILE, ProgramScript.of(List.of(programs)));
  }

  /**
   * One of several programs in a node.
   *
   * @param name its name, which {@link Target#programs} lists
   * @param command the program and its arguments
   */
  public record Program(String name, List<String> command) {
    /** Copies the command. */
    public Program {
      command = List.copyOf(command);
    }

    /** Names a program. */
    public static Program of(String name, String... command) {
      return new Program(name, List.of(command));
    }
  }

  /**
   * The user who runs a node, and the limits of its container.
   *
   * @param user the user who runs the program and owns its directories; empty for root
   * @param mebibytes the memory it gets; 0 for as much as there is
   * @param cpus how many processors it may keep busy, such as 0.5; 0 for all
   */
  public record Container(String user, int mebibytes, double cpus) {
    /** As root, with all memory and processors. */
    public static final Container UNLIMITED = new Container("", 0, 0);

    /** Returns whether memory or processors are limited. */
    public boolean isLimited() {
      return mebibytes > 0 || cpus > 0;
    }
  }

  /** Sets an environment variable. */
  public Launch environment(String name, String value) {
    return new Launch(
        command,
        with(environment, name, value),
        files,
        dataFiles,
        logFiles,
        peersByName,
        container);
  }

  /** Writes a file into {@link NodeView#configDirectory} before the first start. */
  public Launch file(String name, String content) {
    return new Launch(
        command,
        environment,
        with(files, name, content),
        dataFiles,
        logFiles,
        peersByName,
        container);
  }

  /**
   * Writes a file into an empty {@link NodeView#dataDirectory}: before the first start, and again
   * after a wipe. For files that the program itself rewrites, too.
   */
  public Launch dataFile(String name, String content) {
    return new Launch(
        command,
        environment,
        files,
        with(dataFiles, name, content),
        logFiles,
        peersByName,
        container);
  }

  /**
   * Lets a simulated Linux program begin with the data that a script of bash writes to the folder
   * {@code $1}, as {@code initdb} does. The script gets only the {@code PATH} of this launch, and
   * runs again only when it, a file that it reads or the version of Ordeal has changed. On real
   * processes and after a wipe, the command still finds an empty folder.
   */
  public Launch preparedBy(String script) {
    return file(PREPARATION, script);
  }

  /** Names a file that holds the node's log, besides standard output and error. */
  public Launch logFile(String path) {
    List<String> more = Stream.concat(logFiles.stream(), Stream.of(path)).toList();
    return new Launch(command, environment, files, dataFiles, more, peersByName, container);
  }

  /**
   * Lets the program find all nodes under their names: n1, n2 and so on. For systems whose nodes
   * tell each other where they listen, because on {@code local} each link has its own address.
   */
  public Launch withPeersByName() {
    return new Launch(command, environment, files, dataFiles, logFiles, true, container);
  }

  /**
   * Lets another user than root run the program. The node's directories belong to that user. If
   * Ordeal itself does not run as root, its own user runs local nodes.
   */
  public Launch user(String name) {
    return in(new Container(name, container.mebibytes(), container.cpus()));
  }

  /** Limits the memory of a node. Needs containers. */
  public Launch memory(int mebibytes) {
    return in(new Container(container.user(), mebibytes, container.cpus()));
  }

  /** Limits how many processors a node may keep busy, such as 0.5. Needs containers. */
  public Launch cpus(double most) {
    return in(new Container(container.user(), container.mebibytes(), most));
  }

  private Launch in(Container other) {
    return new Launch(command, environment, files, dataFiles, logFiles, peersByName, other);
  }

  private static Map<String, String> with(Map<String, String> map, String name, String value) {
    Map<String, String> changed = new LinkedHashMap<>(map);
    changed.put(name, value);
    return changed;
  }
}
