package dev.ordeal.simulator.linux.ptrace;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Stops the clock from which programs in Go draw the order of their maps. On x86-64 they read it
 * from the processor and not from the kernel, so its value is replaced in the program itself.
 */
public final class GoClock {
  /** The beginning of the note that Go's linker writes into the first page of each program. */
  private static final byte[] NOTE = {4, 0, 0, 0, 'G', 'o', 0, 0};

  private static final int PAGE_BYTES = 4096;

  /**
   * The instructions after {@code rdtsc} or {@code rdtscp}, which join both halves of its result:
   * {@code shl rdx, 32; add rax, rdx}.
   */
  private static final byte[] JOIN = {0x48, (byte) 0xc1, (byte) 0xe2, 0x20, 0x48, 1, (byte) 0xd0};

  /** As long as {@link #JOIN}: {@code xor eax, eax; nop}. */
  private static final byte[] ZERO = {0x31, (byte) 0xc0, 0x0f, 0x1f, 0x44, 0, 0};

  private static final int RDTSC = 0x0f31;
  private static final int RDTSCP = 0x01f9;

  private GoClock() {}

  /** Returns whether a program was written in Go. */
  public static boolean isGo(Path file) throws IOException {
    try (InputStream program = Files.newInputStream(file)) {
      return find(NOTE, program.readNBytes(PAGE_BYTES), 0) >= 0;
    }
  }

  /** Stops the clock in a process that has just begun this program in Go. */
  static void stop(Ptrace ptrace, int pid, Path file) throws IOException {
    Path process = Path.of("/proc/" + pid);

    String path = file.toRealPath().toString();
    for (String area : Files.readAllLines(process.resolve("maps"))) {
      if (area.contains(" r-xp ") && area.endsWith(path)) {
        String[] bounds = area.substring(0, area.indexOf(' ')).split("-", -1);
        stop(ptrace, pid, Long.parseLong(bounds[0], 16), Long.parseLong(bounds[1], 16));
      }
    }
  }

  private static void stop(Ptrace ptrace, int pid, long begin, long end) {
    byte[] code = new byte[Math.toIntExact(end - begin)];
    ptrace.readMemory(pid, begin, code);
    for (int at = find(JOIN, code, 2); at >= 0; at = find(JOIN, code, at + 1)) {
      int before = ((code[at - 2] & 0xff) << Byte.SIZE) | (code[at - 1] & 0xff);
      if (before == RDTSC || before == RDTSCP) {
        ptrace.patch(pid, begin + at, ZERO);
      }
    }
  }

  /** Returns where bytes contain others, from a position on; -1 if nowhere. */
  private static int find(byte[] wanted, byte[] bytes, int from) {
    for (int at = from; at <= bytes.length - wanted.length; at++) {
      if (bytes[at] == wanted[0]
          && Arrays.equals(bytes, at, at + wanted.length, wanted, 0, wanted.length)) {
        return at;
      }
    }
    return -1;
  }
}
