package dev.ordeal.runner.plan;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the real processor, whose features Linux programs can see in the simulation. */
final class Processor {
  /** Programs choose their code by these, and the last decides whether rdrand can be hidden. */
  private static final List<String> FEATURES = List.of("avx2", "avx512f", "sha_ni", "cpuid_fault");

  /** Its model and some features; empty if the system does not tell. */
  static final Optional<String> OF_THIS_MACHINE = read();

  private Processor() {}

  private static Optional<String> read() {
    try (Stream<String> all = Files.lines(Path.of("/proc/cpuinfo"))) {
      List<String> first = all.takeWhile(line -> !line.isBlank()).toList();
      List<String> flags = List.of(field(first, "flags").orElse("").split(" ", -1));
      return field(first, "model name")
          .map(model ->
              model
                  + FEATURES.stream()
                      .filter(flags::contains)
                      .collect(Collectors.joining(" ", " (", ")")));
    } catch (IOException | UncheckedIOException notLinux) {
      return Optional.empty();
    }
  }

  private static Optional<String> field(List<String> lines, String name) {
    return lines.stream()
        .filter(line -> line.startsWith(name))
        .findFirst()
        .map(line -> line.substring(line.indexOf(':') + 1).strip());
  }
}
