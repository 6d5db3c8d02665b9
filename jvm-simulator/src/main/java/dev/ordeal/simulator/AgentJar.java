package dev.ordeal.simulator;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/**
 * Writes the jar from which a JVM loads the simulator before all other classes, since both the JDK
 * and the simulated programs call it.
 */
public final class AgentJar {
  private static final String AGENT = "dev.ordeal.simulator.agent.Agent";
  private static final String PACKAGE = "dev/ordeal/simulator/";

  /** The agent's own classes stay on the class path. */
  private static final String AGENT_PACKAGE = PACKAGE + "agent/";

  private AgentJar() {}

  public static void write(Path file) throws IOException {
    Path place = ownPlace();
    if (Files.isDirectory(place)) {
      write(file, place);
    } else {
      try (FileSystem jar = FileSystems.newFileSystem(place)) {
        write(file, jar.getPath("/"));
      }
    }
  }

  private static Path ownPlace() throws IOException {
    try {
      return Path.of(AgentJar.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IOException("cannot locate the simulator's classes", e);
    }
  }

  private static void write(Path file, Path classes) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file));
        JarOutputStream jar = new JarOutputStream(out, manifest(file))) {
      jar.setLevel(Deflater.NO_COMPRESSION);
      for (String name : names(classes)) {
        jar.putNextEntry(new JarEntry(name));
        Files.copy(classes.resolve(name), jar);
        jar.closeEntry();
      }
      addAsm(classes.resolve(PACKAGE + "lib"), jar);
    }
  }

  /**
   * Adds ASM, which the build put among our classes. Here it hides any version that a program has.
   */
  private static void addAsm(Path folder, JarOutputStream jar) throws IOException {
    Path asm = folder.resolve(Files.readString(folder.resolve("jars.txt"))).normalize();
    try (JarInputStream in = new JarInputStream(Files.newInputStream(asm))) {
      for (JarEntry each = in.getNextJarEntry(); each != null; each = in.getNextJarEntry()) {
        if (each.getName().startsWith("org/")) {
          jar.putNextEntry(new JarEntry(each.getName()));
          in.transferTo(jar);
          jar.closeEntry();
        }
      }
    }
  }

  private static Manifest manifest(Path file) {
    Manifest manifest = new Manifest();
    Attributes main = manifest.getMainAttributes();
    main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    main.putValue("Premain-Class", AGENT);
    main.putValue("Boot-Class-Path", file.getFileName().toString());
    main.putValue("Can-Retransform-Classes", "true");
    main.putValue("Can-Redefine-Classes", "true");
    return manifest;
  }

  private static List<String> names(Path classes) throws IOException {
    try (Stream<Path> files = Files.walk(classes.resolve(PACKAGE))) {
      return files
          .map(file -> classes.relativize(file).toString().replace(File.separatorChar, '/'))
          .filter(name -> name.endsWith(".class") && !name.startsWith(AGENT_PACKAGE))
          .sorted()
          .toList();
    }
  }
}
