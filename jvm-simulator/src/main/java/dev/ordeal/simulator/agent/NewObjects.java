package dev.ordeal.simulator.agent;

import static org.objectweb.asm.Opcodes.ASM9;

import java.util.List;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Rewrites a program's method to assign identity hash codes to new objects. A constructor assigns
 * one to {@code this} as soon as the constructor of its JDK superclass returns, and every method
 * assigns one after {@code new Object()} and {@code clone}. Other objects get theirs before a call
 * of {@code hashCode}.
 */
final class NewObjects extends MethodVisitor {
  private static final HookMethod IDENTIFY = HookMethod.named("ClassHooks.identify");
  private static final HookMethod EXCEPTION = HookMethod.named("ClassHooks.createdException");
  private static final HookMethod MADE = HookMethod.named("ClassHooks.made");
  private static final HookMethod HASHING = HookMethod.named("ClassHooks.hashing");
  private static final String OBJECT = "java/lang/Object";

  /** Packages that both the JDK and libraries have classes in. */
  private static final List<String> SHARED_PACKAGES =
      List.of("javax/", "com/sun/", "sun/", "jdk/", "org/xml/", "org/w3c/");

  /**
   * The superclass, if this method is a constructor and the superclass may be a JDK class;
   * otherwise null.
   */
  private String parent;

  /** How many other instances of {@link #parent} are allocated but not yet constructed. */
  private int othersOfParent;

  /** How many instructions of the sequence for {@code new Object()} have just been visited. */
  private int plain;

  private int moreStack;

  NewObjects(MethodVisitor next, String method, String superclass) {
    super(ASM9, next);
    parent = method.equals("<init>") && mayBeOfJdk(superclass) ? superclass : null;
  }

  private static boolean mayBeOfJdk(String type) {
    for (String prefix : SHARED_PACKAGES) {
      if (type.startsWith(prefix)) {
        return true;
      }
    }
    return type.startsWith("java/");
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
    if (opcode != Opcodes.INVOKESTATIC
        && name.equals("hashCode")
        && descriptor.equals("()I")
        && !owner.equals("java/lang/String")) {
      mv.visitInsn(Opcodes.DUP);
      HASHING.call(mv);
      moreStack = 1;
    }
    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    if (opcode == Opcodes.INVOKESPECIAL
        && name.equals("clone")
        && descriptor.equals("()Ljava/lang/Object;")) {
      MADE.call(mv);
    }
    boolean constructs = name.equals("<init>");
    if (constructs && owner.equals(parent) && othersOfParent == 0) {
      mv.visitVarInsn(Opcodes.ALOAD, 0);
      if (parent.startsWith("java/")) {
        IDENTIFY.call(mv);
      } else {
        MADE.call(mv);
        mv.visitInsn(Opcodes.POP);
      }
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

  @Override
  public void visitMaxs(int maxStack, int maxLocals) {
    super.visitMaxs(maxStack + moreStack, maxLocals);
  }
}
