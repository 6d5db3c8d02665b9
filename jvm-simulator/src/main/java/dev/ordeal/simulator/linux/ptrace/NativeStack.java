package dev.ordeal.simulator.linux.ptrace;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/**
 * Guesses the calls in which a stopped thread stands. It takes each word on the stack that points
 * behind a call instruction, so it needs no frame pointers, but may list calls that have returned.
 */
public final class NativeStack {
  private static final int MOST_FRAMES = 10;
  private static final int MOST_WORDS = 2048;
  private static final int HEX = 16;

  private record Code(long start, long end, long offset, String file) {
    static Code parse(String line) {
      String[] fields = line.split(" +", 6);
      String[] range = fields[0].split("-", 2);
      return new Code(
          Long.parseUnsignedLong(range[0], HEX),
          Long.parseUnsignedLong(range[1], HEX),
          Long.parseLong(fields[2], HEX),
          fields.length == 6 ? fields[5] : "");
    }

    String describe(long address) {
      if (!file.startsWith("/")) {
        return "generated code";
      }
      long place = address - start + offset;
      return ElfSymbols.functionAt(Path.of(file), place)
          .orElse(file.substring(file.lastIndexOf('/') + 1) + "+0x" + Long.toHexString(place));
    }
  }

  private NativeStack() {}

  /** Returns functions, or else files with offsets, from the innermost on. */
  public static List<String> of(Tracee tracee) throws IOException {
    List<Code> code =
        Files.readAllLines(Path.of("/proc/" + tracee.id() + "/maps"), StandardCharsets.ISO_8859_1)
            .stream()
            .filter(line -> line.charAt(line.indexOf(' ') + "rwx".length()) == 'x')
            .map(Code::parse)
            .toList();
    LongFunction<Optional<Code>> holder =
        address ->
            code.stream().filter(each -> each.start <= address && address < each.end).findFirst();
    long place = tracee.registers().get(Registers.INSTRUCTION);
    List<String> frames = new ArrayList<>();
    holder.apply(place).ifPresent(found -> frames.add(found.describe(place)));
    LongConsumer addCaller =
        address ->
            holder
                .apply(address)
                .filter(found -> followsCall(tracee, address))
                .ifPresent(found -> frames.add(found.describe(address - 1)));
    Cpu.CURRENT.linkRegister(tracee.registers()).ifPresent(addCaller);
    byte[] word = new byte[Long.BYTES];
    long top = tracee.registers().get(Registers.STACK);
    for (long i = 0;
        i < MOST_WORDS
            && frames.size() < MOST_FRAMES
            && tracee.ptrace().readMemory(tracee.id(), top + i * Long.BYTES, word);
        i++) {
      addCaller.accept(Struct.wrap(word).getLong());
    }
    return frames;
  }

  private static boolean followsCall(Tracee tracee, long address) {
    byte[] before = new byte[Long.BYTES];
    return tracee.ptrace().readMemory(tracee.id(), address - before.length, before)
        && Cpu.CURRENT.endsWithCall(before);
  }
}
