package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;

/** The simulator and the programs that it runs may have different versions of ASM. */
class OwnAsmTests {

  /** Runs in the simulator's JVM; the first argument is a program's jar of ASM. */
  static final class Loaders {
    private Loaders() {}

    public static void main(String[] arguments) throws Exception {
      System.out.println("agent's jar: " + (ClassReader.class.getClassLoader() == null));
      try (ProgramClasses program =
          new ProgramClasses("n1", List.of(Path.of(arguments[0])), null, name -> false)) {
        System.out.println(
            program.loadClass(ClassReader.class.getName()).getClassLoader().getName());
      }
    }
  }

  @Test
  @Tag("java")
  void each_loads_its_own() throws Exception {
    Path asm =
        Path.of(ClassReader.class.getProtectionDomain().getCodeSource().getLocation().toURI());

    assertThat(SimulatorTester.run(Loaders.class, List.of(), asm.toString()))
        .containsExactly("agent's jar: true", "n1");
  }
}
