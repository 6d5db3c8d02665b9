package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What the real execve(2) runs. It is never a script, whose real path the kernel would show to its
 * interpreter.
 *
 * @param arguments the address of {@code argv}
 */
record Executable(Inode file, long arguments) {
  private static final int FIRST_LINE_BYTES = 256;
  private static final int MOST_INTERPRETERS = 4;

  /** Finds the program for a path, or fails as execve(2) does. */
  static Executable find(Call call, HostFiles files, PathResolver paths, String named, long given)
      throws IOException {
    String path = named;
    long arguments = given;
    for (int i = 0; i <= MOST_INTERPRETERS; i++) {
      Inode file = paths.target(call, PathArgument.of(path)).existing();
      if (!file.isRegular()) {
        throw Errno.EACCES.error();
      }
      call.credentials().require(file, Credentials.EXECUTE);
      List<String> interpreter = Unsimulated.get(() -> interpreter(files.path(file.content())));
      files.addBinary(file.name);
      if (interpreter.isEmpty()) {
        return new Executable(file, arguments);
      }
      arguments =
          replaceFirst(
              call, arguments, Stream.concat(interpreter.stream(), Stream.of(path)).toList());
      path = interpreter.get(0);
    }
    throw Errno.ELOOP.error();
  }

  /** Returns the program after {@code #!} and its argument; empty if the file is no script. */
  private static List<String> interpreter(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      String start = new String(in.readNBytes(FIRST_LINE_BYTES), StandardCharsets.UTF_8);
      return start.startsWith("#!")
          ? List.of(start.substring(2).split("[\n\0]", 2)[0].strip().split("[ \t]+", 2))
          : List.of();
    } catch (AccessDeniedException e) {
      throw Errno.EACCES.error();
    }
  }

  private static long replaceFirst(Call call, long arguments, List<String> words) {
    long[] old =
        arguments == 0
            ? new long[0]
            : LongStream.iterate(arguments, at -> at + Long.BYTES)
                .map(call.memory()::readLong)
                .takeWhile(word -> word != 0)
                .toArray();
    long[] all =
        LongStream.concat(words.stream().mapToLong(call::scratch), LongStream.of(old).skip(1))
            .toArray();
    return call.scratch(Struct.longs(Arrays.copyOf(all, all.length + 1)));
  }
}
