package dev.ordeal.simulator.programs;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/** Uses the file calls whose flags and structures depend on the processor. */
public final class Attributes {
  private Attributes() {}

  public static void main(String[] arguments) throws IOException {
    Path link = Files.createLink(Path.of("link"), Files.write(Path.of("file"), new byte[3]));
    System.out.println(
        List.of(new File(".").list((folder, name) -> name.matches("file|link")))
            + " "
            + new TreeMap<>(Files.readAttributes(link, "unix:gid,mode,nlink,size,uid")));
  }
}
