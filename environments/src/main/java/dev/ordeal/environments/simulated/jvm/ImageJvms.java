package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.Shortcut;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.HostedProgram;
import dev.ordeal.simulator.LinuxHost;
import dev.ordeal.simulator.linux.JavaProcess;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Chooses the JVM for each {@code java} that a container of one simulation starts. */
final class ImageJvms {
  private static final Pattern COMPILER_OPTION =
      Pattern.compile("-X(int|comp)|-XX:.*(Tiered|JVMCI|CICompiler|CompilationMode).*");

  private final ImageJava mode;

  private final Set<Shortcut> used = EnumSet.noneOf(Shortcut.class);
  private final Set<String> refusals = new LinkedHashSet<>();

  ImageJvms(ImageJava mode) {
    this.mode = mode;
  }

  void watch(Host host) {
    if (mode != ImageJava.OWN) {
      LinuxHost container = new LinuxHost(host);
      container.watchJava(process -> starts(container, process));
    }
  }

  private void starts(LinuxHost container, JavaProcess process) throws IOException {
    used.add(Shortcut.TUNED_JAVA);
    JavaStart start = process.inside(() -> JavaStart.of(process));
    if (start.isQuery()) {
      return;
    }
    Optional<JavaCommand> command = process.inside(start::command);
    if (mode == ImageJava.HOSTED && process.isOfCommand()) {
      if (command.isEmpty()) {
        refuse(start, "A Java program", "it starts neither a jar nor a class from a class path");
      } else {
        tryToHost(container, start, command.get());
      }
    }
    List<String> given = command.map(JavaCommand::options).orElse(start.words());
    if (given.stream().noneMatch(COMPILER_OPTION.asMatchPredicate())) {
      container.note("an image's JVM ran with its first compiler only");
      start.process().addOptions(List.of("-XX:TieredStopAtLevel=1"));
    }
  }

  /** Returns only if the program does not fit. */
  private void tryToHost(LinuxHost container, JavaStart start, JavaCommand command)
      throws IOException {
    HostedProgram program;
    try {
      program = start.process().inside(() -> new ImageClassPath(start).program(command));
    } catch (IOException | InvalidPathException e) {
      refuse(start, command.mainClass(), "its class path cannot be read: " + e.getMessage());
      return;
    }
    String name = program.mainClass();
    Optional<String> obstacle =
        start
            .obstacle(command)
            .or(() -> JvmFallbacks.reason(name))
            .or(() ->
                Optional.of("its container runs another Java program")
                    .filter(any -> container.hostsJava()));
    if (obstacle.isPresent()) {
      refuse(start, name, obstacle.get());
      return;
    }
    used.add(Shortcut.HOSTED_JAVA);
    container.note(
        "%s ran on JDK 25 in the JVM simulator, not on its image's %s"
            .formatted(name, start.jdk()));
    container.hostJava(start.process(), program, why -> JvmFallbacks.add(name, why));
  }

  private void refuse(JavaStart start, String program, String why) {
    refusals.add(
        "%s runs more slowly, on its image's %s, since %s".formatted(program, start.jdk(), why));
  }

  boolean hasUsed(Shortcut shortcut) {
    return used.contains(shortcut);
  }

  List<String> refusals() {
    return refusals.stream().map(Secrets::masked).toList();
  }
}
