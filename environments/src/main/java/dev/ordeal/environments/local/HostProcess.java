package dev.ordeal.environments.local;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.Leftover;
import dev.ordeal.targetapi.installed.ProcessTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A user's command on this machine. It has the tags of a node, so that its orphans can be found.
 */
public final class HostProcess implements Containers.Execution {
  private final Process process;
  private final String tag;
  private final Path output;
  private final Runnable afterKill;

  /**
   * Starts a command in the present folder.
   *
   * @param output a new file, whose name no other command has; it is deleted once {@link #exit} has
   *     read it
   * @param afterKill ends what it has started elsewhere, such as containers
   */
  public HostProcess(
      List<String> command, Map<String, String> variables, Path output, Runnable afterKill)
      throws IOException {
    this.afterKill = afterKill;
    this.output = output;
    this.tag = output.getFileName().toString();
    // Java would look for the program on its own PATH.
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(Stream.of("env"), command.stream()).toList())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().putAll(variables);
    builder.environment().putAll(ProcessTags.variables(HarnessId.own(), tag, "the tests"));
    process = builder.start();
    process.getOutputStream().close();
  }

  /** Removes the processes and folders of harnesses that were killed. */
  public static void removeLeftovers() throws IOException, EnvironmentException {
    for (Leftover each : hasProc() ? LocalLeftovers.find() : List.<Leftover>of()) {
      each.remove();
    }
  }

  private static boolean hasProc() {
    return Files.isDirectory(Path.of("/proc/self"));
  }

  @Override
  public CompletionStage<Containers.Exit> exit() {
    return process
        .onExit()
        .thenApply(ended -> new Containers.Exit(OptionalInt.of(ended.exitValue()), takeOutput()));
  }

  public boolean isRunning() {
    return process.isAlive();
  }

  private String takeOutput() {
    String text = outputSoFar();
    try {
      Files.deleteIfExists(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text;
  }

  @Override
  public String outputSoFar() {
    try (InputStream in = Files.newInputStream(output)) {
      in.skipNBytes(Math.max(0, Files.size(output) - Containers.OUTPUT_CHARS));
      return new String(in.readNBytes(Containers.OUTPUT_CHARS), StandardCharsets.UTF_8);
    } catch (NoSuchFileException takenAtExit) {
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void kill() {
    killAll(List.of(this));
    afterKill.run();
  }

  /** Kills these commands with their children, also those that have outlived their parent. */
  public static void killAll(List<HostProcess> commands) {
    Set<String> tags = commands.stream().map(each -> each.tag).collect(Collectors.toSet());
    try {
      Stream<ProcessHandle> tagged =
          (hasProc() ? Proc.pids() : List.<Long>of())
              .stream()
                  .filter(pid -> tags.contains(Proc.environment(pid).get(ProcessTags.TRIAL)))
                  .flatMap(pid -> ProcessHandle.of(pid).stream());
      Stream.concat(commands.stream().map(each -> each.process.toHandle()), tagged)
          .flatMap(each -> ProcessTree.of(each).stream())
          .toList()
          .forEach(ProcessHandle::destroyForcibly);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
