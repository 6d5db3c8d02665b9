package dev.ordeal.harness.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** What a command printed, and how it ended. */
record Result(int exitCode, String out, String err) {

  /** Joins the lines that a search of real copies has wrapped. */
  static String unwrapped(String text) {
    return text.replaceAll("\n {4,}", " ");
  }

  /** Returns it with each sentence on one line. */
  Result unwrapped() {
    return new Result(exitCode, unwrapped(out), err);
  }

  /** Runs the command that picocli makes of these arguments, in this JVM. */
  static Result of(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine commandLine = Ordeal.commandLine();
    commandLine.setOut(new PrintWriter(out));
    commandLine.setErr(new PrintWriter(err));
    int exitCode = commandLine.execute(arguments);
    return new Result(exitCode, out.toString(), err.toString());
  }

  /** Runs the command in a JVM with these further environment variables. */
  static Result inOwnJvm(Map<String, String> variables, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = OrdealJvm.command(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(variables);
    Process process = builder.start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), out, err);
  }
}
