package dev.ordeal.runner.conformance;

import static dev.ordeal.runner.conformance.Facts.fact;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import javax.management.Notification;

/** Whether objects have hash codes of their own, however they are made and whoever asks first. */
final class HashFacts {
  private static final class Entry implements Serializable, Cloneable {
    private static final long serialVersionUID = 1;

    @Override
    public Object clone() throws CloneNotSupportedException {
      return super.clone();
    }
  }

  private static final class News extends Notification {
    private static final long serialVersionUID = 1;

    News() {
      super("news", "source", 1);
    }
  }

  private HashFacts() {}

  static void print() {
    ofOwnClass("plain objects", () -> new Object());
    ofOwnClass("constructed objects", Entry::new);
    ofOwnClass("objects with a parent in javax", News::new);
    ofOwnClass("clones", new Entry()::clone);
    ofOwnClass("deserialized objects", HashFacts::deserialized);
    ofOwnClass("allocated objects", HashFacts::allocated);
    ofOtherClass("arrays", () -> new int[0]);
    ofOtherClass("clones of arrays", new int[0]::clone);
    ofOtherClass("objects from a method reference", Object::new);
    ofOtherClass("queues", ArrayDeque::new);
    ofOtherClass("string builders", StringBuilder::new);
    ofOtherClass("exceptions", IllegalStateException::new);
    ofOtherClass("threads", Thread::new);
    ofOtherClass("lambdas", () -> capturing("text"));
    fact(
        "identities of values",
        () -> differ(() -> Instant.ofEpochSecond(1), System::identityHashCode));
    fact("identities of proxies", () -> differ(HashFacts::proxy, System::identityHashCode));
    fact("hash codes of JDK objects", () -> differ(AtomicLong::new, HashFacts::askedByJdk));
  }

  private static void ofOwnClass(String name, Callable<Object> make) {
    ofOtherClass(name, make);
    fact("the JDK's hash codes of " + name, () -> differ(make, HashFacts::askedByJdk));
  }

  private static void ofOtherClass(String name, Callable<Object> make) {
    fact(
        "hash codes of " + name,
        () ->
            List.of(
                differ(make, System::identityHashCode),
                differ(make, object -> object.hashCode()),
                differ(make, Object::hashCode),
                differ(make, Objects::hashCode)));
  }

  private static int askedByJdk(Object object) {
    return Arrays.hashCode(new Object[] {object});
  }

  private static boolean differ(Callable<Object> make, ToIntFunction<Object> hash)
      throws Exception {
    Set<Integer> codes = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      codes.add(hash.applyAsInt(make.call()));
    }
    return codes.size() > 95;
  }

  private static Supplier<String> capturing(String text) {
    return () -> text;
  }

  private static Object proxy() {
    return Proxy.newProxyInstance(
        HashFacts.class.getClassLoader(), new Class<?>[] {Runnable.class}, (self, m, a) -> null);
  }

  private static Object deserialized() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(new Entry());
    }
    return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
  }

  private static Object allocated() throws ReflectiveOperationException {
    Class<?> unsafe = Class.forName("sun.misc.Unsafe");
    Field instance = unsafe.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    return unsafe
        .getMethod("allocateInstance", Class.class)
        .invoke(instance.get(null), Entry.class);
  }
}
