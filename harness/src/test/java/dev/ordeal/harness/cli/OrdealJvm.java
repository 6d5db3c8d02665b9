package dev.ordeal.harness.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the command that runs Ordeal in a second JVM, with the classes of this one. */
public final class OrdealJvm {
  private OrdealJvm() {}

  /** Returns a list to which the caller can add more arguments. */
  public static List<String> command(String... arguments) {
    return command(List.of("-XX:TieredStopAtLevel=1"), arguments);
  }

  static List<String> command(List<String> jvmOptions, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Ordeal.class.getName()));
    command.addAll(List.of(arguments));
    return command;
  }
}
