package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** What would make a simulation wrong ends it, and the message names it. */
class RefusalTests {
  private static final long SECOND = 1_000_000_000;

  @TempDir private Path directory;

  /** Runs in the simulator's JVM: starts a class from the folder that is the first argument. */
  static final class Starter {
    private Starter() {}

    public static void main(String[] arguments) throws IOException {
      Path folder = Path.of(arguments[0]);
      try (Simulation simulation = Simulation.begin(1)) {
        Program program =
            new Program(
                List.of(folder), "Large", List.of(), Map.of(), Map.of(), folder.resolve("log"));
        simulation.addHost("n1", folder.resolve("n1")).start(program, code -> {});
        simulation.run(SECOND);
      }
    }
  }

  /** Runs in the simulator's JVM: a thread from outside wakes a simulated one, maybe too early. */
  static final class Outsider {
    private final CompletableFuture<Thread> sleeper = new CompletableFuture<>();
    private final Thread outsider = new Thread(this::wake, "outsider");
    private final boolean isEarly;

    private Outsider(boolean isEarly) {
      this.isEarly = isEarly;
    }

    public static void main(String[] arguments) throws IOException {
      Outsider story = new Outsider(arguments[1].equals("early"));
      story.outsider.start();
      try (Simulation simulation = Simulation.begin(1)) {
        Host host = simulation.addHost("n1", Path.of(arguments[0]));
        host.start(System.out);
        host.run("sleeper", story::sleep);
        simulation.run(Long.MAX_VALUE);
        simulation.problems().forEach(System.out::println);
      }
    }

    private void sleep() {
      sleeper.complete(Thread.currentThread());
      while (isEarly && outsider.isAlive()) {
        Thread.onSpinWait();
      }
      LockSupport.park();
    }

    private void wake() {
      Thread thread = sleeper.join();
      while (!isEarly && thread.getState() != Thread.State.WAITING) {
        Thread.onSpinWait();
      }
      LockSupport.unpark(thread);
    }
  }

  /** Returns a class whose only method becomes too long when each loop in it counts. */
  private static byte[] large() {
    ClassWriter writer = new ClassWriter(0);
    writer.visit(
        Opcodes.V1_5, Opcodes.ACC_PUBLIC, "Large", null, "java/lang/Object", new String[0]);
    MethodVisitor main =
        writer.visitMethod(
            Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "main", "([Ljava/lang/String;)V", null, null);
    main.visitCode();
    for (int i = 0; i < 15_000; i++) {
      Label loop = new Label();
      main.visitLabel(loop);
      main.visitInsn(Opcodes.ICONST_0);
      main.visitJumpInsn(Opcodes.IFNE, loop);
    }
    main.visitInsn(Opcodes.RETURN);
    main.visitMaxs(1, 1);
    main.visitEnd();
    writer.visitEnd();
    return writer.toByteArray();
  }

  @Test
  @Tag("java")
  void a_class_that_cannot_be_rewritten_ends_the_jvm_and_is_named() throws Exception {
    Files.write(directory.resolve("Large.class"), large());

    assertThat(SimulatorTester.run(255, Starter.class, List.of(), directory.toString()))
        .anyMatch(line ->
            line.startsWith("ordeal: class Large cannot be rewritten for the simulation: ")
                && line.contains("Method too large: Large.main"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"early", "late"})
  @Tag("java")
  void a_thread_from_outside_that_wakes_a_simulated_one_is_named(String when) throws Exception {
    assertThat(SimulatorTester.run(Outsider.class, List.of(), directory.toString(), when))
        .containsExactly(
            "thread outsider of the JVM woke n1 sleeper,"
                + " so the run is not repeatable from its seed");
  }
}
