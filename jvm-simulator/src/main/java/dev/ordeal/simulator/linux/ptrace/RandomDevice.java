package dev.ordeal.simulator.linux.ptrace;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;

/**
 * Makes C++'s {@code std::random_device} ask the kernel. It prefers {@code rdseed}, which {@link
 * ProcessorFeatures} cannot hide on most processors of AMD.
 */
final class RandomDevice {
  static final String LIBRARY = "/libstdc++.so";

  private static final String NEXT_NUMBER = "_ZNSt13random_device9_M_getvalEv";

  /** {@code push rax; getrandom(rsp, 4, 0); pop rax; ret}. */
  private static final byte[] FROM_KERNEL =
      HexFormat.of().parseHex("504889e76a045e31d2b83e0100000f0558c3");

  private RandomDevice() {}

  /** Changes the open library in a process's memory, if its loader has mapped it. */
  static void redirect(Tracee tracee, int descriptor) throws IOException {
    Path file = Path.of("/proc/" + tracee.id() + "/fd/" + descriptor);
    String inode = " " + Files.getAttribute(file, "unix:ino") + " ";
    List<String> areas =
        Files.readAllLines(Path.of("/proc/" + tracee.id() + "/maps"), StandardCharsets.ISO_8859_1)
            .stream()
            .filter(area -> area.contains(inode) && area.contains(LIBRARY))
            .toList();
    if (areas.isEmpty()) {
      return;
    }
    String first = areas.get(0);
    OptionalLong function = ElfSymbols.exported(file, NEXT_NUMBER, FROM_KERNEL.length);
    long place = bound(first, 0) + function.orElse(0);
    // A program may also map the library as data.
    boolean isLoadedOnce = areas.stream().filter(area -> area.contains("p 00000000 ")).count() == 1;
    if (function.isPresent()
        && isLoadedOnce
        && areas.stream()
            .anyMatch(area ->
                area.contains(" r-xp ") && bound(area, 0) <= place && place < bound(area, 1))) {
      tracee.ptrace().patch(tracee.id(), place, FROM_KERNEL);
    }
  }

  private static long bound(String area, int which) {
    return Long.parseLong(area.split("[- ]", 3)[which], 16);
  }
}
