package dev.ordeal.runner.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** A server that starts after a time which the real machine decides. */
public final class LeakingTarget extends HttpTarget {
  /** Waits a microsecond for each hundredth of a second that the machine has run, modulo 100 s. */
  public static void main(String[] arguments) throws IOException {
    String uptime = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
    LockSupport.parkNanos(1_000 * (Long.parseLong(uptime.replace(".", "")) % 10_000));
    HttpTarget.main(arguments);
  }
}
