package dev.ordeal.simulator.agent;

import static org.objectweb.asm.Opcodes.ASM9;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Rewrites a program's method to assign identity hash codes to new objects. A constructor assigns
 * one to {@code this} as soon as the constructor of its JDK superclass returns, and every method
 * assigns one after {@code new Object()}.
 */
final class NewObjects extends MethodVisitor {
  private static final HookMethod IDENTIFY = HookMethod.named("ClassHooks.identify");
  private static final HookMethod EXCEPTION = HookMethod.named("ClassHooks.createdException");
  private static final String OBJECT = "java/lang/Object";

  /**
   * The superclass, if this method is a constructor and the superclass is a JDK class; otherwise
   * null.
   */
  private String parent;

  /** How many other instances of {@link #parent} are allocated but not yet constructed. */
  private int othersOfParent;

  /** How many instructions of the sequence for {@code new Object()} have just been visited. */
  private int plain;

  NewObjects(MethodVisitor next, String method, String superclass) {
    super(ASM9, next);
    parent = method.equals("<init>") && superclass.startsWith("java/") ? superclass : null;
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    super.visitTypeInsn(opcode, type);
    othersOfParent += opcode == Opcodes.NEW && type.equals(parent) ? 1 : 0;
    plain = opcode == Opcodes.NEW && type.equals(OBJECT) ? 1 : 0;
  }

  @Override
  public void visitInsn(int opcode) {
    super.visitInsn(opcode);
    plain = opcode == Opcodes.DUP && plain == 1 ? 2 : 0;
  }

  @Override
  public void visitVarInsn(int opcode, int index) {
    super.visitVarInsn(opcode, index);
    plain = 0;
    if (index == 0 && opcode != Opcodes.ALOAD) {
      parent = null;
    }
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    boolean constructs = name.equals("<init>");
    if (constructs && owner.equals(parent) && othersOfParent == 0) {
      mv.visitVarInsn(Opcodes.ALOAD, 0);
      IDENTIFY.call(mv);
    } else if (constructs) {
      othersOfParent -= owner.equals(parent) ? 1 : 0;
      if (plain == 2 && owner.equals(OBJECT)) {
        mv.visitInsn(Opcodes.DUP);
        IDENTIFY.call(mv);
      } else if (owner.startsWith("java/") && owner.endsWith("Exception")) {
        EXCEPTION.call(mv);
      }
    }
    plain = 0;
  }
}
