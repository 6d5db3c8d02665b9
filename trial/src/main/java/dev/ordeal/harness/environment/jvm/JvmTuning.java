package dev.ordeal.harness.environment.jvm;

import dev.ordeal.simulator.LinuxHost;
import dev.ordeal.simulator.linux.Exec;
import dev.ordeal.simulator.linux.JavaProcess;
import dev.ordeal.simulator.linux.Unsimulated;
import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Makes the own JVMs of one simulation's containers start faster. A program's first starts list
 * their classes, its first restart dumps them into an archive, and the rest use that. All of this
 * happens within the trial, so a seed needs no cache.
 */
final class JvmTuning {
  private static final Pattern COMPILER_OPTION =
      Pattern.compile("-X(int|comp)|-XX:.*(Tiered|JVMCI|CICompiler|CompilationMode).*");
  private static final Pattern ARCHIVE_OPTION =
      Pattern.compile("-Xshare.*|-XX:.*(SharedSpaces|Archive|AOT|ClassList).*");

  /**
   * A dump takes none of the program's options. Without padding, its heap would grow page by page.
   */
  private static final Map<String, String> DUMP_VARIABLES =
      Map.of(
          "JAVA_TOOL_OPTIONS",
          "",
          "JDK_JAVA_OPTIONS",
          "",
          "_JAVA_OPTIONS",
          "",
          "MALLOC_ARENA_MAX",
          "1",
          "MALLOC_TOP_PAD_",
          "16000000");

  private static final int FIRST_JDK_WITH_ARCHIVES = 11;

  /** An archive fits every class path that begins with its jars. */
  private record Key(Path realJava, List<Path> jars, String mainClass) {}

  private final class Archive {
    private final String name = ".ordeal-classes-" + archives.size();
    private String classList = "";

    private boolean hasTriedDump;
    private Optional<Path> file = Optional.empty();
  }

  private final Path work;
  private final Map<Key, Archive> archives = new HashMap<>();

  JvmTuning(Path work) {
    this.work = work;
  }

  void apply(LinuxHost container, JavaStart start, Optional<JavaCommand> command)
      throws IOException {
    List<String> given = command.map(JavaCommand::options).orElse(start.words());
    List<String> added = new ArrayList<>();
    if (given.stream().noneMatch(COMPILER_OPTION.asMatchPredicate())) {
      container.note("an image's JVM ran with its first compiler only");
      added.add("-XX:TieredStopAtLevel=1");
    }
    if (command.isPresent()
        && start.isAtLeast(FIRST_JDK_WITH_ARCHIVES)
        && given.stream().noneMatch(ARCHIVE_OPTION.asMatchPredicate())) {
      added.addAll(archiveOptions(container, start, command.get()));
    }
    start.process().addOptions(added);
  }

  private List<String> archiveOptions(LinuxHost container, JavaStart start, JavaCommand command) {
    JavaProcess process = start.process();
    Key key =
        new Key(
            process.files().find("/proc/self/exe").orElseThrow().content(),
            process.inside(
                () ->
                    command.classPath().stream()
                        .takeWhile(entry -> !Files.isDirectory(entry))
                        .toList()),
            command.mainClass());
    Archive archive = archives.computeIfAbsent(key, any -> new Archive());
    if (archive.file.isPresent()) {
      container.note("an image's JVM restarted with a class archive");
      process.mount("/" + archive.name + ".jsa", archive.file.get());
      return List.of("-XX:SharedArchiveFile=/" + archive.name + ".jsa", "-Xlog:cds=off");
    }
    if (!archive.classList.isEmpty()) {
      if (!archive.hasTriedDump) {
        dump(container, start, key, archive);
      }
      return List.of();
    }
    String list = "/dev/shm/" + archive.name + "-" + process.id();
    process.atExit(
        () -> {
          String text =
              read(container, list)
                  .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                  .orElse("");
          if (text.length() > archive.classList.length()) {
            archive.classList = text.substring(0, text.lastIndexOf('\n') + 1);
          }
        });
    return List.of("-XX:DumpLoadedClassList=" + list);
  }

  private void dump(LinuxHost container, JavaStart start, Key key, Archive archive) {
    archive.hasTriedDump = true;
    start
        .process()
        .mount(
            "/" + archive.name,
            keep(archive.name, archive.classList.getBytes(StandardCharsets.UTF_8)));
    String dumped = "/dev/shm/" + archive.name + ".jsa";
    List<String> command =
        List.of(
            start.home() + "/bin/java",
            "-Xshare:dump",
            "-XX:SharedClassListFile=/" + archive.name,
            "-XX:SharedArchiveFile=" + dumped,
            "-Djava.class.path="
                + key.jars().stream().map(Path::toString).collect(Collectors.joining(":")));

    container.exec(
        new Exec(command, DUMP_VARIABLES, Optional.empty(), Optional.empty()),
        code -> {
          archive.hasTriedDump = code != SimulatedProcess.KILLED;
          archive.file =
              read(container, dumped)
                  .filter(any -> code == 0)
                  .map(bytes -> keep(archive.name + ".jsa", bytes));
        });
  }

  private static Optional<byte[]> read(LinuxHost container, String path) {
    try {
      return Optional.of(container.read(path));
    } catch (IOException notWritten) {
      return Optional.empty();
    }
  }

  private Path keep(String name, byte[] content) {
    try {
      return Unsimulated.get(
          () -> ClassCopies.openToAll(Files.write(work.resolve(name), content)).toRealPath());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
