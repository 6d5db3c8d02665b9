package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Ptrace;
import java.util.List;

/**
 * A path as a program has named it.
 *
 * @param folder the descriptor at which a relative path begins
 */
record PathArgument(int folder, String text) {
  static final int AT_FDCWD = Ptrace.AT_FDCWD;
  static final int AT_SYMLINK_NOFOLLOW = 0x100;
  static final int AT_EMPTY_PATH = 0x1000;

  /** Returns a path that begins in the working folder. */
  static PathArgument of(String text) {
    return new PathArgument(AT_FDCWD, text);
  }

  /** Reads one argument, as of {@code open}. */
  static PathArgument plain(Call call, int index) {
    return of(text(call, index));
  }

  /** Reads two arguments, as of {@code openat}. */
  static PathArgument at(Call call, int index) {
    return new PathArgument(call.intArg(index), text(call, index + 1));
  }

  private static String text(Call call, int index) {
    String text = call.memory().readText(call.arg(index));
    call.mention(text);

    return text;
  }

  /** Returns whether its last part is {@code .} or {@code ..}. */
  boolean endsWithDots() {
    return text.endsWith("/")
        ? new PathArgument(folder, text.substring(0, text.length() - 1)).endsWithDots()
        : List.of(".", "..").contains(Command.nameOf(text));
  }
}
