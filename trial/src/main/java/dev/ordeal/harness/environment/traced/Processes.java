package dev.ordeal.harness.environment.traced;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the state of processes and threads from the kernel. */
final class Processes {
  private Processes() {}

  /** Returns the process that a thread belongs to; 0 if it is gone. */
  static int groupOf(int thread) {
    return number(thread, "Tgid:");
  }

  /** Returns the process that started this one; 0 if it is gone. */
  static int parentOf(int thread) {
    return number(thread, "PPid:");
  }

  private static int number(int thread, String field) {
    try {
      for (String line : Files.readAllLines(Path.of("/proc/" + thread + "/status"))) {
        if (line.startsWith(field)) {
          return Integer.parseInt(line.substring(field.length()).strip());
        }
      }
    } catch (IOException e) {
      return 0;
    }
    return 0;
  }

  /** Returns whether a process has stopped itself. */
  static boolean isStopped(int pid) throws IOException {
    return state(pid) == 'T';
  }

  /** Returns the letter for the state of a thread; see proc(5). */
  private static char state(int thread) throws IOException {
    String stat = Files.readString(Path.of("/proc/" + thread + "/stat"));
    return stat.charAt(stat.lastIndexOf(')') + 2);
  }
}
