package dev.ordeal.environments.simulated.image;

import dev.ordeal.harness.target.ClassPath;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Decompresses zstd. Its library is large and rarely needed, so it is fetched on first use, and
 * loaded apart from the version that a system under test may have.
 */
final class Zstd extends FilterInputStream {
  private static final String LIBRARY = "com.github.luben:zstd-jni:1.6.0-3";
  private static Optional<ClassLoader> classes = Optional.empty();

  Zstd(InputStream compressed) throws IOException {
    super(decoder(compressed));
  }

  private static synchronized InputStream decoder(InputStream compressed) throws IOException {
    try {
      if (classes.isEmpty()) {
        Path jar = ClassPath.maven(LIBRARY).entries().get(0);
        classes =
            Optional.of(
                new URLClassLoader(
                    new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader()));
      }
      return classes
          .get()
          .loadClass("com.github.luben.zstd.ZstdInputStreamNoFinalizer")
          .asSubclass(InputStream.class)
          .getConstructor(InputStream.class)
          .newInstance(compressed);
    } catch (ReflectiveOperationException | IllegalStateException | LinkageError e) {
      throw new IOException(
          "zstd needs %s, which cannot be loaded: %s"
              .formatted(LIBRARY, String.valueOf(e.getMessage()).replace('\n', ' ')),
          e);
    }
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    try {
      return super.read(bytes, offset, length);
    } catch (IOException e) {
      throw ImageRefusal.damaged("zstd: " + e.getMessage());
    }
  }
}
