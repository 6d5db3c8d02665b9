package dev.ordeal.simulator;

import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An image for {@link ContainerSteps}, of programs and libraries of this machine. */
record TestImage(Path folder) {
  private static final Pattern PATH = Pattern.compile("/\\S+");

  /** Creates one with these programs of {@code /bin}, and the users root and app. */
  static TestImage of(Path folder, String... programs) throws Exception {
    Needs.noObstacle(Prerequisite.TRACING, LinuxProgram.unsupported());
    TestImage image = new TestImage(folder);
    image.write("/etc/passwd", "root:x:0:0::/root:/bin/sh\napp:x:5:6::/home/app:/bin/sh");
    image.write("/etc/group", "root:x:0:\napp:x:6:\nstaff:x:50:other,app");
    Files.createDirectories(image.path("/tmp"));
    image.setAttributes("/tmp", "1777 0 0 0");
    List<String> command = new ArrayList<>(List.of("ldd"));
    Stream.of(programs).forEach(name -> command.add("/bin/" + name));
    String listed =
        String.join(" ", LinuxSources.outputOf(LinuxSources.start(command, folder)))
            .replace(':', ' ');
    for (String file : PATH.matcher(listed).results().map(MatchResult::group).distinct().toList()) {
      Files.copy(Path.of(file), image.path(file));
    }
    return image;
  }

  /** Returns the real path for one in the image, and creates its folder. */
  Path path(String seen) throws IOException {
    Path path = folder.resolve("root" + seen);
    Files.createDirectories(path.getParent());
    return path;
  }

  void write(String seen, String line) throws IOException {
    Files.writeString(path(seen), line + "\n");
  }

  /** Sets the mode, user, group and time of a file. */
  void setAttributes(String seen, String fields) throws IOException {
    Files.writeString(
        folder.resolve("attributes"),
        fields + " " + seen + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }
}
