package dev.ordeal.runner.conformance;

import static dev.ordeal.runner.conformance.Facts.fact;
import static dev.ordeal.runner.conformance.Facts.thrown;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What a program sees of its machine: memory, date, interfaces, other programs and folders. */
@SuppressWarnings("ReferenceEquality")
final class MachineFacts {
  private MachineFacts() {}

  static void print(Path folder) {
    fact("date", () -> LocalDate.now(ZoneOffset.UTC).isAfter(LocalDate.of(2026, 1, 1)));
    fact("garbage collection", MachineFacts::isCollected);
    fact(
        "machine figures",
        () ->
            ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
                == Runtime.getRuntime().maxMemory() / 2);
    fact(
        "free disk",
        () ->
            folder.toFile().getUsableSpace() > 0
                && Files.getFileStore(folder).getTotalSpace() == folder.toFile().getTotalSpace());
    fact("disk of no file", () -> folder.resolve("none").toFile().getUsableSpace());
    fact("loopback interface", MachineFacts::loopback);
    fact("unknown interface", () -> NetworkInterface.getByName("none0"));
    fact(
        "name of the system",
        () -> output("uname", "-s") + output("/usr/bin/env", "sh", "-c", "uname 2>&1"));
    fact("other programs", () -> thrown(() -> output("ls", folder.toString())));
    fact("changes of a folder", () -> watch(Files.createDirectory(folder.resolve("watched"))));
    fact("`WatchService`", () -> seesShortLife(Files.createDirectory(folder.resolve("brief"))));
  }

  private static boolean isCollected() throws InterruptedException {
    ReferenceQueue<Object> queue = new ReferenceQueue<>();
    WeakReference<Object> weak = new WeakReference<>(new Object(), queue);
    System.gc();
    return queue.remove(30_000) == weak;
  }

  private static List<Object> loopback() throws SocketException {
    InetAddress address = InetAddress.getLoopbackAddress();
    NetworkInterface lo = NetworkInterface.getByInetAddress(address);
    return List.of(
        lo,
        lo.isUp() && lo.isLoopback() && lo.getHardwareAddress() == null,
        lo.equals(NetworkInterface.getByName("lo")),
        lo.equals(NetworkInterface.getByIndex(lo.getIndex())),
        NetworkInterface.networkInterfaces().anyMatch(lo::equals),
        lo.getInterfaceAddresses().stream()
            .filter(each -> each.getAddress().equals(address))
            .map(InterfaceAddress::getNetworkPrefixLength)
            .toList());
  }

  private static String output(String... command) throws IOException, InterruptedException {
    Process helper = new ProcessBuilder(command).start();
    return new String(helper.getInputStream().readAllBytes(), UTF_8).strip() + helper.waitFor();
  }

  private static List<String> watch(Path folder) throws Exception {
    List<String> seen = new ArrayList<>();
    Path file = folder.resolve("file");
    WatchService service = folder.getFileSystem().newWatchService();
    WatchKey key = folder.register(service, ENTRY_CREATE, ENTRY_MODIFY, ENTRY_DELETE);
    for (Facts.Action change :
        List.<Facts.Action>of(
            () -> Files.createFile(file),
            () -> Files.writeString(file, "text", StandardOpenOption.APPEND),
            () ->
                Files.move(
                    Files.writeString(folder.resolveSibling("new"), "TEXT"), file, ATOMIC_MOVE),
            () -> Files.delete(file))) {
      change.run();
      service.take().pollEvents().forEach(event -> seen.add(event.kind() + " " + event.context()));
      key.reset();
    }
    Files.delete(folder);
    seen.add("" + service.take().reset());
    service.close();
    seen.add(thrown(service::take));
    return seen;
  }

  private static boolean seesShortLife(Path folder) throws Exception {
    try (WatchService service = folder.getFileSystem().newWatchService()) {
      folder.register(service, ENTRY_MODIFY);
      Files.delete(Files.writeString(folder.resolve("file"), "text"));
      return service.poll(30, TimeUnit.SECONDS) != null;
    }
  }
}
