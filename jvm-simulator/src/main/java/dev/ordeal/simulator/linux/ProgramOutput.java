package dev.ordeal.simulator.linux;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Passes what a program prints to its log, and remembers the line that tells why it ends. */
final class ProgramOutput {
  /** How Go, Rust, C, C++, Redis and PostgreSQL begin to report a crash. */
  private static final List<String> CRASHES =
      List.of(
          "panic: ",
          "fatal error: ",
          " panicked at ",
          ": Assertion ",
          "terminate called",
          " # ==> ",
          "Guru Meditation",
          " crashed by signal",
          "PANIC: ",
          "TRAP: ");

  /** How loggers mark an error after which a program usually exits. */
  private static final List<String> FATAL_ERRORS =
      List.of("FATAL", "Fatal", "\"fatal\"", "[FTL]", " C | ");

  private static final Pattern THROWN =
      Pattern.compile("(PHP )?(Fatal )?\\w{0,60}[Ee]rror( \\[\\w+])?:");
  private static final Pattern LAST_OF_TRACE =
      Pattern.compile("Node\\.js v|thrown in /|#\\d+ \\{main}");
  private static final Pattern JAVA_FRAME = Pattern.compile("\t(at |\\.\\.\\. \\d)");

  private static final Pattern RUBY_FRAME = Pattern.compile("(from )?\\S+:\\d+:in [`'][^']*'");

  private static final int GO_PANIC = 2;
  private static final int RUST_PANIC = 101;
  private static final int RECENT_LINES = 5;
  private static final int LONGEST_MESSAGE = 400;
  private static final int TAIL_LINES = 300;
  private static final int LONGEST_IN_TAIL = 20_000;

  private final PrintStream log;
  private final ByteArrayOutputStream unfinished = new ByteArrayOutputStream();
  private final Deque<String> recent = new ArrayDeque<>();
  private final Deque<String> tail = new ArrayDeque<>();
  private String crash;
  private Optional<String> thrown = Optional.empty();

  ProgramOutput(PrintStream log) {
    this.log = log;
  }

  void write(byte[] data) {
    int begin = 0;
    for (int i = 0; i < data.length; i++) {
      if (data[i] == '\n') {
        unfinished.write(data, begin, i - begin);
        read(unfinished.toString(StandardCharsets.UTF_8));
        unfinished.reset();
        begin = i + 1;
      }
    }
    unfinished.write(data, begin, data.length - begin);
    log.write(data, 0, data.length);
  }

  private void read(String printed) {
    if (tail.size() == TAIL_LINES) {
      tail.removeFirst();
    }
    tail.add(printed.length() > LONGEST_IN_TAIL ? "" : printed);
    String line = printed.strip();
    if (line.isEmpty()
        || JAVA_FRAME.matcher(printed).lookingAt()
        || (line.endsWith("'") && RUBY_FRAME.matcher(line).matches())) {
      return;
    }
    if (crash != null && crash.endsWith(":")) {
      // Rust prints the message below the place.
      crash += " " + line;
    } else if (CRASHES.stream().anyMatch(line::contains)
        && !(crash != null && recent.contains(crash))) {
      crash = line;
    }
    // An indented line is a property of the error that was thrown.
    if (THROWN.matcher(printed).lookingAt()) {
      thrown = Optional.of(line);
    }
    // After an uncaught error and its stack, Node.js and PHP end with a line that says nothing.
    recent.addFirst(LAST_OF_TRACE.matcher(line).lookingAt() ? thrown.orElse(line) : line);
    if (recent.size() > RECENT_LINES) {
      recent.removeLast();
    }
  }

  /** Returns the line that reported the last crash. */
  Optional<String> crash() {
    return Optional.ofNullable(crash).map(ProgramOutput::shortened);
  }

  /** Returns that line if a process has exited as after a panic of Go or Rust. */
  Optional<String> panic(ExitStatus status) {
    return crash()
        .filter(line ->
            switch (status.shellCode()) {
              case GO_PANIC -> line.startsWith("panic: ") || line.startsWith("fatal error: ");
              case RUST_PANIC -> line.contains(" panicked at ");
              default -> false;
            });
  }

  List<String> tail() {
    return List.copyOf(tail);
  }

  /**
   * Returns the line that best explains an exit with an error. Stored scenarios tell failures apart
   * by it, so the choice must stay as it is.
   */
  Optional<String> lastWords() {
    return crash()
        .or(() ->
            recent.stream()
                .filter(line -> FATAL_ERRORS.stream().anyMatch(line::contains))
                .findFirst())
        .or(() -> recent.stream().findFirst())
        .map(ProgramOutput::shortened);
  }

  private static String shortened(String line) {
    return line.substring(0, Math.min(line.length(), LONGEST_MESSAGE));
  }
}
