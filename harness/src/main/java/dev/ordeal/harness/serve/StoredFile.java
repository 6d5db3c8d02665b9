package dev.ordeal.harness.serve;

import dev.ordeal.report.RunStore;
import dev.ordeal.report.search.SearchRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A file of a run, a nightly run or an experiment. Its path may contain links such as {@code
 * latest}, but the file itself always lies in one of these directories of the store.
 *
 * @param path the file after all links were resolved
 */
record StoredFile(Path path) {
  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "json", "application/json; charset=utf-8",
          "jsonl", "text/plain; charset=utf-8",
          "log", "text/plain; charset=utf-8",
          "md", "text/plain; charset=utf-8",
          "txt", "text/plain; charset=utf-8",
          "scenario", "text/plain; charset=utf-8",
          "xml", "text/plain; charset=utf-8");

  /**
   * Isolates HTML files of the store, which anyone may have written: their scripts run in an origin
   * of their own and cannot read other runs.
   */
  static final String PAGE_POLICY =
      "sandbox allow-scripts allow-downloads; default-src 'none'; style-src 'unsafe-inline';"
          + " script-src 'unsafe-inline'; base-uri 'none'; form-action 'none';"
          + " frame-ancestors 'none'";

  /** Returns the file at this path below the root of the store, if the server may show it. */
  static Optional<StoredFile> find(Path root, List<String> names) {
    Path path = root;
    try {
      for (String name : names) {
        path = path.resolve(name);
      }
      Path real = path.toRealPath();
      return real.startsWith(root)
              && Files.isRegularFile(real, LinkOption.NOFOLLOW_LINKS)
              && isInRun(root, root.relativize(real))
          ? Optional.of(new StoredFile(real))
          : Optional.empty();
    } catch (IOException | InvalidPathException notThere) {
      return Optional.empty();
    }
  }

  private static boolean isInRun(Path root, Path inside) {
    int names = inside.getNameCount();
    return (names > 2 && isIn(root, inside.subpath(0, 2)))
        || (names > 3
            && Stream.of("nights", "experiments", SearchRecord.FOLDER).anyMatch(inside::startsWith)
            && isIn(root.resolve(inside.getName(0)), inside.subpath(1, 3)));
  }

  private static boolean isIn(Path root, Path run) {
    return new RunStore(root)
        .find(run.getName(0).toString(), run.getName(1).toString())
        .isPresent();
  }

  /** Returns a response with the current contents of the file. */
  Response answer() throws IOException {
    String name = path.getFileName().toString();
    String ending = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    String type = TYPES.getOrDefault(ending, "application/octet-stream");
    long length = Files.size(path);
    Response answer = Response.stream(type, length, out -> copy(length, out));
    if (ending.equals("html")) {
      return answer.with("Content-Security-Policy", PAGE_POLICY);
    }
    return TYPES.containsKey(ending) ? answer : answer.with("Content-Disposition", "attachment");
  }

  /** Copies exactly the announced length, because the file of a running trial may grow. */
  private void copy(long length, OutputStream out) throws IOException {
    try (InputStream in = Files.newInputStream(path, LinkOption.NOFOLLOW_LINKS)) {
      byte[] buffer = new byte[64 * 1024];
      long left = length;
      while (left > 0) {
        int read = in.read(buffer, 0, (int) Math.min(left, buffer.length));
        if (read < 0) {
          throw new IOException(path + " became shorter while it was sent");
        }
        out.write(buffer, 0, read);
        left -= read;
      }
    }
  }
}
