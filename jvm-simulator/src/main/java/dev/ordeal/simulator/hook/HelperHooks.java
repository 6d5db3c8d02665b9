package dev.ordeal.simulator.hook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Subprocesses that a program starts. Unless its host allows them, none really runs; but commands
 * that only query the host are harmless and are not refused.
 */
public final class HelperHooks {
  /**
   * Read-only commands. Those for which the simulation has no answer appear not to be installed.
   */
  private static final Set<String> ASKING =
      Set.of(
          "arch",
          "cat",
          "df",
          "du",
          "free",
          "getconf",
          "getent",
          "grep",
          "head",
          "hostname",
          "id",
          "ldconfig",
          "ldd",
          "locale",
          "ls",
          "lsb_release",
          "lsblk",
          "lscpu",
          "lsof",
          "netstat",
          "nproc",
          "ps",
          "readelf",
          "readlink",
          "stat",
          "sysctl",
          "ulimit",
          "uname",
          "uptime",
          "vmstat",
          "which",
          "whoami");

  private static final Set<String> SHELLS = Set.of("sh", "bash");

  /** Characters that would let a shell command do more than query the host. */
  private static final Pattern DOES_MORE = Pattern.compile("[;&<>`$\n]");

  private HelperHooks() {}

  /**
   * Returns a process that has already printed its answer and exited; null if the caller is not
   * simulated.
   *
   * @throws IOException if the simulated host does not have the command
   */
  public static Process start(ProcessBuilder builder) throws IOException {
    SimulatedProcess process = Running.process();
    if (process == null) {
      return null;
    }
    Optional<Process> child = process.startChild(builder);
    if (child.isPresent()) {
      return child.get();
    }
    List<String> words = new ArrayList<>(builder.command());
    if (words.size() > 1 && nameOf(words.get(0)).equals("env")) {
      words.remove(0);
    }
    words.set(0, nameOf(words.get(0)));
    boolean isShell =
        words.size() == 3 && SHELLS.contains(words.get(0)) && words.get(1).equals("-c");
    String line =
        isShell
            ? words.get(2).replaceAll("2> ?(/dev/null|&1)", "").strip()
            : String.join(" ", words);
    if (DOES_MORE.matcher(line).find()
        || !Stream.of(line.split("\\|", -1)).allMatch(HelperHooks::onlyAsks)) {
      throw Refusals.refused(
          "the program starts another one: " + String.join(" ", builder.command()));
    }
    Optional<String> answer = answer(line, process);
    if (answer.isEmpty() || !builder.redirectOutput().equals(ProcessBuilder.Redirect.PIPE)) {
      Running.loop().note("the program was told that its machine cannot run: " + line);
      throw new IOException(
          "Cannot run program \"" + words.get(0) + "\": error=2, No such file or directory");
    }
    return new Answered(answer.get());
  }

  private static boolean onlyAsks(String command) {
    return ASKING.contains(nameOf(command.strip().split(" ", 2)[0]));
  }

  private static String nameOf(String program) {
    return program.substring(program.lastIndexOf('/') + 1);
  }

  private static Optional<String> answer(String line, SimulatedProcess process) {
    return Optional.ofNullable(
        switch (line) {
          case "hostname", "hostname -f", "hostname -s", "uname -n" -> process.network().name();
          case "uname", "uname -s" -> "Linux";
          case "arch", "uname -m" -> System.getProperty("os.arch").replace("amd64", "x86_64");
          case "uname -o" -> "GNU/Linux";
          case "nproc", "getconf _NPROCESSORS_ONLN" -> "" + process.processors();
          case "getconf PAGESIZE", "getconf PAGE_SIZE" -> "4096";
          case "getconf CLK_TCK" -> "100";
          case "ulimit -n" -> "" + MachineHooks.mostFiles(0);
          case "ldconfig -p" -> "0 libs found in cache `/etc/ld.so.cache'";
          default -> null;
        });
  }

  /** A program that has printed a line and ended. */
  private static final class Answered extends Process {
    private final InputStream output;

    Answered(String line) {
      output = new ByteArrayInputStream((line + "\n").getBytes(UTF_8));
    }

    @Override
    public OutputStream getOutputStream() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
      return output;
    }

    @Override
    public InputStream getErrorStream() {
      return InputStream.nullInputStream();
    }

    @Override
    public int waitFor() {
      return 0;
    }

    @Override
    public int exitValue() {
      return 0;
    }

    @Override
    public void destroy() {}
  }
}
