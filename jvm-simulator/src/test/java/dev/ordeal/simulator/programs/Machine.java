package dev.ordeal.simulator.programs;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** Asks about its machine. The first argument says what. */
public final class Machine {
  private Machine() {}

  private static final class Thing {}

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
