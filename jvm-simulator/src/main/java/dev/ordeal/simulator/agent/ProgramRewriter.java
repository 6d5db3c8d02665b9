package dev.ordeal.simulator.agent;

import static org.objectweb.asm.Opcodes.ASM9;

import dev.ordeal.simulator.hook.Replaces;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites a class of a simulated program: calls of clocks, threads and the like go to the
 * simulation, and each backward jump counts towards the end of the thread's turn.
 */
final class ProgramRewriter {
  private static final String PREEMPTION = "dev/ordeal/simulator/thread/Preemption";
  private static final String SYSTEM_HOOKS = "dev/ordeal/simulator/hook/SystemHooks";
  private static final HookMethod VISIBLE = HookMethod.named("ThreadHooks.visible");

  private final Replacements replacements = Replacements.in(Replaces.Where.PROGRAMS);

  byte[] rewrite(byte[] original) {
    ClassReader reader = new ClassReader(original);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(
        new ClassVisitor(ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
            return new NewObjects(
                new Body(MockCalls.around(next, reader, access, name)),
                name,
                reader.getSuperName());
          }
        },
        0);
    return writer.toByteArray();
  }

  /**
   * If the instruction just emitted reads {@code System.in}, {@code out} or {@code err}, emits a
   * call that substitutes the process's own stream. Returns whether it did.
   */
  static boolean passStream(
      MethodVisitor out, int opcode, String owner, String name, String descriptor) {
    boolean isStream =
        opcode == Opcodes.GETSTATIC
            && owner.equals("java/lang/System")
            && (name.equals("in") || name.equals("out") || name.equals("err"));
    if (isStream) {
      String hook = Type.getMethodDescriptor(Type.getType(descriptor), Type.getType(descriptor));
      out.visitMethodInsn(Opcodes.INVOKESTATIC, SYSTEM_HOOKS, name, hook, false);
    }
    return isStream;
  }

  private final class Body extends MethodVisitor {

    Body(MethodVisitor next) {
      super(ASM9, new WatchedCode(next));
    }

    @Override
    public void visitLabel(Label label) {
      label.info = this; // A set would be slow, since all labels have one hash code here.

      super.visitLabel(label);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
      if (label.info == this) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, PREEMPTION, "tick", "()V", false);
      }
      super.visitJumpInsn(opcode, label);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      // NewObjects has prepared a call of hashCode, which stays fast only if it stays here.
      boolean isPrepared = opcode != Opcodes.INVOKESTATIC && name.equals("hashCode");
      HookMethod hook = isPrepared ? null : replacements.find(opcode, owner, name, descriptor);
      if (hook == null) {
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        // Within a subclass of Thread, the compiler names that class as the owner.
        if (name.equals("currentThread") && descriptor.equals("()Ljava/lang/Thread;")) {
          VISIBLE.call(mv);
        }
      } else {
        hook.call(mv);
      }
    }

    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      Object[] replaced = new Object[arguments.length];
      for (int i = 0; i < arguments.length; i++) {
        replaced[i] = replacements.replace(arguments[i]);
      }
      super.visitInvokeDynamicInsn(name, descriptor, bootstrap, replaced);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
      super.visitFieldInsn(opcode, owner, name, descriptor);
      passStream(mv, opcode, owner, name, descriptor);
    }
  }
}
