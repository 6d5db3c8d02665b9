package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.TracingException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
          "C.UTF-8",
          // Keeps OpenSSL from the processor's random numbers.
          "OPENSSL_ia32cap",
          "~0x4000000000000000:~0x40000");

  private final List<String> words;
  private final Map<String, String> environment = new TreeMap<>(USUAL_ENVIRONMENT);
  private final String file;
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
    environment.putAll(variables);
    file = words.get(0).contains("/") ? words.get(0) : find(words.get(0), environment.get("PATH"));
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

  void exec(FileSystem files, Call call) {
    Stream<String> variables =
        environment.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue());
    try {
      call.process().files().setFolder(files.find(call, folder));
      call.process()
          .exec(
              call,
              file,
              call.scratch(words.stream().map(Struct::text)),
              call.scratch(variables.map(Struct::text)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ErrnoException e) {
      throw new TracingException(
          file
              + (e.result() == Errno.ENOENT.result()
                  ? " or its interpreter does not exist"
                  : " is not executable (error " + -e.result() + ")"));
    }
  }
}
