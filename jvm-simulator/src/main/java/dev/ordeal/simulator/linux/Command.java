package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the first process of a program runs. Nothing in it depends on the environment of this JVM.
 */
public final class Command {
  /** The path under which a program sees the folder of its host. */
  public static final String HOME = "/node";

  /** The name in that folder of what a program sees as {@code /tmp}. */
  public static final String TEMPORARY = ".tmp";

  /** Keeps OpenSSL from the processor's random numbers. */
  private static final Map<String, String> SEALING =
      Map.of("OPENSSL_ia32cap", "~0x4000000000000000:~0x40000");

  private static final Map<String, String> USUAL_ENVIRONMENT =
      Map.of(
          "PATH",
          "/usr/local/bin:/usr/bin:/bin",
          "HOME",
          HOME,
          "PYTHONDONTWRITEBYTECODE",
          "1",
          "TZ",
          "UTC",
          "LANG",
          "C.UTF-8");

  private static final String PATH_IN_CONTAINER =
      "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private final List<String> words;
  private final Map<String, String> environment = new TreeMap<>(SEALING);

  /** A name without a slash is still to be looked up. */
  private final String file;

  private final Optional<Account> account;
  private final String folder;

  /**
   * Finds the program of a command.
   *
   * @throws FileNotFoundException if it has no slash, and is not on the {@code PATH} of these
   *     variables
   */
  public Command(List<String> words, Map<String, String> variables) throws FileNotFoundException {
    this(words, variables, HOME);
  }

  /** The same for a program that starts in another folder. */
  Command(List<String> words, Map<String, String> variables, String folder)
      throws FileNotFoundException {
    this.words = words;
    this.folder = folder;
    account = Optional.empty();
    environment.putAll(USUAL_ENVIRONMENT);
    environment.putAll(variables);
    file = words.get(0).contains("/") ? words.get(0) : find(words.get(0), environment.get("PATH"));
  }

  private Command(
      List<String> words, Map<String, String> variables, String folder, Optional<Account> account) {
    this.words = words;
    this.folder = folder;
    this.account = account;
    environment.putAll(variables);
    file = words.get(0);
  }

  /**
   * Returns a command for a host, in its container if it has one.
   *
   * @throws IOException if the image lacks the container's user, or the machine lacks the program
   */
  public static Command of(HostFiles files, List<String> words, Map<String, String> variables)
      throws IOException {
    if (files.container().isEmpty()) {
      return new Command(words, variables);
    }
    ContainerFiles container = files.container().get();
    Container settings = container.mounts().settings();
    Map<String, String> all = new TreeMap<>(variables);
    all.putIfAbsent("PATH", PATH_IN_CONTAINER);
    all.putIfAbsent("HOSTNAME", container.mounts().hostName());
    return new Command(
        words, all, settings.folder(), Optional.of(container.account(settings.user())));
  }

  /** Returns another command, which has what it leaves open from this one. */
  Command beside(Exec other, HostFiles files) throws IOException {
    Map<String, String> all = new TreeMap<>(environment);
    all.putAll(other.environment());
    Optional<Account> user = account;
    if (other.user().isPresent()) {
      user =
          Optional.of(
              files
                  .container()
                  .orElseThrow(() -> new IOException("only a container has other users"))
                  .account(other.user().get()));
    }
    return new Command(other.command(), all, other.folder().orElse(folder), user);
  }

  private static String find(String name, String path) throws FileNotFoundException {
    return Stream.of(path.split(":"))
        .map(folder -> Path.of(folder, name))
        .filter(each -> each.isAbsolute() && Files.isRegularFile(each) && Files.isExecutable(each))
        .findFirst()
        .orElseThrow(() -> new FileNotFoundException("there is no program " + name + " in " + path))
        .toString();
  }

  /** Returns all texts that may name files. */
  Stream<String> texts() {
    return Stream.concat(words.stream(), environment.values().stream());
  }

  /**
   * Returns its working folder, and those in variables such as {@code PATH} and {@code PYTHONPATH}.
   */
  Stream<String> folders() {
    return Stream.concat(
        Stream.of(folder),
        environment.entrySet().stream()
            .filter(each -> each.getKey().matches("[A-Z]*PATH|LD_LIBRARY_PATH"))
            .flatMap(each -> Stream.of(each.getValue().split(":", -1))));
  }

  String name() {
    return nameOf(file);
  }

  static String nameOf(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /**
   * Lets a new process run it, as {@code usual} unless it names a user.
   *
   * @throws FileNotFoundException if its program is missing
   * @throws FileSystemException if it cannot be started for another reason
   */
  void exec(FileSystem files, Call call, Owner usual) throws IOException {
    Account user = account.orElse(new Account(usual, List.of(), HOME));
    Map<String, String> all = new TreeMap<>(environment);
    all.putIfAbsent("HOME", user.home());
    if (call.descriptors().get(0) instanceof Terminal.End) {
      all.putIfAbsent("TERM", "xterm");
    }
    Stream<String> variables =
        all.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue());
    LinuxProcess process = call.process();
    try {
      process.setCredentials(new Credentials(Owner.ROOT, List.of()));
      process.files().setFolder(files.find(call, "/" + folder));
    } catch (ErrnoException e) {
      throw new FileSystemException("the working folder " + folder + " does not exist");
    }
    try {
      process.setCredentials(new Credentials(user.owner(), user.groups()));
      process.exec(
          call,
          file.contains("/") ? file : lookUp(files, call),
          call.scratch(words.stream().map(Struct::text)),
          call.scratch(variables.map(Struct::text)));
    } catch (ErrnoException e) {
      throw e.result() == Errno.ENOENT.result()
          ? new FileNotFoundException(file + " or its interpreter does not exist")
          : new FileSystemException(file + " is not executable (error " + -e.result() + ")");
    }
  }

  private String lookUp(FileSystem files, Call call) throws IOException {
    String path = environment.get("PATH");
    for (String each : path.split(":", -1)) {
      try {
        if (files.find(call, each + "/" + file).isExecutable()) {
          return each + "/" + file;
        }
      } catch (ErrnoException missing) {
        // The next folder may have it.
      }
    }
    throw new FileNotFoundException("there is no program " + file + " in " + path);
  }
}
