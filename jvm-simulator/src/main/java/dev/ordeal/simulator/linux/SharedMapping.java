package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A range of addresses that a process shares with others: a part of a real file, or of anonymous
 * memory.
 */
record SharedMapping(long start, long end, long offset, String device, long inode) {
  private static final int HEX = 16;

  /** Returns those of a process, as the real kernel lists them. */
  static List<SharedMapping> of(LinuxProcess process) throws IOException {
    List<String> lines =
        Unsimulated.get(() ->
            Files.readAllLines(
                Path.of("/proc/" + process.realId() + "/maps"), StandardCharsets.ISO_8859_1));
    return lines.stream()
        .filter(line -> line.charAt(line.indexOf(' ') + "rwxs".length()) == 's')
        .map(SharedMapping::parse)
        .toList();
  }

  private static SharedMapping parse(String line) {
    String[] fields = line.split(" ", -1);
    String[] range = fields[0].split("-", -1);
    return new SharedMapping(
        Long.parseLong(range[0], HEX),
        Long.parseLong(range[1], HEX),
        Long.parseLong(fields[2], HEX),
        fields[3],
        Long.parseUnsignedLong(fields[4]));
  }

  boolean contains(long address) {
    return start <= address && address < end;
  }
}
