package dev.ordeal.simulator.agent;

import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.PUTSTATIC;

import dev.ordeal.simulator.kept.ClassShape;
import dev.ordeal.simulator.kept.ClassShapes;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/** Finds the instructions of a method at which the JVM would initialise a kept class. */
abstract class ClassUses extends MethodVisitor {
  private static final int MORE_STACK = 2;

  private final ClassShapes shapes;

  ClassUses(MethodVisitor next, ClassShapes shapes) {
    super(ASM9, next);
    this.shapes = shapes;
  }

  /**
   * Emits the code that initialises a class.
   *
   * @param through the class that the instruction names, which may be a subclass
   */
  abstract void use(String through, ClassShape shape);

  /** The same for the class that declares a static member. */
  void useMember(String owner, String member) {
    shapes.declaring(owner, member).ifPresent(shape -> use(owner, shape));
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    super.visitTypeInsn(opcode, type);
    if (opcode == NEW) {
      // Before the arguments are evaluated, but after the label by which frames know the object.
      shapes.find(type).ifPresent(shape -> use(type, shape));
    }
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    if (opcode == GETSTATIC || opcode == PUTSTATIC) {
      useMember(owner, name + descriptor);
    }
    super.visitFieldInsn(opcode, owner, name, descriptor);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    if (opcode == INVOKESTATIC) {
      // A native method cannot do it itself.
      useMember(owner, name + descriptor);
    }
    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
  }

  @Override
  public void visitInvokeDynamicInsn(
      String name, String descriptor, Handle bootstrap, Object... arguments) {
    // The class of a lambda is initialised like any that implements its interface.
    String result = Type.getReturnType(descriptor).getInternalName();
    shapes.withDefaults(result).forEach(shape -> use(result, shape));
    super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
  }

  @Override
  public void visitMaxs(int maxStack, int maxLocals) {
    super.visitMaxs(maxStack + MORE_STACK, maxLocals);
  }
}
