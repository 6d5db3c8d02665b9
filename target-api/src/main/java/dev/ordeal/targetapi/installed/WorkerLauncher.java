package dev.ordeal.targetapi.installed;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The JVM that has started a worker, as the worker sees it. A worker has no network, and in a
 * container it sees only the files that it has asked for. Each failure is an {@link IOException}
 * with one line.
 */
public interface WorkerLauncher {
  /** Set in a worker only. */
  AtomicReference<Optional<WorkerLauncher>> OF_THIS_JVM = new AtomicReference<>(Optional.empty());

  /** Returns once the worker can read these files. The launcher may replace the worker instead. */
  void share(List<Path> files) throws IOException;

  /** Returns the jars of Maven artifacts. */
  List<Path> resolve(List<String> coordinates, List<String> exclusions) throws IOException;

  /**
   * Unpacks an image for the project in a folder, and returns its digest; empty if it is missing
   * and may not be pulled.
   */
  Optional<String> image(String name, Path folder, boolean mayPull) throws IOException;

  /** Builds and unpacks an image from a tar archive, and returns its digest. */
  String build(byte[] context, Map<String, String> options) throws IOException;
}
