package dev.ordeal.simulator.programs;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.FileOutputStream;
import java.io.RandomAccessFile;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Causes each kind of event. */
@SuppressWarnings("AddressSelection") // A simulated host has one address.
public final class Eventful {
  static {
    System.out.println("initialised");
  }

  private Eventful() {}

  /** The argument is the folder for the files. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    try (FileChannel file = FileChannel.open(folder.resolve("new"), CREATE, WRITE)) {
      file.write(ByteBuffer.allocate(3));
      file.truncate(2);
      file.force(true);
    }
    Files.move(folder.resolve("new"), folder.resolve("file"));
    File old = folder.resolve("old").toFile();
    try (RandomAccessFile file = new RandomAccessFile(old, "rw")) {
      file.setLength(2);
      file.setLength(1);
    }
    new FileOutputStream(old).close();
    boolean deleted = old.delete() && !old.delete();
    try (ServerSocket server = new ServerSocket(80);
        Socket socket = new Socket("n1", server.getLocalPort())) {
      socket.getOutputStream().write(1);
    }
    new Thread(() -> System.out.println("other thread")).start();
    System.out.print("deleted " + deleted + "\nlast line\n");
  }
}
