package dev.ordeal.simulator.linux;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes one thread's calls with which glibc's loader tries subfolders for the features of the
 * real processor: it opens a library, and then asks for its folder. Their number must not shift a
 * trial. So two folders that every processor tries count for all that Intel's with AVX-512 try, and
 * the others are free.
 */
final class LoaderProbes {
  private static final Pattern LIBRARY =
      Pattern.compile(
          "((?:.*/)?(glibc-hwcaps/x86-64-v\\d|tls|haswell|xeon_phi|avx512_1|x86_64))/[^/]+\\.so[^/]*");

  /** The levels v2 to v4, since glibc 2.33. */
  private static final int LEVELS = 3;

  /** The combinations of tls, haswell, avx512_1 and x86_64, until glibc 2.36. */
  private static final int COMBINATIONS = 15;

  private Optional<String> freeFolder = Optional.empty();

  /** Returns for how many tries a call counts, which is 1 for any other call. */
  int weigh(Call call) {
    Optional<String> folder = freeFolder;
    freeFolder = Optional.empty();
    try {
      return switch (call.sys()) {
        case OPEN -> weighOpen(call, 0);
        case OPENAT -> weighOpen(call, 1);
        case STAT -> weighStat(call, 0, folder);
        case NEWFSTATAT -> weighStat(call, 1, folder);
        default -> 1;
      };
    } catch (ErrnoException reportedByTheCall) {
      return 1;
    }
  }

  private int weighOpen(Call call, int path) {
    if (call.intArg(path + 1) != Description.O_CLOEXEC) {
      return 1;
    }
    Matcher library = LIBRARY.matcher(call.memory().readText(call.arg(path)));
    if (!library.matches()) {
      return 1;
    }
    return switch (library.group(2)) {
      case "glibc-hwcaps/x86-64-v2" -> LEVELS;
      case "tls" -> COMBINATIONS;
      default -> {
        freeFolder = Optional.of(library.group(1));
        yield 0;
      }
    };
  }

  /** Some versions of glibc leave a slash after the folder. */
  private static int weighStat(Call call, int path, Optional<String> free) {
    return free.filter(folder ->
            call.memory().readText(call.arg(path)).replaceFirst("/$", "").equals(folder))
            .isPresent()
        ? 0
        : 1;
  }
}
