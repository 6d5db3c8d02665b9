package dev.ordeal.environments.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.testing.Needs;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slow, since it needs a C compiler and starts a JVM. */
@Tag("processes")
class NodeEventsTests implements NodeEvents.Listener {
  private final List<String> seen = new CopyOnWriteArrayList<>();

  @TempDir private Path folder;

  /** Causes an event of each kind. */
  static final class Program {
    private Program() {}

    public static void main(String[] arguments) throws IOException {
      Path draft = Path.of(arguments[0], "draft");
      Path file = draft.resolveSibling("file");
      try (FileOutputStream out = new FileOutputStream(draft.toFile())) {
        out.write(1);
        out.getFD().sync();
        FileChannel channel = out.getChannel();
        channel.truncate(0).force(false);
      }
      Files.move(draft, file);
      Files.delete(file);
      Thread.currentThread().setName("a-sender-with-a-long-name");
      try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
          Socket socket = new Socket(server.getInetAddress(), server.getLocalPort())) {
        socket.getOutputStream().write(1);
      }
      System.out.println("done");
    }
  }

  @Override
  public void happened(ProgramEvent event) {
    boolean exists = Files.exists(folder.resolve("draft"));
    seen.add(
        "%s %s %s%s"
            .formatted(
                event.after() ? "after" : "before",
                event.kind(),
                event.subject(),
                exists ? " +" : ""));
  }

  @Override
  public boolean holds(String node) {
    return false;
  }

  @Test
  void a_real_jvm_stands_still_before_and_after_each_event() throws Exception {
    try (NodeEvents events =
        NodeEvents.open(List.of("n1"), EnumSet.allOf(ProgramEvent.Kind.class), this)) {
      ProcessBuilder jvm =
          new ProcessBuilder(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-XX:-UsePerfData",
              "-cp",
              System.getProperty("java.class.path"),
              Program.class.getName(),
              folder.toString());
      events.addTo(jvm.environment(), "n1");
      Process process = jvm.redirectErrorStream(true).start();

      assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).endsWith("done\n");
    }

    // A plus means that the file "draft" exists.
    assertThat(seen)
        .containsSubsequence(
            "before CREATE draft",
            "after CREATE draft +",
            "before FSYNC draft +",
            "after FSYNC draft +",
            "before TRUNCATE draft +",
            "after TRUNCATE draft +",
            "before FSYNC draft +",
            "before RENAME file +",
            "after RENAME file",
            "before DELETE file",
            "after DELETE file",
            "before CONNECT ",
            "after CONNECT ",
            "before SEND a-sender-with-a",
            "after SEND a-sender-with-a",
            "after LOG done");
  }

  @Test
  void a_node_of_another_user_has_events_too() throws Exception {
    Needs.root();
    try (NodeEvents events =
        NodeEvents.open(List.of("n1"), EnumSet.of(ProgramEvent.Kind.LOG), this)) {
      ProcessBuilder node =
          new ProcessBuilder("setpriv", "--reuid=65534", "perl", "-e", "syswrite STDOUT, 'done'");
      events.addTo(node.environment(), "n1");
      assertThat(node.start().waitFor()).isZero();
    }
    assertThat(seen).containsExactly("after LOG done");
  }
}
