package org.example.standby;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Says whether it is active. It is a standby while a node before it accepts connections. */
public final class StandbyServer {
  static final int PORT = 7000;

  private StandbyServer() {}

  /**
   * Takes a folder, the seconds that a restart takes, whether to refuse -ea, the seconds of the
   * first start, whether a restart hangs, and the hosts before it.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (Boolean.parseBoolean(arguments[2]) && StandbyServer.class.desiredAssertionStatus()) {
      throw new IllegalStateException("not with assertions");
    }
    Path started = Path.of(arguments[0], "started");
    if (Files.exists(started)) {
      if (Boolean.parseBoolean(arguments[4])) {
        System.out.println(LongStream.generate(() -> 1).sum());
      }
      TimeUnit.SECONDS.sleep(Long.parseLong(arguments[1]));
    } else {
      Files.createFile(started);
      TimeUnit.SECONDS.sleep(Long.parseLong(arguments[3]));
    }
    List<String> before = List.of(arguments).subList(5, arguments.length);
    try (ServerSocket server = new ServerSocket(PORT)) {
      while (true) {
        Socket client = server.accept();
        new Thread(() -> answer(client, before)).start();
      }
    }
  }

  private static void answer(Socket client, List<String> before) {
    try (client) {
      BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
      while (in.readLine() != null) {
        boolean isActive = before.stream().noneMatch(StandbyServer::accepts);
        client.getOutputStream().write((isActive + "\n").getBytes(UTF_8));
      }
    } catch (IOException e) {
      System.out.println("a client is gone: " + e);
    }
  }

  private static boolean accepts(String host) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, PORT), 300);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
