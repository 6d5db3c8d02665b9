package dev.ordeal.harness.junit;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs tests and commands in a JVM of their own, as a user's build does. */
record UserProject(Path directory, List<Path> classPath, UnaryOperator<ProcessBuilder> machine) {
  UserProject(Path directory, List<Path> classPath) {
    this(directory, classPath, UnaryOperator.identity());
  }

  /** Returns what a class of tests printed, or one method that takes a world. */
  String test(String name, String... options) throws Exception {
    List<String> words = new ArrayList<>(List.of("-Dordeal.seed=1", "-Dordeal.threads=1"));
    words.addAll(List.of(options));
    words.addAll(List.of(UserProject.class.getName(), name));
    return java(words);
  }

  String ordeal(String... arguments) throws Exception {
    return java(
        Stream.concat(Stream.of("dev.ordeal.harness.cli.Ordeal"), Stream.of(arguments)).toList());
  }

  private String java(List<String> words) throws Exception {
    return java(Map.of(), words);
  }

  String java(Map<String, String> variables, List<String> words) throws Exception {
    Process process = start(variables, words);
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return output + "exit " + process.waitFor();
  }

  Process start(Map<String, String> variables, List<String> words) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath.stream()
                    .map(each -> each.toAbsolutePath().toString())
                    .collect(Collectors.joining(File.pathSeparator))));
    command.addAll(words);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(variables);
    return machine.apply(builder).directory(directory.toFile()).redirectErrorStream(true).start();
  }

  public static void main(String[] names) {
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(
                    Stream.of(names)
                        .map(name ->
                            name.contains("#")
                                ? DiscoverySelectors.selectMethod(
                                    name + "(dev.ordeal.harness.world.World)")
                                : DiscoverySelectors.selectClass(name))
                        .toList())
                .build(),
            new TestExecutionListener() {
              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                System.out.println(
                    test.getDisplayName()
                        + " "
                        + result.getStatus()
                        + " "
                        + result.getThrowable().map(Throwable::toString).orElse(""));
              }
            });
  }
}
