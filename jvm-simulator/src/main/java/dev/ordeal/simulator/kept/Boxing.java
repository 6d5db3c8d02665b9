package dev.ordeal.simulator.kept;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Boxes the value on top of the stack for {@link ClassState#put}. */
public final class Boxing {
  private Boxing() {}

  /** Emits nothing for a reference. */
  public static void emit(MethodVisitor code, String descriptor) {
    switch (descriptor) {
      case "Z", "B", "C", "S", "I" -> box(code, "I", "java/lang/Integer");
      case "J" -> box(code, "J", "java/lang/Long");
      case "F" -> box(code, "F", "java/lang/Float");
      case "D" -> box(code, "D", "java/lang/Double");
      default -> {}
    }
  }

  private static void box(MethodVisitor code, String primitive, String box) {
    code.visitMethodInsn(
        Opcodes.INVOKESTATIC, box, "valueOf", "(" + primitive + ")L" + box + ";", false);
  }
}
