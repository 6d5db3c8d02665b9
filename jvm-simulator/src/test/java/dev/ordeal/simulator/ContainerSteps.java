package dev.ordeal.simulator;

import dev.ordeal.simulator.linux.Container;
import dev.ordeal.simulator.linux.ContainerOptions;
import dev.ordeal.simulator.linux.Exec;
import dev.ordeal.simulator.linux.Execution;
import dev.ordeal.simulator.linux.ImageFiles;
import dev.ordeal.simulator.linux.Mount;
import dev.ordeal.simulator.linux.Volume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The verbs of a {@link Script} that are about containers. */
final class ContainerSteps {
  private final Map<String, Volume> volumes = new HashMap<>();
  private final Map<LinuxHost, Execution> lastExecutions = new HashMap<>();

  static List<String> shell(List<String> words) {
    return List.of("sh", "-c", String.join(" ", words));
  }

  void play(String verb, LinuxHost host, List<String> words) {
    try {
      switch (verb) {
        case "container" -> host.setContainer(container(host, words));
        case "host-java" ->
            host.watchJava(process ->
                host.hostJava(process, hosted(process.arguments()), why -> print(host, why)));
        case "root" -> host.setRoot(true);
        case "beside" -> exec(host, new Exec(shell(words)));
        case "beside-as" ->
            exec(
                host,
                new Exec(
                    words.subList(1, words.size()),
                    Map.of(),
                    Optional.of(words.get(0)),
                    Optional.of("/etc")));
        case "abort" -> lastExecutions.get(host).kill();
        case "erase" -> host.erase();
        case "write" ->
            host.write(words.get(0), (words.get(1) + "\n").getBytes(StandardCharsets.UTF_8), 0640);
        case "read" -> print(host, "read " + text(host.read(words.get(0))));
        case "list" -> print(host, "listed " + host.list(words.get(0)));
        default -> throw new IllegalArgumentException(verb);
      }
    } catch (IOException e) {
      print(host, "refused: " + e.getMessage());
    }
  }

  /** Reads {@code java -cp FOLDER CLASS}, where the machine has the same folder. */
  private static HostedProgram hosted(List<String> command) {
    Path classes = Path.of(command.get(2));
    Map<String, String> defaults = new HashMap<>();
    System.getProperties().forEach((name, value) -> defaults.put((String) name, (String) value));
    defaults.put("user.dir", "/data");
    return new HostedProgram(
        List.of(new HostedProgram.Entry(classes, classes)),
        command.get(3),
        List.of(),
        List.of(),
        List.of(),
        defaults,
        Map.of(),
        Map.of());
  }

  private static void print(LinuxHost host, String text) {
    System.out.println(host.host() + ": " + text);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8).strip().replace('\n', '|');
  }

  private void exec(LinuxHost host, Exec command) {
    lastExecutions.put(
        host,
        host.exec(
            command,
            code -> {
              Execution done = lastExecutions.get(host);
              print(
                  host,
                  "%s [%s] [%s]%s"
                      .formatted(
                          code,
                          text(done.output()),
                          text(done.errors()),
                          done.endedWithProgram() ? " with the program" : ""));
            }));
  }

  /**
   * Reads the folder of an image, and settings such as {@code volume,NAME,PATH} and {@code init}.
   */
  private Container container(LinuxHost host, List<String> words) throws IOException {
    List<Mount> mounts = new ArrayList<>();
    Map<String, String> settings = new HashMap<>();
    for (String word : words.subList(1, words.size())) {
      String[] parts = word.split(",", -1);
      switch (parts[0]) {
        case "volume" ->
            mounts.add(
                new Mount.OfVolume(
                    parts[2],
                    volumes.computeIfAbsent(parts[1], Volume::named),
                    word.endsWith(",ro")));
        case "bind" ->
            mounts.add(
                new Mount.OfVolume(
                    parts[2], Volume.copyOf(Path.of(parts[1])), word.endsWith(",ro")));
        case "tmpfs" -> mounts.add(new Mount.Tmpfs(parts[1]));
        case "lines" -> mounts.add(new Mount.Lines(parts[1], line -> print(host, "line " + line)));
        default -> settings.put(parts[0], parts[parts.length - 1]);
      }
    }
    return new Container(
        image(Path.of(words.get(0))),
        mounts,
        settings.getOrDefault("user", ""),
        settings.getOrDefault("folder", ""),
        Optional.ofNullable(settings.get("name")),
        settings.getOrDefault("stop", ""),
        settings.containsKey("read-only"),
        settings.containsKey("init"),
        ContainerOptions.NONE);
  }

  /** Each line of the file {@code attributes} has a mode, a user, a group, a time and a path. */
  private static ImageFiles image(Path folder) throws IOException {
    Map<String, ImageFiles.Attributes> attributes = new HashMap<>();
    for (String line : Files.readAllLines(folder.resolve("attributes"))) {
      String[] fields = line.split(" ", 5);
      attributes.put(
          fields[4],
          new ImageFiles.Attributes(
              Integer.parseInt(fields[0], 8),
              Integer.parseInt(fields[1]),
              Integer.parseInt(fields[2]),
              Long.parseLong(fields[3])));
    }
    return new ImageFiles(folder.resolve("root"), attributes);
  }
}
