package dev.ordeal.simulator.kept;

import java.lang.invoke.MethodHandles;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;

/**
 * A generated class whose name an earlier process has used for another file, as with the random
 * field names in Hibernate's proxies. The JVM knows it by a new name, and the program sees the one
 * that it chose.
 */
record RenamedClass(Class<?> type, String realName) {
  private static final long NAME = Memory.offset(Class.class, "name");

  /** Defines a file beside the class that has its name, with a number that no other one has. */
  static RenamedClass define(Class<?> earlier, int number, byte[] file) {
    String name = earlier.getName();
    String realName = name + ClassState.ADDED + number;
    try {
      Class<?> type =
          MethodHandles.privateLookupIn(earlier, MethodHandles.lookup())
              .defineClass(rename(file, name.replace('.', '/'), realName.replace('.', '/')));
      Memory.put(type, NAME, 'L', name);
      ClassHeaders.renewLike(type, earlier, type.getClassLoader().hashCode());
      return new RenamedClass(type, realName);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot define a class beside " + name, e);
    }
  }

  private static byte[] rename(byte[] file, String from, String to) {
    ClassWriter writer = new ClassWriter(0);
    new ClassReader(file) {
      @Override
      public String readUTF8(int offset, char[] buffer) {
        String text = super.readUTF8(offset, buffer);
        if (text == null) {
          return null;
        }
        return text.equals(from) ? to : text.replace("L" + from + ";", "L" + to + ";");
      }
    }.accept(writer, 0);
    return writer.toByteArray();
  }

  /** Returns whether a class file names a class, and not just one whose name begins so. */
  static boolean mentions(byte[] file, String name) {
    String inFiles = name.replace('.', '/');
    return new String(file, StandardCharsets.UTF_8).contains(inFiles)
        && !Arrays.equals(rename(file, inFiles, inFiles + "$"), rename(file, inFiles, inFiles));
  }
}
