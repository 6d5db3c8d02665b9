package dev.ordeal.simulator.programs;

import java.beans.Introspector;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Initialises classes in every way, and prints what would show the state of an earlier process. */
@SuppressWarnings({"InterfaceWithOnlyStatics", "MutablePublicArray", "UnusedVariable"})
public final class Statics {
  private static int starts;

  private Statics() {}

  static int say(String what) {
    System.out.println(what);
    return what.length();
  }

  interface Table {
    List<String> ROWS = new ArrayList<>();
    long BEGUN = System.nanoTime();
    double HALF = say("Table") / 2.0;
    boolean SET = HALF > 0;
  }

  interface WithDefault {
    int FIRST = say("WithDefault");

    int get();

    default void nothing() {}
  }

  interface OfLambda {
    int FIRST = say("OfLambda");

    int get();

    default void nothing() {}
  }

  static class Parent {
    static int inherited = say("Parent");
  }

  static final class Child extends Parent implements Table, WithDefault {
    static final int OWN = say("Child");

    Child(int argument) {}

    @Override
    public int get() {
      return OWN;
    }
  }

  static final class Framed {
    static final String BY_TRACE = new Throwable().getStackTrace()[0].getMethodName();
    static final String BY_WALKER =
        StackWalker.getInstance().walk(Stream::findFirst).orElseThrow().getMethodName();
  }

  static final class ByName {
    static final int FIRST = say("ByName");
  }

  static final class ByLoader {
    static final int FIRST = say("ByLoader");
  }

  static final class ByField {
    static final int FIRST = say("ByField");
  }

  static final class ByHandle {
    static int first = say("ByHandle");
  }

  static final class ByLookup {
    static final int FIRST = say("ByLookup");
  }

  static final class ByUnsafe {
    static final int FIRST = say("ByUnsafe");
  }

  static final class ByReference {
    static final int FIRST = say("ByReference");
  }

  static final class ByStream implements Serializable {
    private static final long serialVersionUID = 1;
    static final int FIRST = say("ByStream");
  }

  static final class Broken {
    static final int FIRST = Integer.parseInt("broken");
  }

  /** Works for longer than a thread's turn. */
  static final class Slow {
    static long sum;

    static {
      for (int i = 0; i < 3_000_000; i++) {
        sum += i;
      }
    }
  }

  enum Colour {
    RED
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface Painted {
    Colour value() default Colour.RED;
  }

  @Painted
  interface Service {
    @Painted(Colour.RED)
    boolean isRed();
  }

  /** Prints, and then holds the monitors of two classes until it is killed. */
  @SuppressWarnings("LockOnNonEnclosingClassLiteral")
  public static void main(String[] arguments) throws Throwable {
    say("start " + ++starts);
    say(Framed.BY_TRACE + " " + Framed.BY_WALKER);
    byInstructions();
    byReflection();
    enums();
    for (int i = 0; i < 2; i++) {
      try {
        say("broken " + Broken.FIRST);
      } catch (LinkageError e) {
        say(e.getClass().getSimpleName());
      }
    }
    new Thread(() -> say("other sum " + Slow.sum)).start();
    say("sum " + Slow.sum);
    say("hash " + Parent.class.hashCode());
    say("old " + ++OldStatics.COUNT[0]);
    new Thread(Statics::hold).start();
    synchronized (Parent.class) {
      hold();
    }
  }

  private static void byInstructions() {
    say("inherited " + Child.inherited++);
    new Child(say("argument")).nothing();
    Child.ROWS.add("row");
    say("rows " + Table.ROWS.size() + " " + Table.HALF + " " + Table.SET);
    long begun = 0;
    // Often enough to be compiled.
    for (int i = 0; i < 200_000; i++) {
      begun = begun();
    }
    say("begun " + begun);
    OfLambda lambda = () -> 1;
    Supplier<ByReference> reference = ByReference::new;
    say("referred " + lambda.get() + " " + reference.get().getClass().getSimpleName());
  }

  private static long begun() {
    return Table.BEGUN;
  }

  private static void byReflection() throws Throwable {
    ClassLoader loader = Statics.class.getClassLoader();
    Class.forName(ByLoader.class.getName(), false, loader);
    Class.forName(ByName.class.getName());
    Class.forName(ByLoader.class.getName(), true, loader);
    say("field " + ByField.class.getDeclaredField("FIRST").get(null));
    MethodHandles.Lookup lookup = MethodHandles.lookup();
    say("handle " + (int) lookup.findStaticVarHandle(ByHandle.class, "first", int.class).get());
    lookup.ensureInitialized(ByLookup.class);
    var unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
    unsafe.setAccessible(true);
    unsafe
        .getType()
        .getMethod("allocateInstance", Class.class)
        .invoke(unsafe.get(null), ByUnsafe.class);
    MethodType type = MethodType.methodType(void.class, Child.class);
    lookup.findStatic(Statics.class, "take", type).invokeExact(new Child(0));
    read(ByStream.class.getName());
    say(Arrays.toString(Child.class.getDeclaredFields()));
    say(Arrays.toString(Table.class.getDeclaredMethods()));
  }

  static void take(Child child) {
    say("taken " + child.get());
  }

  /** Reads a serialised object without fields. */
  @SuppressWarnings("BanSerializableRead")
  private static void read(String type) throws IOException, ClassNotFoundException {
    HexFormat hex = HexFormat.of();
    StringBuilder stream =
        new StringBuilder("aced00057372" + hex.toHexDigits((short) type.length()));
    type.chars().forEach(letter -> stream.append(hex.toHexDigits((byte) letter)));
    stream.append(hex.toHexDigits(1L)).append("0200007870");
    new ObjectInputStream(new ByteArrayInputStream(hex.parseHex(stream))).readObject();
  }

  private static void enums() throws Exception {
    Service service =
        (Service)
            Proxy.newProxyInstance(
                Service.class.getClassLoader(),
                new Class<?>[] {Service.class},
                (proxy, method, values) ->
                    method.getAnnotation(Painted.class).value() == Colour.RED);
    say(
        "red "
            + List.of(
                Colour.valueOf("RED") == Colour.RED,
                EnumSet.allOf(Colour.class).iterator().next() == Colour.RED,
                Service.class.getAnnotation(Painted.class).value() == Colour.RED,
                Service.class.getMethod("isRed").getAnnotation(Painted.class).value() == Colour.RED,
                service.isRed()));
    Method getter =
        Introspector.getBeanInfo(Service.class).getPropertyDescriptors()[0].getReadMethod();
    say("bean " + (getter.getAnnotation(Painted.class).value() == Colour.RED));
  }

  private static synchronized void hold() {
    say("holds");
    try {
      Thread.sleep(Long.MAX_VALUE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
