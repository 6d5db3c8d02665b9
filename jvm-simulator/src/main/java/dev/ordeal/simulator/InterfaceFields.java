package dev.ordeal.simulator;

import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.RETURN;

import dev.ordeal.simulator.kept.Boxing;
import dev.ordeal.simulator.kept.ClassState;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/** Lets an ordinary method write the fields of an interface, which the JVM demands to be final. */
final class InterfaceFields {
  /** How much more stack a write needs than {@code putstatic}. */
  static final int STACK = 3;

  private record Written(String name, String descriptor) {}

  private final String owner;
  private final List<Written> written = new ArrayList<>();

  InterfaceFields(String owner) {
    this.owner = owner;
  }

  /** Emits what takes the place of {@code putstatic}. */
  void put(MethodVisitor code, String field, String descriptor) {
    written.add(new Written(field, descriptor));
    Boxing.emit(code, descriptor);
    code.visitLdcInsn(Type.getObjectType(owner));
    code.visitLdcInsn(field);
    code.visitLdcInsn(descriptor);
    code.visitMethodInsn(
        INVOKESTATIC,
        Type.getInternalName(ClassState.class),
        "put",
        "(Ljava/lang/Object;Ljava/lang/Class;Ljava/lang/String;Ljava/lang/String;)V",
        false);
  }

  /**
   * Adds a method that is never called: HotSpot does not fold a final field that a method writes.
   */
  void keepVariable(ClassVisitor type) {
    MethodVisitor code =
        type.visitMethod(
            ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC, "$deferred$vary", "()V", null, null);
    code.visitCode();
    for (Written each : written) {
      code.visitFieldInsn(GETSTATIC, owner, each.name(), each.descriptor());
      code.visitFieldInsn(PUTSTATIC, owner, each.name(), each.descriptor());
    }
    code.visitInsn(RETURN);
    code.visitMaxs(2, 0);
    code.visitEnd();
  }
}
