package dev.ordeal.simulator.agent;

import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.F_FULL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.RETURN;

import java.nio.charset.StandardCharsets;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;

/**
 * Makes a JDK method run on behalf of the whole JVM, whichever process calls it: it does not see
 * that process's properties, clock or random numbers. All JDK class initialisers are treated this
 * way. Otherwise the first process to need a class would leak its state into the class, and would
 * behave differently from the processes of later simulations.
 *
 * <p>No lambdas here: this runs while the JDK loads the classes that link them.
 */
final class ForJvm extends MethodVisitor {
  private static final String LOOP = "dev/ordeal/simulator/thread/CurrentLoop";

  private final Label start = new Label();

  ForJvm(MethodVisitor next) {
    super(ASM9, next);
  }

  /**
   * Returns the class file with its initialiser rewritten to run for the JVM; null if it has no
   * initialiser.
   */
  static byte[] initialiser(byte[] file) {
    if (!new String(file, StandardCharsets.ISO_8859_1).contains("<clinit>")) {
      return null;
    }
    ClassReader reader = new ClassReader(file);
    ClassWriter writer = new ClassWriter(reader, 0);
    boolean[] found = {false};
    reader.accept(
        new ClassVisitor(ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
            if (!name.equals("<clinit>")) {
              return next;
            }
            found[0] = true;
            return new ForJvm(next);
          }
        },
        0);
    return found[0] ? writer.toByteArray() : null;
  }

  @Override
  public void visitCode() {
    super.visitCode();
    mv.visitMethodInsn(INVOKESTATIC, LOOP, "beginForJvm", "()V", false);
    mv.visitLabel(start);
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode == RETURN || (opcode >= IRETURN && opcode <= ARETURN)) {
      end();
    }
    super.visitInsn(opcode);
  }

  private void end() {
    mv.visitMethodInsn(INVOKESTATIC, LOOP, "endForJvm", "()V", false);
  }

  @Override
  public void visitMaxs(int maxStack, int maxLocals) {
    Label thrown = new Label();
    mv.visitTryCatchBlock(start, thrown, thrown, null);
    mv.visitLabel(thrown);
    mv.visitFrame(F_FULL, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"});
    end();
    mv.visitInsn(ATHROW);
    super.visitMaxs(maxStack + 1, maxLocals);
  }
}
