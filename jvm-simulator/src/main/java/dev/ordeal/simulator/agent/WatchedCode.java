package dev.ordeal.simulator.agent;

import static org.objectweb.asm.Opcodes.ASM9;

import java.util.Set;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Makes a method of a program tell of its system calls and of asserts that fail. Calls are counted
 * here and not in the JDK, where their number depends on what the JVM has cached and loaded.
 */
final class WatchedCode extends MethodVisitor {
  private static final HookMethod ASSERT_FAILED = HookMethod.named("AssertHooks.failed");
  private static final HookMethod SYSTEM_CALL = HookMethod.named("ThreadHooks.systemCall");

  /** Most methods of these classes make a system call. */
  private static final Set<String> OF_SYSTEM =
      Set.of(
          "java/io/File",
          "java/io/FileDescriptor",
          "java/io/FileInputStream",
          "java/io/FileOutputStream",
          "java/io/RandomAccessFile",
          "java/nio/channels/FileChannel",
          "java/nio/channels/SeekableByteChannel",
          "java/nio/channels/Selector",
          "java/nio/channels/ServerSocketChannel",
          "java/nio/file/Files");

  /** Whether the code of an {@code assert} has begun, and has not thrown its error yet. */
  private boolean asserting;

  /** Whether the last call has made that error. */
  private boolean made;

  /** Whether the method expects such an error, as one does that finds out if asserts are on. */
  private boolean catches;

  WatchedCode(MethodVisitor next) {
    super(ASM9, next);
  }

  @Override
  public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
    catches |= "java/lang/AssertionError".equals(type);
    super.visitTryCatchBlock(start, end, handler, type);
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    asserting |= opcode == Opcodes.GETSTATIC && name.equals("$assertionsDisabled");
    super.visitFieldInsn(opcode, owner, name, descriptor);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    if (OF_SYSTEM.contains(owner)) {
      SYSTEM_CALL.call(mv);
    }
    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    made = asserting && owner.equals("java/lang/AssertionError") && name.equals("<init>");
  }

  @Override
  public void visitVarInsn(int opcode, int index) {
    made = false;
    super.visitVarInsn(opcode, index);
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode == Opcodes.ATHROW) {
      if (made && !catches) {
        ASSERT_FAILED.call(mv);
      }
      asserting = false;
    }
    made = false;
    super.visitInsn(opcode);
  }
}
