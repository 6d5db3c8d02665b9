package dev.ordeal.simulator.programs;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks about its machine. The first argument says what. */
@SuppressWarnings("restricted")
public final class Machine {
  private Machine() {}

  private static final class Thing {}

  private static int comparisonsOfSkipList() {
    AtomicInteger count = new AtomicInteger();
    Set<Integer> set =
        new ConcurrentSkipListSet<>((a, b) -> {
          count.incrementAndGet();
          return a.compareTo(b);
        });
    IntStream.range(0, 1_000).forEach(set::add);
    return count.get();
  }

  /** Prints the answers. */
  public static void main(String[] arguments) throws Exception {
    File folder = new File(arguments[arguments.length - 1]);
    switch (arguments[0]) {
      case "figures" -> {
        System.out.println(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        System.out.println(folder.getUsableSpace() >> 30);
        NetworkInterface.networkInterfaces()
            .forEach(each -> System.out.println(each.getInterfaceAddresses()));
        System.out.println(
            ManagementFactory.getMemoryPoolMXBeans().stream()
                .map(pool -> pool.getUsage().getUsed())
                .toList());
        System.out.println(new Object().hashCode() + " " + new Thing().hashCode());
        System.out.println(comparisonsOfSkipList() + " " + ThreadLocalRandom.current().nextInt());
      }
      case "identities" -> {
        Object[] data = {
          new byte[1], ByteBuffer.allocate(1), new ArrayList<String>(), "interned", Long.valueOf(7)
        };
        int[] codes = Stream.of(data).mapToInt(System::identityHashCode).toArray();
        System.gc();
        for (int i = 0; i < data.length; i++) {
          System.out.println(codes[i] == System.identityHashCode(data[i]) ? codes[i] : 1);
        }
        System.out.println(data[0].hashCode() == codes[0]);
      }
      case "references" -> {
        Reference<Object> weak = new WeakReference<>(new Object());
        Map<Object, String> cache = new WeakHashMap<>();
        cache.put(new Object(), "entry");
        System.gc();
        System.out.println(weak.refersTo(null) + " " + cache.values());
        weak.clear();
        System.out.println(weak.get());
      }
      case "date" -> {
        System.out.println(
            LocalDate.now(ZoneOffset.UTC) + " " + Files.getLastModifiedTime(Path.of(arguments[1])));
        KeyStore keys = KeyStore.getInstance(new File(arguments[1]), "secret".toCharArray());
        try {
          ((X509Certificate) keys.getCertificate("mykey")).checkValidity();
          System.out.println("valid");
        } catch (CertificateException e) {
          System.out.println(e.getClass().getSimpleName());
        }
      }
      case "native" -> {
        Path library = Path.of(System.getProperty("java.home"), "lib", "libprefs.so");
        System.load(Files.copy(library, folder.toPath().resolve("libmine123456789.so")).toString());
      }
      case "shell" -> new ProcessBuilder("sh", "-c", "uname > answer").start();
      default -> throw new IllegalArgumentException(arguments[0]);
    }
  }
}
