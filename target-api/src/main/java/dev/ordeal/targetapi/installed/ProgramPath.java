package dev.ordeal.targetapi.installed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds installed programs. */
public final class ProgramPath {
  /** The environment variable that lists their folders. */
  public static final String VARIABLE = "PATH";

  private static final List<Path> USUAL =
      folders("/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");

  /** The user has chosen a folder of programs that cannot be used. */
  public static final class WrongFolderException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    /** Takes the line that says why. */
    public WrongFolderException(String message) {
      super(message);
    }
  }

  private ProgramPath() {}

  /** Returns the folders in a value of the variable. */
  public static List<Path> folders(String path) {
    return Stream.of(path.split(":", -1))
        .filter(each -> each.startsWith("/"))
        .map(Path::of)
        .toList();
  }

  /** Returns the folders of this JVM's PATH, and then the usual ones. */
  public static List<Path> ofCaller() {
    return folders(beforeUsual(folders(System.getenv().getOrDefault(VARIABLE, ""))));
  }

  /** Returns the first of the folders that has the program. */
  public static Optional<Path> folderOf(String program, List<Path> folders) {
    return folders.stream()
        .filter(folder ->
            Files.isRegularFile(folder.resolve(program))
                && Files.isExecutable(folder.resolve(program)))
        .findFirst();
  }

  /** Returns a PATH of these folders, and then the usual ones. */
  public static String beforeUsual(List<Path> folders) {
    return Stream.concat(folders.stream(), USUAL.stream())
        .distinct()
        .map(Path::toString)
        .collect(Collectors.joining(":"));
  }

  /** Returns a PATH that finds these programs as the caller's does, and has nothing else of it. */
  public static String finding(List<String> programs) {
    List<Path> needed =
        programs.stream()
            .filter(program -> !file(program, ofCaller()).equals(file(program, USUAL)))
            .flatMap(program -> folderOf(program, ofCaller()).stream())
            .toList();
    return beforeUsual(ofCaller().stream().filter(needed::contains).toList());
  }

  /** Resolves the folder only, since {@code /bin} is often a link to {@code /usr/bin}. */
  private static Optional<Path> file(String program, List<Path> folders) {
    Optional<Path> folder = folderOf(program, folders);
    try {
      return folder.isPresent() ? Optional.of(folder.get().toRealPath().resolve(program)) : folder;
    } catch (IOException gone) {
      return Optional.empty();
    }
  }

  /** Returns the value of a setting that names a folder or the variable. */
  public static String absolute(String folder) {
    return folder.equals(VARIABLE)
        ? folder
        : Path.of(folder).toAbsolutePath().normalize().toString();
  }
}
