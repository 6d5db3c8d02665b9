package dev.ordeal.targetapi.installed;

import java.nio.file.Path;

/** The folder for what Ordeal can compute again. */
public final class UserCache {
  private UserCache() {}

  /** Returns a folder in it, which may not exist yet. */
  public static Path folder(String name) {
    String caches = System.getenv("XDG_CACHE_HOME");
    Path all =
        caches == null || caches.isEmpty()
            ? Path.of(System.getProperty("user.home"), ".cache")
            : Path.of(caches);
    return all.resolve("ordeal").resolve(name);
  }
}
