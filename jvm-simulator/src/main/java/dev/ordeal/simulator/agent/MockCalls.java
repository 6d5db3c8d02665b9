package dev.ordeal.simulator.agent;

import dev.ordeal.simulator.hook.MockHooks;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Begins a method with its call of {@link MockHooks}. */
final class MockCalls extends MethodVisitor {
  private static final HookMethod CREATED = HookMethod.named("MockHooks.created");
  private static final HookMethod FINAL_METHOD = HookMethod.named("MockHooks.finalMethod");

  /** Mockito calls this on each new mock. */
  private static final String SET_UP = "setMockitoInterceptor";

  private static final Set<String> NEVER_VERIFIED = Set.of("equals", "hashCode", "toString");

  private final String name;

  private MockCalls(MethodVisitor next, String name) {
    super(Opcodes.ASM9, next);
    this.name = name;
  }

  /** Returns {@code next} itself for a method that needs no call. */
  static MethodVisitor around(MethodVisitor next, ClassReader owner, int access, String name) {
    // Only the real code of a spy calls a private or protected method.
    int excluded =
        Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE | Opcodes.ACC_PROTECTED | Opcodes.ACC_SYNTHETIC;
    boolean escapesMock =
        (access & (Opcodes.ACC_FINAL | excluded)) == Opcodes.ACC_FINAL
            && (owner.getAccess() & Opcodes.ACC_FINAL) == 0
            && !NEVER_VERIFIED.contains(name);
    boolean isWatched =
        owner.getClassName().contains(MockHooks.MOCK) ? name.equals(SET_UP) : escapesMock;
    return isWatched ? new MockCalls(next, name) : next;
  }

  @Override
  public void visitCode() {
    super.visitCode();
    super.visitVarInsn(Opcodes.ALOAD, 0);
    if (name.equals(SET_UP)) {
      CREATED.call(mv);
    } else {
      super.visitLdcInsn(name);
      FINAL_METHOD.call(mv);
    }
  }

  @Override
  public void visitMaxs(int maxStack, int maxLocals) {
    super.visitMaxs(Math.max(maxStack, 2), maxLocals);
  }
}
