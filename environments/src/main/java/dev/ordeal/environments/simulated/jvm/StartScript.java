package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.simulator.Host;
import dev.ordeal.targetapi.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a shell script that starts one node of a simulation test as a real process. It gets no way
 * to the other nodes, since a real server at such an address would hold the user's data.
 */
public final class StartScript {
  /** Its name in the node's folder of a run. */
  public static final String NAME = "start.sh";

  /** No machine has these addresses (RFC 5737). */
  private static final String NOWHERE = "192.0.2.1";

  private static final String LOOPBACK = "127.0.0.1";
  private static final Pattern ADDRESS = Pattern.compile("(?<![\\d.])10\\.0\\.0\\.\\d+");

  private StartScript() {}

  static void write(Launch launch, Path seenHome, Host host, Path folder) throws IOException {
    Path home = folder.toAbsolutePath().resolve("real");
    Pattern paths =
        Pattern.compile("(?<![\\w./-])" + Pattern.quote(seenHome.toString()) + "(?![\\w.-])");
    String own = host.address().getHostAddress();
    UnaryOperator<String> real =
        text ->
            Shell.quoted(
                ADDRESS
                    .matcher(
                        paths.matcher(text).replaceAll(Matcher.quoteReplacement(home.toString())))
                    .replaceAll(found -> found.group().equals(own) ? LOOPBACK : NOWHERE));

    Map<Path, String> files = new TreeMap<>();
    launch.files().forEach((name, text) -> files.put(Path.of(WorkDirectory.CONFIG, name), text));
    launch.dataFiles().forEach((name, text) -> files.put(Path.of(WorkDirectory.DATA, name), text));
    List<String> command = new ArrayList<>(launch.command());
    if (JavaCommand.isJava(launch)) {
      files.put(
          Path.of(WorkDirectory.CONFIG, ".hosts"), LOOPBACK + " localhost " + host.name() + "\n");
      command.add(1, "-Djdk.net.hosts.file=" + WorkDirectory.CONFIG + "/.hosts");
    }

    List<String> lines = new ArrayList<>();
    lines.add("# Starts " + host.name() + " as a real process, without the other nodes.");
    lines.add("set -e");
    lines.add("mkdir -p " + Shell.quoted(home.resolve(WorkDirectory.DATA).toString()));
    lines.add("cd " + Shell.quoted(home.toString()));
    files.forEach((file, text) -> {
      lines.add("mkdir -p " + Shell.quoted(file.getParent().toString()));
      lines.add("printf %s " + real.apply(text) + " >" + Shell.quoted(file.toString()));
    });
    Stream<String> variables =
        launch.environment().entrySet().stream().map(each -> each.getKey() + "=" + each.getValue());
    lines.add(
        Stream.concat(variables, command.stream())
            .map(real)
            .collect(Collectors.joining(" ", "exec env ", "")));
    Files.write(folder.resolve(NAME), lines);
  }
}
