package dev.ordeal.harness.cli;

import dev.ordeal.harness.target.JsonHttp;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Loads a user's classes, with the user's Jackson and Netty if they differ from Ordeal's. */
final class UserClasses extends URLClassLoader {

  private final List<String> unshared = new ArrayList<>();

  UserClasses(List<Path> entries, ClassLoader ordeal) throws IOException {
    super(new URL[0], ordeal);
    for (Path entry : entries) {
      addURL(entry.toUri().toURL());
    }
    if (differs("tools/jackson/databind/cfg/PackageVersion.class")) {
      // JsonHttp returns Jackson's types to the client.
      unshared.addAll(
          List.of("tools.jackson.", "com.fasterxml.jackson.", JsonHttp.class.getName()));
    }
    if (differs("META-INF/io.netty.versions.properties")) {
      unshared.add("io.netty.");
    }
  }

  private boolean differs(String file) throws IOException {
    URL users = findResource(file);
    URL ordeals = getParent().getResource(file);
    return users != null && (ordeals == null || !Arrays.equals(read(users), read(ordeals)));
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (unshared.stream().noneMatch(name::startsWith)) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    String file = name.replace('.', '/') + ".class";
    URL ordeals = getParent().getResource(file);
    // The user's jars may hold an earlier release of Ordeal.
    if (ordeals == null
        || (findResource(file) != null && !name.startsWith(JsonHttp.class.getName()))) {
      return findClass(name);
    }
    // Ordeal's class is defined again, so that it links to the user's part of the library.
    try {
      byte[] bytes = read(ordeals);
      return defineClass(
          name, bytes, 0, bytes.length, getParent().loadClass(name).getProtectionDomain());
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static byte[] read(URL file) throws IOException {
    try (InputStream in = file.openStream()) {
      return in.readAllBytes();
    }
  }
}
