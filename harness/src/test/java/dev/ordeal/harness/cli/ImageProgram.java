package dev.ordeal.harness.cli;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URLClassLoader;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.prefs.Preferences;
import javax.imageio.ImageIO;

/** The programs that {@link ImageJavaTests} runs in a container. */
@SuppressWarnings("restricted")
public final class ImageProgram {
  private static final boolean IS_HOSTED =
      ClassLoader.getSystemClassLoader() instanceof URLClassLoader;

  private ImageProgram() {}

  public static void main(String[] args) throws Exception {
    System.out.println("> hosted: " + IS_HOSTED);
    switch (args[0]) {
      case "child" ->
          ProcessBuilder.startPipeline(List.of(new ProcessBuilder("touch", args[1])))
              .get(0)
              .waitFor();
      case "library" -> System.load(System.getProperty("java.home") + "/lib/libsyslookup.so");
      case "preferences" -> {
        System.setProperty("java.util.prefs.userRoot", args[1]);
        Preferences.userRoot().flush();
      }
      case "heap" ->
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
              .dumpHeap(args[1] + ".hprof", false);
      case "socket" ->
          ServerSocketChannel.open(StandardProtocolFamily.UNIX)
              .bind(UnixDomainSocketAddress.of(args[1]));
      case "image" -> ImageIO.setUseCache(true);
      case "close" -> new FileOutputStream(FileDescriptor.err).close();
      case "names" -> lookUp();
      case "removed" -> throw new NoSuchMethodError("gone");
      case "options" ->
          System.out.println("> " + ManagementFactory.getRuntimeMXBean().getInputArguments());
      default -> serve(args[0]);
    }
  }

  /** Sends a note to each caller. With the flaw, every second start has the wrong one. */
  private static void serve(String flaw) throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("> hook")));
    Path note = Path.of("/tmp/note");
    boolean isRestart = Files.exists(note) && Files.readString(note).contains("kept");
    boolean forgets = flaw.equals("always") || flaw.equals(IS_HOSTED ? "hosted" : "own");
    Files.writeString(note, isRestart && forgets ? "lost\n" : "kept\n");
    try (ServerSocket server = new ServerSocket(7000)) {
      while (true) {
        try (Socket caller = server.accept()) {
          Files.copy(note, caller.getOutputStream());
        }
      }
    }
  }

  private static void lookUp() throws InterruptedException {
    while (true) {
      try {
        System.out.println("> " + InetAddress.getAllByName("app")[0].getHostName());
      } catch (UnknownHostException e) {
        System.out.println("> " + e.getMessage());
      }
      Thread.sleep(1000);
    }
  }
}
