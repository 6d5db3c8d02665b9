package dev.ordeal.simulator.programs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;

/** Defines a class while it runs, as libraries do that generate code. */
public final class Generates {
  private Generates() {}

  /** Belongs to the program itself. */
  public static final class Counter {
    /** Is zero until the class is initialised. */
    public static int count = 1;
  }

  /** Belongs to the program too. */
  public static class Parent {
    static {
      System.out.println("parent");
    }
  }

  /** Is initialised only when its field is read. */
  public interface Named {
    String NAME = String.join("", "na", "med");
  }

  /** Is defined from its file. */
  public static class Generated extends Parent implements Named {
    static {
      say("generated");
      say(NAME);
      say(new Throwable().getStackTrace()[0].getClassName());
    }

    @Override
    public String toString() {
      return "count " + Counter.count++;
    }
  }

  /** Prints a line for the generated class. */
  public static void say(String line) {
    System.out.println(line);
  }

  /** Defines it as a hidden class, beside this one, or in a class loader of its own. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    byte[] file;
    try (InputStream in = Generates.class.getResourceAsStream("Generates$Generated.class")) {
      file = in.readAllBytes();
    }
    Class<?> type =
        switch (arguments[0]) {
          case "hidden" -> MethodHandles.lookup().defineHiddenClass(file, true).lookupClass();
          case "beside" -> beside(file, "count ");
          case "varying" -> beside(file, "count" + System.nanoTime() / 1_000_000_000);
          case "linked" -> linked(beside(file, "count" + System.nanoTime() / 1_000_000_000), file);
          default ->
              new ClassLoader(Generates.class.getClassLoader()) {
                private final Class<?> defined = defineClass(null, file, 0, file.length);
              }.defined;
        };
    System.out.println(type.getConstructor().newInstance());
    if (!type.isHidden()) {
      say(type.getName() + " " + type.hashCode());
    }
  }

  /** Defines it under a name that the class path lacks, and with another word of six letters. */
  private static Class<?> beside(byte[] file, String word) throws ReflectiveOperationException {
    String name = Generates.class.getName() + "$Elsewhere";
    try {
      say("found " + Class.forName(name));
    } catch (ClassNotFoundException e) {
      say("not found");
    }
    try {
      say("loaded " + Generates.class.getClassLoader().loadClass(name));
    } catch (ClassNotFoundException e) {
      say("not loaded");
    }
    String text =
        new String(file, ISO_8859_1).replace("$Generated", "$Elsewhere").replace("count ", word);
    MethodHandles.lookup().defineClass(text.getBytes(ISO_8859_1));
    return Class.forName(name);
  }

  /** Defines a subclass of a generated class. */
  private static Class<?> linked(Class<?> parent, byte[] file) throws IllegalAccessException {
    String text =
        new String(file, ISO_8859_1)
            .replace("$Generated", "$Inheritor")
            .replace(constant(Parent.class), constant(parent));
    return MethodHandles.lookup().defineClass(text.getBytes(ISO_8859_1));
  }

  private static String constant(Class<?> type) {
    return (char) type.getName().length() + type.getName().replace('.', '/');
  }
}
